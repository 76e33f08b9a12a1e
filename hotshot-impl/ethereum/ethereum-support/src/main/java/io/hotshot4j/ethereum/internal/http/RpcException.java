package io.hotshot4j.ethereum.internal.http;

import io.hotshot4j.support.internal.json.JsonException;
import java.util.Optional;

/** Thrown if an HTTP or JSON-RPC call has no usable result. The message is safe to log. */
public class RpcException extends JsonException {
  private static final long serialVersionUID = 1L;

  /** How a call failed. */
  public enum Kind {
    OTHER,
    /** No connection was made, so the server has not seen the request. */
    UNREACHABLE,
    NOT_HTTP,
    TIMEOUT,
    /** The connection broke before the whole response had come. */
    LOST,
    /** The server lacks a block that the caller has seen. */
    BEHIND,
    TOO_LARGE,
    /** The answer is not JSON-RPC, or not what was asked for. */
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

  /** Creates an exception with a message and the kind of failure. */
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
   * Returns whether the server may have executed the request although no answer came, in any of the
   * attempts that an {@code L1Client} made.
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
}
