package io.hotshot4j.core.verify;

/** The result of verifying a message. */
public sealed interface Verification {
  /**
   * The message is valid.
   *
   * @param message the verified message
   */
  record Passed(Verified message) implements Verification {}

  /**
   * The message is invalid.
   *
   * @param rejection its sender and the reason
   */
  record Failed(Rejection rejection) implements Verification {}
}
