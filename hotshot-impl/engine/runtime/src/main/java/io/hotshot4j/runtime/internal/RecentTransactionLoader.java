package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.internal.context.NodeEventReporter;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.repair.BlockRepairRequestForwarder;
import io.hotshot4j.support.internal.text.SettingName;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Gives a new pool the transactions that were decided shortly before this start, so that a client's
 * retry or a late forward is still recognized as a duplicate, and tells it which blocks that leaves
 * out. The limits bound the start time; doc/embedding/application.md#transactions states them.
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
    TreeMap<BlockHeight, Optional<Payload>> payloads = new TreeMap<>();
    int transactions = 0;
    long bytes = 0;
    long height = log.lastDecided().value();
    for (;
        height > 0
            && payloads.size() < MAX_BLOCKS
            && bytes < MAX_BYTES
            && transactions < pool.remembered()
            && unreadable.size() < MAX_UNREADABLE;
        height--) {
      BlockHeight at = new BlockHeight(height);
      try {
        Optional<BlockRecord> stored = log.decided(at).map(BlockLogReader.Decided::record);
        if (stored.isEmpty()) {
          break;
        }
        Optional<Payload> payload =
            stored.filter(BlockRecord::hasPayload).map(BlockLogReader::payload);
        Optional<Payload> counted = payload.map(effective);
        payloads.put(at, counted);
        bytes += payload.map(it -> it.encoded().length()).orElse(0);
        transactions += counted.map(it -> it.transactions().size()).orElse(0);
      } catch (UncheckedIOException e) {
        unreadable.add(new Unreadable(at, e));
      }
    }
    payloads.forEach((at, payload) -> pool.remember(at, payload.orElse(null)));
    pool.skipTo(unreadable.isEmpty() ? new BlockHeight(height) : unreadable.element().height());
    if (!unreadable.isEmpty()) {
      reporter.warn(
          "Transactions decided earlier may be accepted again: "
              + unreadable.element().why().getMessage()
              + ". Check the disk, and verify the stored chain with "
              + SettingName.CHECK);
    }
  }

  /** Fetches the skipped blocks in the background, newest first, until one is not available. */
  public void fetchUnreadable(BlockRepairRequestForwarder repair) {
    Unreadable next = unreadable.poll();
    if (next != null) {
      var _ =
          repair
              .getIfAvailable(next.height(), next.why())
              .thenAccept(block -> {
                block.payload().map(effective).ifPresent(it -> pool.remember(next.height(), it));
                fetchUnreadable(repair);
              });
    }
  }
}
