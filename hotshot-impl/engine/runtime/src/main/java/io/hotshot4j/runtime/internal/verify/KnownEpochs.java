package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.types.Epoch;

/** The epochs that a node knows. Any thread. */
public interface KnownEpochs {

  /** Returns the replica's epoch. */
  EpochContext current();

  /** Returns the latest known epoch, which is later than the replica's while that catches up. */
  Epoch latest();

  /** Returns the membership, certificate verifier and payload assignment of a known epoch. */
  EpochContext parts(Epoch epoch);

  /**
   * Returns whether the replica is being replaced at an epoch change, so that frames should wait
   * for the new one.
   */
  boolean isSwitching();
}
