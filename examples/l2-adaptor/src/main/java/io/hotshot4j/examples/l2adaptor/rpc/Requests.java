package io.hotshot4j.examples.l2adaptor.rpc;

import java.time.Duration;
import java.util.Optional;
import java.util.StringJoiner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** JSON-RPC 2.0 requests, batches and responses, for both transports. */
final class Requests {
  static final int MAX_BYTES = 2 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(RpcServer.class);
  private static final int MAX_BATCH = 100;
  private static final int MAX_BATCH_RESPONSE = 16 << 20;
  private static final Duration MAX_BATCH_TIME = Duration.ofSeconds(30);

  private static final JsonMapper JSON = new JsonMapper();

  /** Carries out one call. */
  @FunctionalInterface
  interface Handler {
    JsonNode call(String method, JsonNode parameters) throws RpcError;
  }

  private Requests() {}

  /** Returns the response; nothing if the body holds only notifications. */
  static Optional<String> answer(byte[] body, Handler methods) {
    JsonNode request;
    try {
      request = JSON.readTree(body);
    } catch (JacksonException _) {
      return refusal(RpcError.PARSE, "the body is not JSON");
    }
    if (request.isMissingNode()) {
      return refusal(RpcError.PARSE, "the body is empty, not JSON");
    }
    if (!request.isArray()) {
      return answerTo(request, methods).map(Requests::text);
    }
    if (request.isEmpty()) {
      return refusal(RpcError.INVALID_REQUEST, "the batch is empty");
    }
    if (request.size() > MAX_BATCH) {
      return refusal(RpcError.LIMIT, "a batch may contain at most " + MAX_BATCH + " requests");
    }
    return answerBatch(request, methods);
  }

  private static Optional<String> answerBatch(JsonNode batch, Handler methods) {
    long end = System.nanoTime() + MAX_BATCH_TIME.toNanos();
    StringJoiner answers = new StringJoiner(",", "[", "]").setEmptyValue("");
    for (JsonNode request : batch) {
      boolean isSpent = answers.length() > MAX_BATCH_RESPONSE || System.nanoTime() - end > 0;
      answerTo(request, isSpent ? Requests::notRun : methods)
          .map(Requests::text)
          .ifPresent(answers::add);
    }
    return answers.length() == 0 ? Optional.empty() : Optional.of(answers.toString());
  }

  private static JsonNode notRun(String method, JsonNode parameters) throws RpcError {
    throw new RpcError(
        RpcError.LIMIT,
        "not run: the batch exceeded %s s or %s MiB of responses; send smaller batches"
            .formatted(MAX_BATCH_TIME.toSeconds(), MAX_BATCH_RESPONSE >> 20));
  }

  private static Optional<String> refusal(int code, String message) {
    return Optional.of(text(failure(NullNode.instance, new RpcError(code, message))));
  }

  /** Nothing for a notification, which has no id. */
  private static Optional<ObjectNode> answerTo(JsonNode request, Handler methods) {
    JsonNode id = request.path("id");
    try {
      if (!request.path("method").isString() || !isId(id)) {
        throw new RpcError(
            RpcError.INVALID_REQUEST,
            "a request is {\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"...\", \"params\": [...]}");
      }
      JsonNode parameters = request.path("params");
      if (!Values.isAbsent(parameters) && !parameters.isArray()) {
        throw new RpcError(RpcError.INVALID_PARAMS, "params is not a list");
      }
      JsonNode result =
          methods.call(
              request.path("method").stringValue(null),
              Values.isAbsent(parameters) ? JsonNodeFactory.instance.arrayNode() : parameters);
      ObjectNode answer = JsonNodeFactory.instance.objectNode();
      answer.put("jsonrpc", "2.0").set("id", id);
      answer.set("result", result.isMissingNode() ? NullNode.instance : result);
      return id.isMissingNode() ? Optional.empty() : Optional.of(answer);
    } catch (RpcError e) {
      return id.isMissingNode() && request.path("method").isString()
          ? Optional.empty()
          : Optional.of(failure(isId(id) ? id : NullNode.instance, e));
    } catch (RuntimeException e) {
      // A bug of ours must not take the others of a batch with it.
      LOG.error(
          "call to {} failed; the adaptor continues. Please report this bug with the stack"
              + " trace",
          Methods.shown(request.path("method").asString("")),
          e);
      return Optional.of(
          failure(id, new RpcError(RpcError.INTERNAL, "internal error in the adaptor")));
    }
  }

  private static boolean isId(JsonNode id) {
    return id.isMissingNode() || id.isNull() || id.isString() || id.isNumber();
  }

  private static ObjectNode failure(JsonNode id, RpcError error) {
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    answer.put("jsonrpc", "2.0").set("id", id.isMissingNode() ? NullNode.instance : id);
    answer.set("error", error.body());
    return answer;
  }

  static String text(JsonNode answer) {
    return JSON.writeValueAsString(answer);
  }
}
