package io.hotshot4j.examples.sequencer.live;

import java.util.Objects;

/**
 * The totals of the blocks that were decided within one second.
 *
 * @param second the Unix time
 * @param blocks the number of blocks
 * @param transactions the number of their transactions
 * @param bytes the size of their payloads
 * @param slowestMillis longest time from a proposal with transactions to its decision; 0 if none
 */
public record Second(long second, int blocks, long transactions, long bytes, long slowestMillis) {
  Second plus(RecentBlock block) {
    return new Second(
        second,
        blocks + 1,
        transactions + block.transactions(),
        bytes + block.bytes(),
        block.transactions() == 0
            ? slowestMillis
            : Math.max(slowestMillis, Objects.requireNonNullElse(block.decidedAfterMillis(), 0L)));
  }
}
