package io.hotshot4j.storage.internal;

/**
 * The in-memory summary of a closed segment.
 *
 * @param number its number
 * @param lowest the lowest decided height its index knows, {@link Long#MAX_VALUE} if none
 * @param highest the highest, or -1
 * @param lastView the highest view of a block in this segment or any before
 */
record SegmentSummary(long number, long lowest, long highest, long lastView) {
  boolean mayHold(long height) {
    return lowest <= height && height <= highest;
  }
}
