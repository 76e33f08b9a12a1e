package io.hotshot4j.ethereum.internal.http;

import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One JSON-RPC endpoint. Hosted providers put an API key in the URL, so errors show only its
 * scheme, host and port, even if the server quotes more. Thread-safe.
 */
public final class JsonRpc implements Rpc {
  /** The default size limit for a response, in bytes. */
  public static final int MAX_RESPONSE_BYTES = 16 << 20;

  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;

  private final Exchange server;
  private final UrlSecrets secrets;
  private final Access access;
  private final AtomicLong ids = new AtomicLong();

  /** The transport that carries requests to a server. Tests implement it without a socket. */
  @FunctionalInterface
  public interface Exchange {
    /** Sends an encoded request, and waits for the response. */
    Http.Response post(byte[] body) throws RpcException;
  }

  /** A method and its parameters, which are values that {@link Json#write} encodes. */
  public record Call(String method, @Nullable Object... parameters) {}

  /**
   * The credentials for a server, and the advice to append to error messages if access fails.
   *
   * @param tokens provides a bearer token for each request
   * @param ifUnreachable appended if no connection can be made
   * @param ifDenied appended for HTTP status 401 or 403
   */
  public record Access(Optional<Supplier<String>> tokens, String ifUnreachable, String ifDenied) {}

  /**
   * Creates an endpoint with its own HTTP client, which is never closed. Use it only in standalone
   * programs, not in library code.
   */
  public JsonRpc(URI url, Duration timeout) {
    this(new Http("hotshot-json-rpc", MAX_RESPONSE_BYTES), url, timeout);
  }

  /** Creates an endpoint that sends no bearer token. */
  public JsonRpc(Http http, URI url, Duration timeout) {
    this(http, url, timeout, new Access(Optional.empty(), "", ""));
  }

  /** Creates an endpoint; the timeout applies to each request. */
  public JsonRpc(Http http, URI url, Duration timeout, Access access) {
    this(http, url, timeout, access, http.maxBytes);
  }

  /** Creates an endpoint with its own limit on the size of a response. */
  public JsonRpc(Http http, URI url, Duration timeout, Access access, int maxBytes) {
    this(
        url,
        body -> http.post(url, access.tokens().map(Supplier::get), body, timeout, maxBytes),
        access);
  }

  /** Creates an endpoint that sends through {@code server}. The URL only names it in messages. */
  public JsonRpc(URI url, Exchange server) {
    this(url, server, new Access(Optional.empty(), "", ""));
  }

  private JsonRpc(URI url, Exchange server, Access access) {
    this.server = server;
    this.secrets = new UrlSecrets(url);
    this.access = access;
  }

  @Override
  public Json call(String method, @Nullable Object... parameters) throws RpcException {
    return call(new Call(method, parameters));
  }

  /** Sends one call and returns its result, like {@link #call(String, Object...)}. */
  public Json call(Call call) throws RpcException {
    long id = ids.incrementAndGet();
    Http.Response raw = send(call.method(), request(id, call));
    try {
      Json response = parse(raw);
      if (response.field("error").isNull() && response.field("id").integer() != id) {
        throw new RpcException("the response belongs to another request");
      }
      return result(call.method(), response);
    } catch (JsonException e) {
      throw describe(call.method(), e).withStatus(raw.status(), raw.retryAfter());
    }
  }

  /**
   * Sends calls in one request, and returns their results in the same order.
   *
   * @throws RpcErrorException if any call has an error; the others may have been executed
   */
  public List<Json> call(List<Call> calls) throws RpcException {
    if (calls.isEmpty()) {
      return List.of();
    }
    long first = ids.getAndAdd(calls.size()) + 1;
    List<Object> requests = new ArrayList<>();
    calls.forEach(call -> requests.add(request(first + requests.size(), call)));
    List<Json> results = new ArrayList<>();
    Http.Response raw = send(calls.getFirst().method(), requests);
    try {
      Map<Long, Json> responses = byId(calls, parse(raw));
      for (Call call : calls) {
        Json response = responses.get(first + results.size());
        if (response == null) {
          throw new RpcException("the response to the batch omits this call");
        }
        results.add(result(call.method(), response));
      }
      return results;
    } catch (JsonException e) {
      throw describe(calls.get(results.size()).method(), e);
    }
  }

