package io.hotshot4j.state.internal.backend;

import java.io.IOException;

/**
 * Signals that a write has changed nothing, because the backend's head (the record that identifies
 * its latest state) is not the expected one.
 */
final class HeadConflictException extends IOException {
  private static final long serialVersionUID = 1L;

  HeadConflictException(String message) {
    super(message);
  }
}
