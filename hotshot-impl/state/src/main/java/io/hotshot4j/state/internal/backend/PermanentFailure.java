package io.hotshot4j.state.internal.backend;

import java.io.IOException;

/** Signals a failure that waiting does not fix, such as a corrupt database file. */
final class PermanentFailure extends IOException {
  private static final long serialVersionUID = 1L;

  PermanentFailure(String message) {
    super(message);
  }
}
