package io.hotshot4j.examples.l2adaptor.rpc;

import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.program.internal.text.JsonTrees;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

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
    super(message, null, false, false);
    body = JsonNodeFactory.instance.objectNode().put("code", code).put("message", message);
  }

  /** Passes on the rollup node's error with its data, which holds the reason of a revert. */
  static RpcError of(RpcErrorException error) {
    RpcError copy = new RpcError((int) error.code(), error.reason());
    if (!error.data().isNull()) {
      copy.body.set("data", JsonTrees.of(error.data()));
    }
    return copy;
  }

  ObjectNode body() {
    return body;
  }
}
