package io.hotshot4j.transport.netty.internal;

/** Why a connection must be closed. It has no stack trace, because any peer can cause one. */
public final class CloseConnectionException extends Exception {
  private static final long serialVersionUID = 1L;

  /** The kind of failure, which a transport maps to a close reason of its own protocol. */
  public enum Kind {
    MALFORMED,
    TIMEOUT,
    BUSY
  }

  private final Kind kind;

  CloseConnectionException(Kind kind, String message) {
    super(message, null, false, false);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}
