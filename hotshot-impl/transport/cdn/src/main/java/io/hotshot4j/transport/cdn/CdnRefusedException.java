package io.hotshot4j.transport.cdn;

import io.hotshot4j.transport.TransportException;

/** The server permanently rejected this node. The message gives the reason and the remedy. */
public final class CdnRefusedException extends TransportException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with the server's reason. */
  public CdnRefusedException(String reason) {
    super(reason);
  }
}
