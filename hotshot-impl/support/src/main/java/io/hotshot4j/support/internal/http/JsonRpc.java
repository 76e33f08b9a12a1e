package io.hotshot4j.support.internal.http;

import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One JSON-RPC endpoint. */
public final class JsonRpc {
  private static final int OK = 200;
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;

  private final Http http;
  private final URI url;
  private final Optional<Supplier<String>> tokens;
  private final Duration timeout;
  private final AtomicLong ids = new AtomicLong();

  /**
   * Creates an endpoint.
   *
   * @param tokens provides a bearer token for each request
   */
  public JsonRpc(Http http, URI url, Optional<Supplier<String>> tokens, Duration timeout) {
    this.http = http;
    this.url = url;
    this.tokens = tokens;
    this.timeout = timeout;
  }

  /** Calls a method and returns its result, which may be null. */
  public Json call(String method, @Nullable Object... parameters) throws RpcException {
    long id = ids.incrementAndGet();
    long code;
    String message;
    try {
      Json response = exchange(id, method, Arrays.asList(parameters));
      Json error = response.field("error");
      if (error.isNull()) {
        if (response.field("id").integer() != id) {
          throw new RpcException("the response belongs to another request");
        }
        if (!response.has("result")) {
          throw new RpcException("the response has neither a result nor an error");
        }
        return response.unwrap("result");
      }
      code = error.field("code").integer();
      message = messageOf(error);
    } catch (JsonException e) {
      String text = describe(method, String.valueOf(e.getMessage()));
      throw e instanceof RpcException failure && failure.isTimeout()
          ? RpcException.timeout(text)
          : new RpcException(text);
    }
    throw RpcException.error(
        code, describe(method, "error " + code + ": " + Json.excerpt(message)));
  }

  /** The messages of Geth and Besu are general, and the reason is in the data. */
  private static String messageOf(Json error) throws JsonException {
    Json data = error.field("data");
    Json reason = data.has("err") ? data.field("err") : data;
    return (error.field("message").isNull() ? "" : error.field("message").text())
        + (reason.isText() ? " (" + reason.text() + ")" : "");
  }

  private Json exchange(long id, String method, Object parameters) throws JsonException {
    byte[] body;
    try {
      body = Json.write(Map.of("jsonrpc", "2.0", "id", id, "method", method, "params", parameters));
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot encode the parameters of " + method, e);
    }
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(body));
    tokens.ifPresent(token -> request.header("Authorization", "Bearer " + token.get()));
    HttpResponse<byte[]> response = http.send(request.build(), timeout);
    int status = response.statusCode();
    if (status == UNAUTHORIZED || status == FORBIDDEN) {
      throw new RpcException(
          "access denied with HTTP status %d; check %sthat the client allows this host name"
              .formatted(
                  status,
                  tokens.isPresent()
                      ? "that both sides have the same JWT secret, that their clocks agree, and "
                      : "that this is not the Engine API's port, and "));
    }
    try {
      // Some clients send JSON-RPC errors with a status of 400.
      Json parsed = Json.parse("the response", response.body());
      if (status == OK || !parsed.field("error").isNull()) {
        return parsed;
      }
    } catch (JsonException e) {
      if (status == OK) {
        throw e;
      }
    }
    throw new RpcException("HTTP status " + status);
  }

  private String describe(String method, String problem) {
    return method + " at " + this + ": " + problem;
  }

  /** Returns the server's address. The rest of a URL may contain a secret. */
  @Override
  public String toString() {
    return url.getScheme() + "://" + url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
  }
}
