package io.hotshot4j.examples.l2adaptor.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/** A refusal, with a code of JSON-RPC or one that Ethereum nodes use. */
final class RpcError extends Exception {
  static final int PARSE = -32700;
  static final int INVALID_REQUEST = -32600;
  static final int METHOD_NOT_FOUND = -32601;
  static final int INVALID_PARAMS = -32602;
  static final int INTERNAL = -32603;

  /** An invalid transaction. As with geth, wallets tell the reasons apart by the message. */
  static final int REFUSED = -32000;

  /** The rollup node or HotShot does not answer. */
  static final int UNAVAILABLE = -32002;

  /** A limit on load or size was reached. Some libraries retry after this code. */
  static final int LIMIT = -32005;

  private static final long serialVersionUID = 1L;

  private final transient ObjectNode body;

  RpcError(int code, String message) {
    this(JsonNodeFactory.instance.objectNode().put("code", code).put("message", message));
  }

  private RpcError(ObjectNode body) {
    super(body.path("message").asText(), null, false, false);
    this.body = body;
  }

  /**
   * What the rollup node said, with everything that it added: the reason of a revert is in there.
   */
  static RpcError of(JsonNode error) {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    body.put("code", error.path("code").asInt(INTERNAL))
        .put("message", error.path("message").asText());
    @Nullable JsonNode data = error.get("data");
    if (data != null) {
      body.set("data", data);
    }
    return new RpcError(body);
  }

  ObjectNode body() {
    return body;
  }
}
