package io.hotshot4j.state.internal.backend;

import java.io.IOException;

/** Signals a failure that waiting does not fix, such as a corrupt database file. */
public final class NonRetryableException extends IOException {
  private static final long serialVersionUID = 1L;

  public NonRetryableException(String message) {
    super(message);
  }
}