  /**
   * Indexes the responses to a batch by request id. A server may answer in another order, or refuse
   * the whole batch with one error.
   */
  private Map<Long, Json> byId(List<Call> calls, Json batch) throws JsonException {
    if (batch.has("error")) {
      throw error(calls.getFirst().method(), batch.field("error"));
    }
    Map<Long, Json> responses = new HashMap<>();
    for (Json response : batch.items()) {
      if (!response.field("id").isNull()) {
        responses.putIfAbsent(response.field("id").integer(), response);
      }
    }
    return responses;
  }

  private static Object request(long id, Call call) {
    List<?> parameters = Arrays.asList(call.parameters());
    return Map.of("jsonrpc", "2.0", "id", id, "method", call.method(), "params", parameters);
  }

  private Json result(String method, Json response) throws JsonException {
    if (!response.field("error").isNull()) {
      throw error(method, response.field("error"));
    }
    if (!response.has("result")) {
      throw new RpcException(
          "the response has neither a result nor an error", RpcException.Kind.MALFORMED);
    }
    return response.unwrap("result");
  }

  /** Converts the {@code error} field of a response to an exception, with URL secrets redacted. */
  public RpcErrorException error(String method, Json field) throws JsonException {
    Json error = field.mapText(secrets::hide);
    long code = error.field("code").integer();
    String reason = error.field("message").isNull() ? "" : error.field("message").text();
    // The messages of Geth and Besu are general, and the details are in the data.
    Json data = error.field("data");
    Json details = data.has("err") ? data.field("err") : data;
    String text = Json.excerpt(reason + (details.isText() ? " (" + details.text() + ")" : ""));
    return new RpcErrorException(at(method) + "error " + code + ": " + text, code, reason, data);
  }

  private Http.Response send(String method, Object request) throws RpcException {
    try {
      return post(Json.write(request));
    } catch (RpcException e) {
      throw e.withMessage(
          at(method)
              + e.getMessage()
              + (e.kind() == RpcException.Kind.UNREACHABLE ? access.ifUnreachable() : ""));
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot encode a JSON-RPC request", e);
    }
  }

  private Json parse(Http.Response response) throws JsonException {
    int status = response.status();
    boolean denied = status == UNAUTHORIZED || status == FORBIDDEN;
    try {
      // Servers send JSON-RPC errors with any status. Advice about access is more useful, though.
      Json parsed = Json.parse("the response", response.body()).hiding(secrets::hide);
      boolean isRpc = parsed.isArray() || parsed.field("error").has("code");
      if (status == Http.OK || (isRpc && (!denied || access.ifDenied().isEmpty()))) {
        return parsed;
      }
    } catch (JsonException e) {
      if (status == Http.OK) {
        throw e;
      }
    }
    throw new RpcException(
        denied
            ? "access denied with HTTP status " + status + access.ifDenied()
            : "HTTP status " + status);
  }

  /**
   * Sends an encoded request and returns the raw response, for callers that proxy requests. Pass
   * errors in the response through {@link #error}, which redacts URL secrets.
   */
  public Http.Response post(byte[] body) throws RpcException {
    return server.post(body);
  }

  private RpcException describe(String method, JsonException failure) {
    if (failure instanceof RpcErrorException error) {
      return error;
    }
    return failure instanceof RpcException known
        ? known.withMessage(at(method) + known.getMessage())
        : new RpcException(at(method) + failure.getMessage(), RpcException.Kind.MALFORMED);
  }

  private String at(String method) {
    return method + " at " + this + ": ";
  }

  @Override
  public URI server() {
    return secrets.origin();
  }

  @Override
  public String toString() {
    return server().toString();
  }
}
