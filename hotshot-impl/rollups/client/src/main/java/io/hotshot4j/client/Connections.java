package io.hotshot4j.client;

import io.hotshot4j.ethereum.internal.http.BoundedBody;
import io.hotshot4j.ethereum.internal.http.ClientThreads;
import io.hotshot4j.ethereum.internal.http.ContainerHosts;
import io.hotshot4j.support.internal.thread.FutureFailures;
import io.hotshot4j.support.internal.thread.FutureTimeouts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends HTTP requests to all nodes, with limits on response size and time, until it is closed.
 * Thread-safe.
 */
final class Connections implements AutoCloseable {
  private final ClientThreads own = new ClientThreads("hotshot-client");
  private final ExecutorService threads = Executors.newCachedThreadPool(own);
  final FutureTimeouts deadlines = new FutureTimeouts(own);
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Set<CompletableFuture<?>> underWay = ConcurrentHashMap.newKeySet();

  private final HttpClient http =
      HttpClient.newBuilder()
          .executor(threads)
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(5))
          .build();

  /** Returns the executor on which responses are verified. */
  ExecutorService threads() {
    return threads;
  }

  /** Runs a task on one of the client's threads or, once they have ended, on the caller's. */
  void execute(Runnable task) {
    try {
      threads.execute(task);
    } catch (RejectedExecutionException e) {
      task.run();
    }
  }

  boolean isOwnThread() {
    return own.ownsCurrent();
  }

  /** Returns a future that completes after a delay, or earlier if the client is closed. */
  CompletableFuture<Void> after(Duration delay) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            pause(delay.toNanos());
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        },
        this::execute);
  }

  /**
   * Sends a request.
   *
   * @param maxBytes the size limit of the response
   * @param timeout the time limit for the whole response
   * @return the answer, or a {@link NodeFault} that says why there is none
   */
  CompletableFuture<Answer> send(HttpRequest request, int maxBytes, Duration timeout) {
    if (isClosed()) {
      return CompletableFuture.failedFuture(new CancellationException("the client is closed"));
    }
    CompletableFuture<HttpResponse<byte[]>> sent = exchange(request, maxBytes);
    underWay.add(sent);
    if (isClosed()) {
      sent.cancel(true);
    }
    return linked(
        sent,
        deadlines
            .orTimeout(sent.thenApply(it -> new Answer(it.statusCode(), it.body())), timeout)
            .whenComplete((answer, failure) -> {
              underWay.remove(sent);
              if (failure != null) {
                sent.cancel(true);
              }
            })
            .exceptionally(failure -> {
              throw fault(FutureFailures.cause(failure), timeout);
            }));
  }

  /**
   * Sends a request with a blocking call on one of this client's threads. It avoids {@code
   * sendAsync}, which depends on the JVM's common pool.
   */
  private CompletableFuture<HttpResponse<byte[]>> exchange(HttpRequest request, int maxBytes) {
    var sent = new CompletableFuture<HttpResponse<byte[]>>();
    var body = BoundedBody.atMost(maxBytes, NodeFault::of);
    Runnable send =
        () -> {
          try {
            sent.complete(http.send(ContainerHosts.resolve(request), body));
          } catch (UnknownHostException e) {
            sent.completeExceptionally(new ConnectException(e.getMessage()));
          } catch (IOException | InterruptedException | RuntimeException | Error e) {
            sent.completeExceptionally(e.getCause() instanceof NodeFault fault ? fault : e);
          }
        };
    var task = new FutureTask<>(send, null);
    sent.whenComplete((response, failure) -> task.cancel(sent.isCancelled()));
    try {
      threads.execute(task);
    } catch (RejectedExecutionException closing) {
      sent.cancel(false);
    }
    return sent;
  }

  /** Returns {@code result}, and makes cancelling it also cancel {@code source}. */
  static <T> CompletableFuture<T> linked(CompletableFuture<?> source, CompletableFuture<T> result) {
    result.whenComplete((value, failure) -> {
      if (result.isCancelled()) {
        source.cancel(true);
      }
    });
    return result;
  }

  private static RuntimeException fault(Throwable failure, Duration timeout) {
    if (failure instanceof NodeFault || failure instanceof CancellationException) {
      return (RuntimeException) failure;
    }
    if (failure instanceof TimeoutException) {
      return NodeFault.silence("no complete response within " + timeout.toMillis() + " ms");
    }
    if (failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException) {
      return NodeFault.silence("cannot connect to the node");
    }
    if (failure instanceof IOException) {
      return NodeFault.undelivered("the connection was lost: " + failure.getMessage());
    }
    return new CompletionException(failure);
  }

  /** Waits for this time, and returns true early if the client is closed. */
  boolean pause(long nanos) throws InterruptedException {
    return closed.await(nanos, TimeUnit.NANOSECONDS);
  }

  boolean isClosed() {
    return closed.getCount() == 0;
  }

  @Override
  public void close() {
    closed.countDown();
    underWay.forEach(request -> request.cancel(true));
    deadlines.close();
    own.end(http, threads);
  }
}
