package io.hotshot4j.examples.common.http;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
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
  /** The memory that a request may use without asking; the limit on connections bounds the sum. */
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
  private @Nullable AddressRange client;
  private long reserved;

  Exchange(
      Request request,
      Response response,
      Callback callback,
      TrustedProxies proxies,
      ClientBudget memory,
      boolean isRouteQuick) {
    this.request = request;
    this.response = response;
    this.callback = callback;
    this.proxies = proxies;
    this.memory = memory;
    this.isQuick = isRouteQuick && request.getLength() >= 0 && request.getLength() <= SMALL_BYTES;
    this.upload = new Upload(request, this);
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

  /** Allows the connection to be silent for this much longer before the response. */
  public void expectSilence(Duration time) {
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
    if (failure instanceof ApiError error) {
      upload.discard(error);
    } else {
      Errors.log(request.getMethod(), request.getHttpURI().getPath(), failure);
      upload.discard(Errors.internal());
    }
  }

  void send(ApiError error) {
    int status = error.body().status();
    response.setStatus(status);
    if (status == 429) {
      setHeader("Retry-After", "1");
    } else if (Errors.endsConnection(status)) {
      setHeader("Connection", "close");
    }
    answer("application/json", ByteBuffer.wrap(Json.bytes(error.body())));
  }
}
