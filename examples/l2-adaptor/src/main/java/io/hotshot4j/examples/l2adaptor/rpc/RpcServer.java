package io.hotshot4j.examples.l2adaptor.rpc;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotshot4j.examples.common.http.Errors;
import io.hotshot4j.examples.common.http.HttpBounds;
import io.hotshot4j.examples.common.http.PortFault;
import io.hotshot4j.examples.common.http.TrustedProxies;
import io.javalin.Javalin;
import io.javalin.http.Context;
import io.javalin.util.JavalinBindException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** JSON-RPC 2.0 over HTTP. Serves from its construction until it is closed. */
public final class RpcServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RpcServer.class);
  private static final int MAX_BATCH = 100;
  private static final long MAX_BODY = 2L << 20;

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

  private final Methods methods;
  private final Javalin server;

  /**
   * Starts the server.
   *
   * @param host the address to listen on; empty for all interfaces
   * @param port the port to listen on; 0 for any free port
   * @param problem returns why the adaptor is not ready, or an empty string if it is
   * @throws IllegalArgumentException if the port cannot be bound
   */
  public RpcServer(
      Optional<String> host,
      int port,
      TrustedProxies proxies,
      Methods methods,
      Supplier<String> problem) {
    this.methods = methods;
    this.server =
        Javalin.create(
            config -> {
              HttpBounds.configure(config, proxies);
              host.ifPresent(name -> config.jetty.host = name);
              config.jetty.port = port;
              // Pages may read what everybody may read, and send what somebody has signed.
              config.routes.before(c -> c.header("Access-Control-Allow-Origin", "*"));
              config.routes.options("/", RpcServer::allow);
              config.routes.post("/", this::answer);
              config.routes.get("/", RpcServer::explain);
              config.routes.get("/healthz", c -> c.result("{\"status\":\"ok\"}"));
              config.routes.get("/readyz", c -> ready(c, problem.get()));
              Errors.register(config.routes);
            });
    try {
      server.start();
    } catch (JavalinBindException e) {
      throw new IllegalArgumentException(
          PortFault.describe(port, e) + ": choose another with --port", e);
    }
  }

  /** Starts the server of an adaptor. */
  public RpcServer(Optional<String> host, int port, TrustedProxies proxies, Backend backend) {
    this(
        host,
        port,
        proxies,
        new Methods(backend.rollup(), backend.rules(), backend.outbox()),
        backend.progress()::problem);
  }

  /** The port it listens on. */
  public int port() {
    return server.port();
  }

  private static void allow(Context context) {
    context
        .header("Access-Control-Allow-Methods", "POST")
        .header("Access-Control-Allow-Headers", "Content-Type")
        .header("Access-Control-Max-Age", "86400")
        .status(204);
  }

  private static void explain(Context context) {
    context
        .contentType("text/plain; charset=utf-8")
        .result("This is a rollup's JSON-RPC endpoint. Add it to a wallet, or POST to it.\n");
  }

  private static void ready(Context context, String problem) throws IOException {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    body.put("status", problem.isEmpty() ? "ready" : "not ready").put("detail", problem);
    context.status(problem.isEmpty() ? 200 : 503).result(JSON.writeValueAsBytes(body));
  }

  private void answer(Context context) throws IOException {
    byte[] answer = answer(HttpBounds.body(context, MAX_BODY));
    if (answer.length == 0) {
      context.status(204); // Notifications only.
    } else {
      context.contentType("application/json").result(answer);
    }
  }

  private byte[] answer(byte[] body) throws IOException {
    JsonNode request;
    try {
      request = JSON.readTree(body);
    } catch (JacksonException e) {
      return bytes(
          failure(NullNode.instance, new RpcError(RpcError.PARSE, "the body is not JSON")));
    }
    if (request.isMissingNode()) {
      return bytes(failure(request, new RpcError(RpcError.PARSE, "the body is empty, not JSON")));
    }
    if (!request.isArray()) {
      return answerTo(request).map(RpcServer::bytes).orElse(new byte[0]);
    }
    if (request.isEmpty() || request.size() > MAX_BATCH) {
      return bytes(
          failure(
              NullNode.instance,
              request.isEmpty()
                  ? new RpcError(RpcError.INVALID_REQUEST, "the batch is empty")
                  : new RpcError(
                      RpcError.LIMIT, "a batch may contain at most " + MAX_BATCH + " requests")));
    }
    ArrayNode answers = JsonNodeFactory.instance.arrayNode();
    request.forEach(each -> answerTo(each).ifPresent(answers::add));
    return answers.isEmpty() ? new byte[0] : bytes(answers);
  }

  /** Nothing for a notification, which has no id. */
  private Optional<ObjectNode> answerTo(JsonNode request) {
    JsonNode id = request.path("id");
    try {
      if (!request.path("method").isTextual() || !isId(id)) {
        throw new RpcError(
            RpcError.INVALID_REQUEST,
            "a request is {\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"...\", \"params\": [...]}");
      }
      JsonNode parameters = request.path("params");
      if (!parameters.isMissingNode() && !parameters.isArray()) {
        throw new RpcError(RpcError.INVALID_PARAMS, "params is not a list");
      }
      JsonNode result =
          methods.call(
              request.path("method").textValue(),
              parameters.isMissingNode() ? JsonNodeFactory.instance.arrayNode() : parameters);
      ObjectNode answer = JsonNodeFactory.instance.objectNode();
      answer.put("jsonrpc", "2.0").set("id", id);
      answer.set("result", result.isMissingNode() ? NullNode.instance : result);
      return id.isMissingNode() ? Optional.empty() : Optional.of(answer);
    } catch (RpcError e) {
      return id.isMissingNode() && request.path("method").isTextual()
          ? Optional.empty()
          : Optional.of(failure(isId(id) ? id : NullNode.instance, e));
    } catch (RuntimeException e) {
      // A bug of ours must not take the others of a batch with it.
      LOG.error("call to {} failed", Methods.shown(request.path("method").asText()), e);
      return Optional.of(
          failure(id, new RpcError(RpcError.INTERNAL, "internal error in the adaptor")));
    }
  }

  private static boolean isId(JsonNode id) {
    return id.isMissingNode() || id.isNull() || id.isTextual() || id.isNumber();
  }

  private static ObjectNode failure(JsonNode id, RpcError error) {
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    answer.put("jsonrpc", "2.0").set("id", id.isMissingNode() ? NullNode.instance : id);
    answer.set("error", error.body());
    return answer;
  }

  private static byte[] bytes(JsonNode answer) {
    try {
      return JSON.writeValueAsBytes(answer);
    } catch (JacksonException e) {
      throw new IllegalStateException("cannot serialize the response", e);
    }
  }

  @Override
  public void close() {
    server.stop();
  }
}
