package io.hotshot4j.api;

/** Signals that a node cannot start or continue. The message gives the cause and a remedy. */
public class HotShotException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with a message for the operator. */
  public HotShotException(String message) {
    super(message);
  }

  /** Creates an exception with a message for the operator and a cause. */
  public HotShotException(String message, Throwable cause) {
    super(message, cause);
  }
}
