package io.hotshot4j.engine.scripted;

import tools.jackson.databind.JsonNode;

/** A JSON-RPC request that a client has received. */
public record Call(String method, JsonNode params, JsonNode id) {
  /** Whether the method's name contains this text, such as {@code newPayload}. */
  public boolean is(String part) {
    return method.contains(part);
  }

  /** Whether this is a fork choice with attributes. */
  public boolean startsBuild() {
    return is("forkchoiceUpdated") && params.path(1).isObject();
  }

  /** Whether this is a fork choice without attributes. */
  public boolean setsHead() {
    return is("forkchoiceUpdated") && !startsBuild();
  }
}
