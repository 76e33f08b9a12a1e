package io.hotshot4j.examples.ethereum;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;

/** Thrown when a JSON-RPC server returns an error. The message is the server's. */
public final class JsonRpcException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int code;
  private final transient JsonNode data;

  /** Creates an exception with the server's code and message. */
  public JsonRpcException(int code, String message) {
    this(code, message, MissingNode.getInstance());
  }

  /** Creates an exception with the server's code, message and data. */
  public JsonRpcException(int code, String message, JsonNode data) {
    super(message);
    this.data = data;
    this.code = code;
  }

  /** Returns the JSON-RPC error code. */
  public int code() {
    return code;
  }

  /** Returns the error's data, such as the output of a revert; a missing node if there is none. */
  public JsonNode data() {
    return data;
  }
}
