package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.HotShotException;

/**
 * Signals that this node has stopped executing a block. It says nothing about the block's validity.
 */
public final class ExecutionAbandoned extends HotShotException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with the reason. */
  public ExecutionAbandoned(String message) {
    super(message);
  }
}
