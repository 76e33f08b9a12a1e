package io.hotshot4j.client;

import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.thread.FutureFailures;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A client's HTTP connections and threads. Once it is closed, or the calling thread is interrupted,
 * each blocking method throws a {@link CancellationException}. Thread-safe.
 */
final class Connections implements AutoCloseable {
  private static final String NAME = "hotshot-client";

  private final Http http = new Http(NAME, NodeConnection.SMALL_BYTES, Duration.ofSeconds(5));
  private final DaemonThreads own = new DaemonThreads();
  private final ExecutorService waiters = own.virtual(NAME);
  private final ExecutorService verifiers = Executors.newCachedThreadPool(own.platform(NAME));
  private final CountDownLatch closed = new CountDownLatch(1);

  /** Runs a task that mostly waits, on a virtual thread. */
  void execute(Runnable task) {
    execute(waiters, task);
  }

  /** Runs a task that verifies proofs, on a platform thread. */
  void executeVerifying(Runnable task) {
    execute(verifiers, task);
  }

  private static void execute(Executor threads, Runnable task) {
    try {
      threads.execute(task);
    } catch (RejectedExecutionException _) {
      task.run(); // It ends at its first request, and completes its result.
    }
  }

  /** Starts a task that verifies proofs. Cancelling the result aborts its request. */
  <T> Future<T> startVerifying(Callable<T> call) {
    FutureTask<T> task = new FutureTask<>(call);
    executeVerifying(task);
    return task;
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
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        },
        this::execute);
  }

  /**
   * Sends a request, and waits for the answer.
   *
   * @param maxBytes the size limit of the response
   * @param timeout the time limit for the whole response
   * @throws NodeFault with the reason why there is no answer
   */
  Answer send(HttpRequest.Builder request, int maxBytes, Duration timeout) {
    try {
      Http.Response response = http.send(request, timeout, maxBytes);
      return new Answer(response.status(), response.body());
    } catch (RpcException e) {
      if (isClosed() || Thread.currentThread().isInterrupted()) {
        throw new CancellationException();
      }
      String reason = String.valueOf(e.getMessage());
      throw switch (e.kind()) {
        case TIMEOUT ->
            NodeFault.silence("no complete response within " + timeout.toMillis() + " ms");
        case UNREACHABLE -> NodeFault.silence("cannot connect to the node");
        case LOST, NOT_HTTP -> NodeFault.undelivered(reason);
        case TOO_LARGE, MALFORMED, BEHIND, OTHER -> NodeFault.of(reason);
      };
    }
  }

  /** Waits for the result of a task, and throws what the task has thrown. */
  static <T> T await(Future<T> task) {
    try {
      return task.get();
    } catch (InterruptedException _) {
      throw interrupted();
    } catch (ExecutionException e) {
      throw FutureFailures.cause(e) instanceof RuntimeException known
          ? known
          : new CompletionException(e.getCause());
    }
  }

  /** Waits for a limited time until a task has ended in any way. */
  static void awaitEnd(Future<?> task, long nanos) {
    try {
      task.get(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      throw interrupted();
    } catch (ExecutionException | TimeoutException _) {
      // The caller does not need the result.
    }
  }

  private static CancellationException interrupted() {
    Thread.currentThread().interrupt();
    return new CancellationException();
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
    http.close();
    own.end(List.of(waiters, verifiers));
  }
}
