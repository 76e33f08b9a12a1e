package io.hotshot4j.node;

import io.hotshot4j.api.HotShotException;

/**
 * A node or its data directory cannot be used. The message tells the operator why, and what to do.
 */
public final class NodeException extends HotShotException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with a message for the operator. */
  public NodeException(String message) {
    super(message);
  }

  /** Creates an exception with a message for the operator, and its cause. */
  public NodeException(String message, Throwable cause) {
    super(message, cause);
  }
}
