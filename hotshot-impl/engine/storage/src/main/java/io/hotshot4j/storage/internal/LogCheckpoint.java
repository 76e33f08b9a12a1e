package io.hotshot4j.storage.internal;

import java.util.List;

/**
 * The log's state when a segment was closed, so that recovery can skip it and all earlier ones.
 *
 * @param sequence the sequence number of the last frame
 * @param safetySequence the sequence number of the safety record that was durable then
 * @param prunedHeight decided blocks below this height may be pruned
 * @param lastDecided the highest decided height, or -1
 * @param lowestKept decided blocks below this height are pruned
 * @param keptFrom segments with lower numbers may have been deleted
 * @param segments every closed segment that existed then, in order
 */
record LogCheckpoint(
    long sequence,
    long safetySequence,
    long prunedHeight,
    long lastDecided,
    long lowestKept,
    long keptFrom,
    List<Row> segments) {

  /**
   * The summary and usage counts of one closed segment.
   *
   * @param summary the heights and views that its index covers
   * @param undecided the number of its records of undecided blocks
   * @param decided the number of its commit proofs and of its decided blocks' records that are not
   *     superseded
   * @param neededTo the highest height of the records counted in {@code decided}
   */
  record Row(SegmentSummary summary, int undecided, int decided, long neededTo) {}
}
