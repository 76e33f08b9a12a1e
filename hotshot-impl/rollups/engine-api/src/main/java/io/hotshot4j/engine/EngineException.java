package io.hotshot4j.engine;

import io.hotshot4j.api.HotShotException;

/** Signals that an execution client, or a file that describes it, cannot be used. */
public final class EngineException extends HotShotException {
  private static final long serialVersionUID = 1L;

  EngineException(String message) {
    super(message);
  }

  EngineException(String message, Throwable cause) {
    super(message, cause);
  }

  /**
   * Returns only the message, without the class name, which would add nothing to the node's log.
   */
  @Override
  public String toString() {
    return String.valueOf(getMessage());
  }
}
