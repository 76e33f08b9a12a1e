package io.hotshot4j.api;

/**
 * A node accepts no transactions because it could not get them decided. The transaction itself may
 * be valid: submit it to another node.
 */
public sealed class NotAdmittedException extends IllegalStateException
    permits NodeRemovedException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception with a message for the client. */
  public NotAdmittedException(String message) {
    super(message);
  }
}
