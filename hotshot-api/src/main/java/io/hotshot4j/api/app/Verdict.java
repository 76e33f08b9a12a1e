package io.hotshot4j.api.app;

/** The result of validating a proposed block. */
public sealed interface Verdict {
  /**
   * The block is valid, and the node may vote for it.
   *
   * @param state the state after the block; its commitment must equal the one in the header
   */
  record Accepted(StateRef state) implements Verdict {}

  /**
   * The block is invalid; every honest node must reach the same verdict.
   *
   * @param reason the reason to log
   */
  record Rejected(String reason) implements Verdict {}

  /** Returns a verdict that the block is valid and results in this state. */
  static Verdict accept(StateRef state) {
    return new Accepted(state);
  }

  /** Returns a verdict that the block is invalid. */
  static Verdict reject(String reason) {
    return new Rejected(reason);
  }
}
