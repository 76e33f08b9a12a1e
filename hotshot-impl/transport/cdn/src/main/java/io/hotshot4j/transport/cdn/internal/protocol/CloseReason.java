package io.hotshot4j.transport.cdn.internal.protocol;

import io.hotshot4j.api.types.DecodeException;

/** The reason for closing a connection, as sent to the peer. Codes are never reused. */
public enum CloseReason {
  /** A frame that is malformed, too long, of unknown type or not expected now. */
  PROTOCOL(1, false),
  /** The protocol versions are incompatible. */
  VERSION(2, true),
  /** The key is malformed, or the signature does not match it. */
  AUTHENTICATION(3, true),
  /** The network has another chain id. */
  CHAIN_ID(4, true),
  /** The network has another genesis, or one of another size. */
  GENESIS(5, true),
  /** The server is at a connection or memory limit, or another process is using the key. */
  BUSY(7, false),
  /** Silence, or a handshake that takes too long. */
  TIMEOUT(8, false),
  /** The receiver does not keep up. */
  SLOW(9, false),
  /** The peer is shutting down or reconnecting, or the connection was lost. */
  SHUTDOWN(10, false),
  /** The key is not admitted. The client retries, because a list or a change may admit it. */
  NOT_ADMITTED(11, false);

  private final int code;
  private final boolean retryUseless;

  CloseReason(int code, boolean retryUseless) {
    this.code = code;
    this.retryUseless = retryUseless;
  }

  int code() {
    return code;
  }

  /** Whether trying again without a change would end the same way. */
  public boolean retryUseless() {
    return retryUseless;
  }

  static CloseReason ofCode(int code) throws DecodeException {
    for (CloseReason reason : values()) {
      if (reason.code == code) {
        return reason;
      }
    }
    throw new DecodeException("unknown close reason " + code);
  }
}
