package io.hotshot4j.examples.ethereum;

/** Thrown when a JSON-RPC server returns an error. The message is the server's. */
public final class JsonRpcException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int code;

  /** Creates an exception with the server's code and message. */
  public JsonRpcException(int code, String message) {
    super(message);
    this.code = code;
  }

  /** Returns the JSON-RPC error code. */
  public int code() {
    return code;
  }
}
