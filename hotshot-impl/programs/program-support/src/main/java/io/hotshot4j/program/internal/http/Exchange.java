package io.hotshot4j.program.internal.http;

import io.hotshot4j.support.internal.thread.FutureFailures;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * A request to one of the {@link DirectRoutes}, and its response. No method blocks. The route must
 * call {@link #answer} or {@link #refuse} once. Any thread may use it, one at a time.
 */
public final class Exchange {
  /**
   * The memory that each request may use without counting against the shared memory limit; also the
   * largest body that is read on a selector thread. The limit on concurrent requests bounds the
   * sum.
   */
  static final int SMALL_BYTES = 16 * 1024;

  /** The largest single socket write. The JDK keeps a native buffer of that size per thread. */
  private static final int WRITE_BYTES = 64 * 1024;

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
  private volatile boolean isPatient;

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

  /** Sends an error response to a request for any of the server's routes, without blocking. */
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

  /** Returns the type of the body in lower case and without parameters, or the empty string. */
  public String mediaType() {
    @Nullable String contentType = header("Content-Type");
    if (contentType == null) {
      return "";
    }
    int end = contentType.indexOf(';');
    return (end < 0 ? contentType : contentType.substring(0, end)).trim().toLowerCase(Locale.ROOT);
  }

  /** Returns whether the client wants the response without its body. */
  public boolean isHead() {
    return request.getMethod().equals("HEAD");
  }

  /** Returns the part of the URI after the question mark, without decoding it. */
  public @Nullable String query() {
    return request.getHttpURI().getQuery();
  }

  /** Returns the address range that identifies this request's client for per-client limits. */
  public AddressRange client() {
    if (client == null) {
      client = RequestBounds.clientOf(request, proxies);
    }
    return client;
  }

  /** Returns whether the request is small enough to be handled on the selector thread. */
  boolean isQuick() {
    return isQuick;
  }

  /**
   * Reads the whole body, of at most {@code limit} bytes, into a heap buffer and passes it to
   * {@code then}. If {@code then} throws, the client gets an error response.
   */
  public void read(int limit, Consumer<ByteBuffer> then) {
    upload.read(limit, then);
  }

  /**
   * Reserves memory for this request, from a limit that all requests share, until the response is
   * sent.
   *
   * @throws ApiError with the status 429 if there is not enough
   */
  public void reserve(long bytes) {
    if (!tryReserve(bytes)) {
      throw NO_MEMORY;
    }
  }

  /** Like {@link #reserve}, but returns whether there is enough. */
  public synchronized boolean tryReserve(long bytes) {
    long more = charge(reserved + bytes) - charge(reserved);
    if (more > 0 && !memory.take(client(), more)) {
      return false;
    }
    reserved += bytes;
    return true;
  }

  private static long charge(long bytes) {
    return Math.max(0, bytes - SMALL_BYTES);
  }

  /**
   * Releases the memory taken with {@link #reserve}, unless sending the response has already done
   * so. Thread-safe.
   */
  public synchronized void release() {
    if (charge(reserved) > 0) {
      memory.release(client(), charge(reserved));
    }
    reserved = 0;
  }

  /**
   * Extends the connection's idle timeout by {@code time}, for a response that is expected to take
   * that long. The request stops counting against the limit on requests in progress, so the route
   * must count it against its own quota, which must be declared to {@link HttpBounds}.
   */
  public void expectSilence(Duration time) {
    leaveQuota();
    socket().setIdleTimeout(time.toMillis() + HttpBounds.STALL_MILLIS);
  }

  /**
   * Stops counting this request against the server's limit on requests in progress. The route must
   * count it against its own quota until it ends.
   */
  public void leaveQuota() {
    if (request instanceof RequestBounds.Admitted admitted) {
      admitted.leaveQuota();
    }
  }

  /** Runs an action once the response has ended or failed. */
  public void onEnd(Runnable action) {
    Request.addCompletionListener(request, _ -> action.run());
  }

  /**
   * Suspends the connection's idle timeout, except during writes, while the route waits for the
   * node. The route must limit that wait itself.
   */
  public void awaitNode() {
    isPatient = true;
    socket().setIdleTimeout(0);
  }

  private void awaitClient() {
    if (isPatient && socket() instanceof AbstractEndPoint socket) {
      socket.notIdle();
      socket.setIdleTimeout(HttpBounds.STALL_MILLIS);
    }
  }

  private EndPoint socket() {
    return request.getConnectionMetaData().getConnection().getEndPoint();
  }

  /** Runs a part of the route's handler, and sends an error response if it throws. */
  public void attempt(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error e) {
      // Failure policy: a bug fails one request, but must not end the selector thread.
      refuse(e);
    }
  }

  /**
   * Passes the value of {@code result} to {@code last} once it completes, or sends an error
   * response if either fails. For a small request, that runs on the thread that completes the
   * future; for a large one, on the server's thread pool.
   */
  public <T> void after(CompletableFuture<T> result, Consumer<T> last) {
    boolean wasDone = result.isDone();
    var _ =
        result.whenComplete((value, failure) -> {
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

  /**
   * Sends a response with the status 200, or the last part of a streamed one. Call it only after
   * the request body has been read.
   */
  public void answer(String contentType, ByteBuffer body) {
    if (!response.isCommitted()) {
      describe(contentType);
      response.getHeaders().put(HttpHeader.CONTENT_LENGTH, body.remaining());
    }
    write(true, body, isCharged() ? Callback.from(this::release, callback) : callback);
  }

  /**
   * Sends a part of a response, and then releases the reserved memory. {@link #answer} sends the
   * last part.
   *
   * @param next runs when the next part may be sent. If the client has gone or stalls, the response
   *     ends instead
   */
  public void stream(String contentType, ByteBuffer part, Runnable next) {
    if (!response.isCommitted()) {
      describe(contentType);
    }
    Callback sent =
        Callback.from(
            () -> {
              awaitNode();
              next.run();
            },
            callback::failed);
    write(false, part, Callback.from(this::release, sent));
  }

  private void describe(String contentType) {
    response.getHeaders().add(NO_STORE).put(HttpHeader.CONTENT_TYPE, contentType);
  }

  private void write(boolean last, ByteBuffer bytes, Callback done) {
    awaitClient();
    if (bytes.remaining() <= WRITE_BYTES) {
      response.write(last, bytes, done);
      return;
    }
    ByteBuffer rest = bytes.slice().position(WRITE_BYTES);
    response.write(
        false,
        bytes.slice().limit(WRITE_BYTES),
        Callback.from(() -> write(last, rest, done), done::failed));
  }

  private synchronized boolean isCharged() {
    return charge(reserved) > 0;
  }

  /** Sends an {@link ApiError}. Any other failure is logged, and the client gets the status 500. */
  public void refuse(Throwable failure) {
    awaitClient();
    Throwable cause = FutureFailures.cause(failure);
    if (cause instanceof ApiError error) {
      upload.discard(error);
    } else {
      Errors.log(request.getMethod(), request.getHttpURI().getPath(), cause);
      upload.discard(Errors.internal());
    }
  }

  void send(ApiError error) {
    send(error.body().status(), Json.bytes(error.body()));
  }

  /** Sends a JSON response with any status. Call it only after the request body has been read. */
  public void send(int status, byte[] json) {
    response.setStatus(status);
    if (Errors.isTemporary(status)) {
      setHeader("Retry-After", "1");
    } else if (Errors.endsConnection(status)) {
      setHeader("Connection", "close");
    }
    answer("application/json", ByteBuffer.wrap(json));
  }
}
