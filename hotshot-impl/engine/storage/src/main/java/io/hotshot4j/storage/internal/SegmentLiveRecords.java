package io.hotshot4j.storage.internal;

/** Tracks the records of a segment that are still needed. Belongs to the storage thread. */
final class SegmentLiveRecords {
  /** Records of undecided blocks. */
  int undecided;

  /** Records of decided blocks that no later one supersedes, and commit proofs. */
  int decided;

  /** The highest height of the records counted in {@code decided}. */
  long neededTo = WriteBatchValidator.NONE;

  void addDecided(long height) {
    decided++;
    neededTo = Math.max(neededTo, height);
  }

  /** Returns whether all records of the segment are pruned or superseded. */
  boolean isDead(long lowestKept) {
    return undecided == 0 && (decided == 0 || neededTo < lowestKept);
  }
}
