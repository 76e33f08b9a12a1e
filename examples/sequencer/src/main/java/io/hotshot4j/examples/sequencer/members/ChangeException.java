package io.hotshot4j.examples.sequencer.members;

import io.hotshot4j.examples.common.ProgramException;

/** Thrown when a change of members is refused. The message says why, and what to do. */
public final class ChangeException extends ProgramException {
  private static final long serialVersionUID = 1L;

  private final String code;

  ChangeException(String code, String message) {
    super(message);
    this.code = code;
  }

  static ChangeException invalid(String message) {
    return new ChangeException("invalid_change", message);
  }

  /** Returns the error code of the HTTP API. */
  public String code() {
    return code;
  }
}
