package io.hotshot4j.query.internal.index;

import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;

/**
 * Thrown when a part of a {@link HashIndex} is missing, unreadable or differs from what was
 * written.
 */
public final class DamagedIndexException extends IOException {
  private static final long serialVersionUID = 1L;

  DamagedIndexException(String what) {
    super(what + " is damaged");
  }

  DamagedIndexException(String what, Throwable cause) {
    super(what + " cannot be read: " + FailureText.describe(cause), cause);
  }
}
