package io.hotshot4j.support.internal.http;

import io.hotshot4j.support.internal.json.JsonException;
import java.util.OptionalLong;

/** A call that has no usable result. The message is safe to log. */
public final class RpcException extends JsonException {
  private static final long serialVersionUID = 1L;

  private enum Kind {
    FAILURE,
    TIMEOUT,
    ERROR
  }

  private final Kind kind;
  private final long code;

  /** Creates an exception for a call that failed, or whose response makes no sense. */
  public RpcException(String message) {
    this(message, Kind.FAILURE, 0);
  }

  private RpcException(String message, Kind kind, long code) {
    super(message);
    this.kind = kind;
    this.code = code;
  }

  static RpcException timeout(String message) {
    return new RpcException(message, Kind.TIMEOUT, 0);
  }

  static RpcException error(long code, String message) {
    return new RpcException(message, Kind.ERROR, code);
  }

  /** Returns the JSON-RPC error code, or empty if the server did not answer with an error. */
  public OptionalLong code() {
    return kind == Kind.ERROR ? OptionalLong.of(code) : OptionalLong.empty();
  }

  /** Returns whether the server did not answer in time. */
  public boolean isTimeout() {
    return kind == Kind.TIMEOUT;
  }
}
