package io.hotshot4j.support.internal.http;

import io.hotshot4j.support.internal.json.Json;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** An HTTP client that limits the size and duration of a response, and can be closed. */
public final class Http implements AutoCloseable {
  /** Holds the largest block in hexadecimal, with its blobs. */
  private static final int MAX_RESPONSE_BYTES = 32 << 20;

  private final ClientThreads own = new ClientThreads("hotshot-engine-http");
  private final ExecutorService threads = Executors.newCachedThreadPool(own);
  private final Set<Future<?>> pending = ConcurrentHashMap.newKeySet();
  private final HttpClient client =
      own.adopt(
          HttpClient.newBuilder()
              .executor(threads)
              .version(HttpClient.Version.HTTP_1_1)
              .proxy(HttpClient.Builder.NO_PROXY)
              .build());
  private volatile boolean closed;

  /** Starts the client's threads. */
  public Http() {}

  HttpResponse<byte[]> send(HttpRequest request, Duration timeout) throws RpcException {
    try {
      return await(
          client.sendAsync(request, BoundedBody.atMost(MAX_RESPONSE_BYTES, RpcException::new)),
          timeout);
    } catch (CancellationException | RejectedExecutionException e) {
      throw closed();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw closed();
    } catch (TimeoutException e) {
      throw RpcException.timeout("no response within " + timeout.toMillis() + " ms");
    } catch (ExecutionException e) {
      throw closed ? closed() : new RpcException(describe(e.getCause() == null ? e : e.getCause()));
    }
  }

  private <T> T await(Future<T> response, Duration timeout)
      throws InterruptedException, ExecutionException, TimeoutException {
    pending.add(response);
    try {
      if (closed) {
        throw new CancellationException();
      }
      return response.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
    } finally {
      pending.remove(response);
      response.cancel(true);
    }
  }

  private static String describe(Throwable failure) {
    if (failure instanceof ConnectException) {
      return "cannot connect; check that the execution client is running and listens there";
    }
    return failure instanceof RpcException
        ? String.valueOf(failure.getMessage())
        : "the connection failed: " + Json.excerpt(failure.toString());
  }

  private static RpcException closed() {
    return new RpcException("the connection is closed");
  }

  @Override
  public void close() {
    closed = true;
    pending.forEach(response -> response.cancel(true));
    own.end(threads);
  }
}
