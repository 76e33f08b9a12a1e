package io.hotshot4j.transport;

/** Thrown when a transport cannot start. The message gives the cause and the remedy. */
public class TransportException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with a message for the operator. */
  public TransportException(String message) {
    super(message);
  }

  /** Creates an exception with a message for the operator and a cause. */
  public TransportException(String message, Throwable cause) {
    super(message, cause);
  }
}
