package io.hotshot4j.support.internal.http;

import io.hotshot4j.support.internal.json.Json;

/** A JSON-RPC server has answered with an error. Its texts hold no secret of the URL. */
public final class RpcErrorException extends RpcException {
  private static final long serialVersionUID = 1L;

  private final long code;
  private final String reason;
  private final transient Json data;

  RpcErrorException(String message, long code, String reason, Json data) {
    super(message);
    this.code = code;
    this.reason = reason;
    this.data = data;
  }

  /** Returns the JSON-RPC error code. */
  public long code() {
    return code;
  }

  /** Returns the server's own message, which may be long or contain control characters. */
  public String reason() {
    return reason;
  }

  /** Returns the error's data, such as the output of a revert. It may be null. */
  public Json data() {
    return data;
  }
}
