package io.hotshot4j.support.internal.http;

import io.hotshot4j.support.internal.json.JsonException;

/** A call that has no usable result. The message is safe to log. */
public class RpcException extends JsonException {
  private static final long serialVersionUID = 1L;

  enum Kind {
    OTHER,
    UNREACHABLE,
    NOT_HTTP,
    TIMEOUT,
    TOO_LARGE,
    MALFORMED
  }

  private final Kind kind;

  /** Creates an exception for a call that failed, or whose response makes no sense. */
  public RpcException(String message) {
    this(message, Kind.OTHER);
  }

  RpcException(String message, Kind kind) {
    super(message);
    this.kind = kind;
  }

  RpcException withMessage(String message) {
    return new RpcException(message, kind);
  }

  /** Returns whether no connection was made, so that the server has not seen the request. */
  public boolean isUnreachable() {
    return kind == Kind.UNREACHABLE;
  }

  /** Returns whether the server speaks another protocol. */
  public boolean isNotHttp() {
    return kind == Kind.NOT_HTTP;
  }

  /** Returns whether the server did not answer in time. */
  public boolean isTimeout() {
    return kind == Kind.TIMEOUT;
  }

  /** Returns whether the server answered a call with something that is not JSON-RPC. */
  public boolean isMalformed() {
    return kind == Kind.MALFORMED;
  }

  /** Returns whether the response exceeded the size limit. */
  public boolean isTooLarge() {
    return kind == Kind.TOO_LARGE;
  }
}
