package io.hotshot4j.state.request;

import io.hotshot4j.api.HotShotException;

/** Signals that a transaction or a read has not succeeded. */
public final class RequestException extends HotShotException {
  private static final long serialVersionUID = 1L;

  /** The kind of failure. Later releases may add kinds. */
  public enum Reason {
    /** The state machine has refused the transaction. */
    REFUSED,
    /** The state machine has thrown an exception, which is the cause if this node still has it. */
    THREW,
    /**
     * The request is too large, has a wrong signature, needs later state rules, or expires too far
     * in the future.
     */
    INVALID,
    /** The request has expired in block time, and cannot run from now on. */
    EXPIRED,
    /** Too many requests are pending at this node, or this one was evicted. Try again later. */
    BUSY,
    /** The node has stopped, cannot sign, or has not seen the network decide in time. */
    UNAVAILABLE,

    /**
     * The state machine's check has refused the transaction at this node. The transaction may still
     * take effect if the caller has signed it or it was admitted before, because another node may
     * still admit it.
     */
    NOT_ADMITTED,

    /** This node does not keep the requested height, or cannot serve it. Ask for a later one. */
    NOT_RETAINED
  }

  private final Reason reason;
  private final boolean inDoubt;

  /** Creates an exception. */
  public RequestException(Reason reason, boolean inDoubt, String message) {
    super(message);
    this.reason = reason;
    this.inDoubt = inDoubt;
  }

  /** Returns the kind of failure. */
  public Reason reason() {
    return reason;
  }

  /**
   * Returns whether the transaction may have taken effect, or still may. If so, only the same
   * {@link Request} is safe to submit again. If not, it never takes effect.
   */
  public boolean isInDoubt() {
    return inDoubt;
  }
}
