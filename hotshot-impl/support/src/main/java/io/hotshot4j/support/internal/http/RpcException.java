package io.hotshot4j.support.internal.http;

import io.hotshot4j.support.internal.json.JsonException;
import java.util.Optional;

/** A call that has no usable result. The message is safe to log. */
public class RpcException extends JsonException {
  private static final long serialVersionUID = 1L;

  /** How a call failed. */
  public enum Kind {
    OTHER,
    UNREACHABLE,
    NOT_HTTP,
    TIMEOUT,
    /** The connection broke before the whole response had come. */
    LOST,
    /** The server lacks a block that the caller has seen. */
    BEHIND,
    TOO_LARGE,
    MALFORMED
  }

  private final Kind kind;
  private int status = Http.OK;
  private String retryAfter = "";
  private boolean mayHaveArrived;

  /** Creates an exception for a call that failed, or whose response makes no sense. */
  public RpcException(String message) {
    this(message, Kind.OTHER);
  }

  /** Creates an exception of a kind. */
  public RpcException(String message, Kind kind) {
    super(message);
    this.kind = kind;
  }

  /** Returns the same failure with another message. */
  public RpcException withMessage(String message) {
    return copy(message).withStatus(status, Optional.of(retryAfter));
  }

  RpcException copy(String message) {
    return new RpcException(message, kind);
  }

  /** Records the HTTP status and the header Retry-After, and returns this exception. */
  public RpcException withStatus(int status, Optional<String> retryAfter) {
    this.status = status;
    this.retryAfter = retryAfter.orElse("");
    return this;
  }

  /** Sets {@link #mayHaveArrived}, and returns this exception. */
  public RpcException withArrival(boolean possible) {
    mayHaveArrived = possible;
    return this;
  }

  /**
   * Returns whether any attempt of an {@code L1Client} may have been executed without an answer.
   */
  public boolean mayHaveArrived() {
    return mayHaveArrived;
  }

  /** Returns how the call failed. */
  public Kind kind() {
    return kind;
  }

  /** Returns the HTTP status; 200 if there was no response. */
  public int status() {
    return status;
  }

  /** Returns the header Retry-After, or an empty string. It is not safe to log. */
  public String retryAfter() {
    return retryAfter;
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
