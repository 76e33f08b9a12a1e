package io.hotshot4j.server.internal.http;

import io.hotshot4j.support.internal.thread.Futures;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * A request to one of the {@link DirectRoutes}, and its response. No method blocks. The route must
 * call {@link #answer} or {@link #refuse} once. Any thread may use it, one at a time.
 */
public final class Exchange {
  /** The memory that a request may use without asking; the limit on requests bounds the sum. */
  static final int SMALL_BYTES = 16 * 1024;

  private static final HttpField NO_STORE =
      new PreEncodedHttpField(HttpHeader.CACHE_CONTROL, "no-store");
  private static final ApiError NO_MEMORY =
      ApiError.of(
          429,
          "pool_full",
          "too many large requests are in progress; send fewer at a time, and try again later");

  private final Request request;
  private final Response response;
  private final Callback callback;
  private final TrustedProxies proxies;
  private final ClientBudget memory;
  private final Upload upload;
  private final boolean isQuick;
  private final boolean onSelector;
  private @Nullable AddressRange client;
  private long reserved;

  Exchange(
      Request request,
      Response response,
      Callback callback,
      TrustedProxies proxies,
      ClientBudget memory,
      boolean isRouteQuick,
      boolean onSelector) {
    this.request = request;
    this.response = response;
    this.callback = callback;
    this.proxies = proxies;
    this.memory = memory;
    this.isQuick = isRouteQuick && request.getLength() >= 0 && request.getLength() <= SMALL_BYTES;
    this.onSelector = onSelector;
    this.upload = new Upload(request, this);
  }

  /** Refuses a request of any route without blocking. */
  static void refuse(Request request, Response response, Callback callback, ApiError error) {
    new Exchange(request, response, callback, TrustedProxies.NONE, new ClientBudget(0), true, false)
        .refuse(error);
  }

  /** Returns the first value of a request header. */
  public @Nullable String header(String name) {
    return request.getHeaders().get(name);
  }

  /** Returns all values of a request header. */
  public List<String> headers(String name) {
    return request.getHeaders().getValuesList(name);
  }

  /** Returns the part of the URI after the question mark, without decoding it. */
  public @Nullable String query() {
    return request.getHttpURI().getQuery();
  }

  /** Returns the addresses that count as this client. */
  public AddressRange client() {
    if (client == null) {
      client = RequestBounds.clientOf(request, proxies);
    }
    return client;
  }

  /** Whether the selector may do the work. */
  boolean isQuick() {
    return isQuick;
  }

  /** Reads the whole body into a heap buffer, and {@linkplain #attempt attempts} the next step. */
  public void read(int limit, Consumer<ByteBuffer> then) {
    upload.read(limit, then);
  }

  /**
   * Counts memory that the request needs until its response is sent.
   *
   * @throws ApiError with the status 429 if there is not enough
   */
  public synchronized void reserve(long bytes) {
    long more = charge(reserved + bytes) - charge(reserved);
    if (more > 0 && !memory.take(client(), more)) {
      throw NO_MEMORY;
    }
    reserved += bytes;
  }

  private static long charge(long bytes) {
    return Math.max(0, bytes - SMALL_BYTES);
  }

  /** Returns the reserved memory, if the response has not done so yet. Thread-safe. */
  public synchronized void release() {
    if (charge(reserved) > 0) {
      memory.release(client(), charge(reserved));
    }
    reserved = 0;
  }

  /**
   * Allows the connection to be silent for this much longer before the response. The request stops
   * counting as one in progress, so the route must count it against a quota that the server knows.
   */
  public void expectSilence(Duration time) {
    if (request instanceof RequestBounds.Admitted admitted) {
      admitted.leaveQuota();
    }
    request
        .getConnectionMetaData()
        .getConnection()
        .getEndPoint()
        .setIdleTimeout(time.toMillis() + HttpBounds.STALL_MILLIS);
  }

  /** Runs a step of the route, and refuses the request if it throws. */
  public void attempt(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error e) {
      // Failure policy: a bug must cost one request, and not the selector.
      refuse(e);
    }
  }

  /**
   * {@linkplain #attempt Attempts} the last step once a result is there, or refuses the request.
   * The thread that completes the result does that for a small request, and the pool for a large
   * one.
   */
  public <T> void after(CompletableFuture<T> result, Consumer<T> last) {
    boolean wasDone = result.isDone();
    var unused =
        result.whenComplete(
            (value, failure) -> {
              Runnable step =
                  failure == null ? () -> attempt(() -> last.accept(value)) : () -> refuse(failure);
              if (wasDone) {
                step.run();
              } else if (isQuick) {
                finish(step);
              } else {
                threads().execute(() -> finish(step));
              }
            });
  }

  private void finish(Runnable step) {
    if (onSelector && threads() instanceof ServerThreads threads) {
      threads.answerAndReadOn(step);
    } else {
      step.run();
    }
  }

  private Executor threads() {
    return request.getConnectionMetaData().getConnector().getExecutor();
  }

  /** Sets a response header. */
  public void setHeader(String name, String value) {
    response.getHeaders().put(name, value);
  }

  /** Sends a response with the status 200, once the body has been read. */
  public void answer(String contentType, ByteBuffer body) {
    HttpFields.Mutable headers = response.getHeaders();
    headers.add(NO_STORE);
    headers.put(HttpHeader.CONTENT_TYPE, contentType);
    response.write(true, body, isCharged() ? Callback.from(this::release, callback) : callback);
  }

  private synchronized boolean isCharged() {
    return charge(reserved) > 0;
  }

  /** Sends an {@link ApiError}. Any other failure is logged, and the client gets the status 500. */
  public void refuse(Throwable failure) {
    Throwable cause = Futures.cause(failure);
    if (cause instanceof ApiError error) {
      upload.discard(error);
    } else {
      Errors.log(request.getMethod(), request.getHttpURI().getPath(), cause);
      upload.discard(Errors.internal());
    }
  }

  void send(ApiError error) {
    int status = error.body().status();
    response.setStatus(status);
    if (Errors.isTemporary(status)) {
      setHeader("Retry-After", "1");
    } else if (Errors.endsConnection(status)) {
      setHeader("Connection", "close");
    }
    answer("application/json", ByteBuffer.wrap(Json.bytes(error.body())));
  }
}
