package io.hotshot4j.harness;

import org.jspecify.annotations.Nullable;

/** A process or a network did not behave as required. The message says what failed, and when. */
public final class ScenarioException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ScenarioException(String message) {
    super(message);
  }

  public ScenarioException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
