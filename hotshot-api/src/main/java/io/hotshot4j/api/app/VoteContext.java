package io.hotshot4j.api.app;

/** The view that a member may vote in; see {@link Application#validateForVote}. Thread-safe. */
public interface VoteContext {
  /** Returns how many views have failed between the last decided block and the proposal. */
  long failedViews();

  /**
   * Returns whether the view has ended without a certificate, so that a vote is of no use. Fast.
   */
  boolean isOver();
}
