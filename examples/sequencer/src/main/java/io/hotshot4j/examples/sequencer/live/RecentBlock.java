package io.hotshot4j.examples.sequencer.live;

import org.jspecify.annotations.Nullable;

/**
 * A recently decided block.
 *
 * @param height its height
 * @param view the view in which it was proposed
 * @param leader its proposer's index in the current committee; -1 if it is unknown or has left
 * @param timestampMillis the time of the proposal, by the leader's clock
 * @param decidedAfterMillis how much later it was decided here; null if this node was catching up
 * @param transactions the number of its transactions
 * @param bytes the length of its payload
 */
public record RecentBlock(
    long height,
    long view,
    int leader,
    long timestampMillis,
    @Nullable Long decidedAfterMillis,
    int transactions,
    long bytes) {
  RecentBlock withoutLatency() {
    return new RecentBlock(height, view, leader, timestampMillis, null, transactions, bytes);
  }

  RecentBlock ledBy(int index) {
    return new RecentBlock(
        height, view, index, timestampMillis, decidedAfterMillis, transactions, bytes);
  }
}
