package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.internal.context.NodeEventReporter;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.repair.BlockRepairRequestForwarder;
import io.hotshot4j.support.internal.text.SettingName;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Gives a new pool the transactions that were decided shortly before this start, so that a client's
 * retry is still recognized as a duplicate. The limits bound the start time;
 * doc/embedding/application.md#transactions states them.
 */
final class RecentTransactionLoader {
  private static final int MAX_BLOCKS = 2_048;
  private static final long MAX_BYTES = 32 << 20;

  /**
   * Loading stops after this many unreadable blocks, because a failing disk may take seconds for
   * each.
   */
  private static final int MAX_UNREADABLE = 64;

  private final TransactionPool pool;
  private final UnaryOperator<Payload> effective;

  /** The recent blocks that could not be read from the log, newest first. */
  private final Deque<Unreadable> unreadable = new ArrayDeque<>();

  private record Unreadable(BlockHeight height, UncheckedIOException why) {}

  public RecentTransactionLoader(TransactionPool pool, UnaryOperator<Payload> effective) {
    this.pool = pool;
    this.effective = effective;
  }

  /** Reads the latest blocks, and skips those that are unreadable. */
  public void read(BlockLogReader log, NodeEventReporter reporter) {
    Deque<Payload> newestLast = new ArrayDeque<>();
    int transactions = 0;
    long bytes = 0;
    for (long height = log.lastDecided().value();
        height > 0
            && newestLast.size() < MAX_BLOCKS
            && bytes < MAX_BYTES
            && transactions < pool.remembered()
            && unreadable.size() < MAX_UNREADABLE;
        height--) {
      try {
        Optional<BlockLogReader.Decided> decided = log.decided(new BlockHeight(height));
        if (decided.isEmpty()) {
          break;
        }
        Payload payload = BlockLogReader.payload(decided.get().record());
        bytes += payload.encoded().length();
        Payload counted = effective.apply(payload);
        newestLast.addFirst(counted);
        transactions += counted.transactions().size();
      } catch (UncheckedIOException e) {
        unreadable.add(new Unreadable(new BlockHeight(height), e));
      }
    }
    if (!unreadable.isEmpty()) {
      reporter.warn(
          "Transactions decided earlier may be accepted again: "
              + unreadable.element().why().getMessage()
              + ". Check the disk, and verify the stored chain with "
              + SettingName.CHECK);
    }
    newestLast.forEach(pool::remember);
  }

  /** Fetches the skipped blocks in the background, newest first, until one is not available. */
  public void fetchUnreadable(BlockRepairRequestForwarder repair) {
    Unreadable next = unreadable.poll();
    if (next != null) {
      var unused =
          repair
              .getIfAvailable(next.height(), next.why())
              .thenAccept(block -> {
                block.payload().map(effective).ifPresent(pool::remember);
                fetchUnreadable(repair);
              });
    }
  }
}
