package io.hotshot4j.examples.common.http;

import io.hotshot4j.examples.common.ProgramException;

/** The API cannot be served; the message is for the operator. */
public final class ApiServerException extends ProgramException {
  private static final long serialVersionUID = 1L;

  /** With what went wrong and why. */
  public ApiServerException(String message, Throwable cause) {
    super(message, cause);
  }
}
