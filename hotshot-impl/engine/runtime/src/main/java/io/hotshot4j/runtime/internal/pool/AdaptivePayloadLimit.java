package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.View;
import java.util.Map;
import java.util.TreeMap;

/**
 * Limits the pending transactions that this leader puts into a block to what its link has proved
 * able to carry within a view. The payload of a failed view stays in the transport's queues, and
 * delays everything that the leader sends next. Like a congestion window, the limit doubles with
 * each success, shrinks after a failure, and does not stay large while it is unused. Thread-safe.
 */
public final class AdaptivePayloadLimit {
  private static final int MIN_INITIAL_BYTES = 1 << 20;
  private static final int MIN_BYTES = 8 << 10;

  private int initialBytes;

  /** The lengths of this leader's payloads for the views that have not ended. */
  private final TreeMap<View, Integer> sent = new TreeMap<>();

  private int bytes;
  private int minTransactions = 1;

  /**
   * The bytes of selected transactions that the application left out of the last block this node
   * built.
   */
  private long skippedBytes;

  AdaptivePayloadLimit(BlockLimits limits) {
    initialBytes = initialBytes(limits);
    bytes = initialBytes;
  }

  private static int initialBytes(BlockLimits limits) {
    return Math.max(MIN_INITIAL_BYTES, limits.maxBlockBytes() / 4);
  }

  /**
   * Sets how many transactions a leader waits for. The size limit never keeps these out of a block.
   */
  public synchronized void setMinTransactions(int count) {
    minTransactions = count;
  }

  public synchronized int minTransactions() {
    return minTransactions;
  }

  /**
   * Records how many bytes of the selected transactions the application left out of the block it
   * built.
   */
  synchronized void onBuilt(long skipped) {
    skippedBytes = Math.max(0, skipped);
  }

  /** This leader has sent a payload for a view. */
  public synchronized void onSent(View view, int payloadBytes) {
    sent.put(view, payloadBytes);
  }

  /**
   * Adjusts the payload size limit by the outcome of this leader's payloads in the views before the
   * one now entered. {@code byQc} is true if the previous view ended with a quorum certificate,
   * false after a timeout.
   */
  public synchronized void onViewEntered(View view, boolean byQc) {
    while (!sent.isEmpty() && view.isAfter(sent.firstKey())) {
      Map.Entry<View, Integer> ended = sent.pollFirstEntry();
      int length = ended.getValue();
      if (byQc && view.follows(ended.getKey())) {
        bytes = Math.max(2 * length, Math.min(bytes, initialBytes));
      } else if (!byQc && length > MIN_BYTES) { // A smaller payload cannot have caused the timeout.
        bytes = Math.max(length / 4, MIN_BYTES);
      }
    }
  }

  /**
   * Forgets the payloads in flight when an epoch begins, because it reuses the view numbers above
   * that of the block from which it starts. Takes the initial size from its limits.
   */
  synchronized void onEpoch(BlockLimits limits) {
    sent.clear();
    if (bytes == initialBytes) {
      bytes = initialBytes(limits);
    }
    initialBytes = initialBytes(limits);
  }

  synchronized int bytes() {
    return bytes;
  }

  /**
   * Returns how many bytes of transactions to select for the next block: the current size limit,
   * plus an allowance for those that the application skips, which are not sent.
   */
  public synchronized long wantedBytes() {
    return bytes + 2 * skippedBytes;
  }
}
