package io.hotshot4j.query.internal.index;

import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;

/** A part of the index is missing or is not what was written. */
public final class DamagedIndexException extends IOException {
  private static final long serialVersionUID = 1L;

  DamagedIndexException(String what) {
    super(what + " is damaged");
  }

  DamagedIndexException(String what, Throwable cause) {
    super(what + " cannot be read: " + FailureText.describe(cause), cause);
  }
}
