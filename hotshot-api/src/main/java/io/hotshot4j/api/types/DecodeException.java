package io.hotshot4j.api.types;

/** Signals malformed input. The message states what was wrong and what is allowed. */
public final class DecodeException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Creates an exception without a stack trace, so that rejecting hostile input is cheap. */
  public DecodeException(String message) {
    super(message, null, false, false);
  }
}
