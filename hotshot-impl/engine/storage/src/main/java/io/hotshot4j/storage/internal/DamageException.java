package io.hotshot4j.storage.internal;

import java.io.IOException;

/** Signals that a file was readable but its content is corrupt. */
final class DamageException extends IOException {
  private static final long serialVersionUID = 1L;

  DamageException(String message) {
    super(message);
  }
}
