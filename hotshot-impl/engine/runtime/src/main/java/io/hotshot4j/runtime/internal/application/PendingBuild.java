package io.hotshot4j.runtime.internal.application;

/** The work on a block that the replica has asked for. Any thread. */
public interface PendingBuild {
  /**
   * Answers the replica with the best block available so far. Called when the time for building is
   * up.
   */
  void onLate();

  /** Returns whether the application has failed to build a draft with transactions. */
  boolean hasFailed();
}
