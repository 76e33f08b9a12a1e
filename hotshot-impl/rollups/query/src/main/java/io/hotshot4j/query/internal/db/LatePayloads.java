package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Payload;
import io.hotshot4j.query.DecidedLog;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Stores the payloads that arrive after their headers, in a network with a DA committee. A limited
 * number wait in memory. The others, and those that the database has lost, are found by a scan that
 * looks up each missing payload in the consensus log. Any thread may call {@link #offer}; one
 * thread stores the payloads.
 */
final class LatePayloads {
  static final int MAX_WAITING = 1024;
  private static final long MAX_BYTES = 32 << 20;
  private static final long NO_SCAN = Long.MAX_VALUE;
  private static final long MIN_PAUSE = TimeUnit.SECONDS.toNanos(10);

  /**
   * The pause after a scan of the consensus log for missing payloads, as a multiple of its
   * duration. Scans thus take at most a tenth of the time, since a node may never get some
   * payloads.
   */
  private static final int PAUSE_FACTOR = 9;

  private final QueryDatabase database;
  private final DecidedLog log;

  // Guarded by this.
  private final TreeMap<Long, Payload> waiting = new TreeMap<>();
  private long bytes;

  private long scanFrom;
  private long scanStart;
  private long nextScan;

  LatePayloads(QueryDatabase database, DecidedLog log, long nanos) {
    this.database = database;
    this.log = log;
    this.scanStart = nanos;
  }

  /** Queues a payload in memory until {@link #step} stores it. Drops it if the queue is full. */
  synchronized void offer(long height, Payload payload) {
    if (waiting.size() < MAX_WAITING
        && bytes < MAX_BYTES
        && waiting.putIfAbsent(height, payload) == null) {
      bytes += payload.encoded().length();
    }
  }

  /**
   * Stores one queued payload, or else looks up one missing payload in the consensus log, for a
   * block up to height {@code top}. Returns false if there was nothing to do.
   */
  boolean step(long top, long nanos) {
    Optional<Map.Entry<Long, Payload>> first = first().filter(each -> each.getKey() <= top);
    if (first.isPresent()) {
      database
          .addPayload(first.get().getKey(), first.get().getValue())
          .toCompletableFuture()
          .join();
      remove(first.get().getKey(), first.get().getValue());
      return true;
    }
    if (scanFrom == NO_SCAN) {
      if (nanos - nextScan < 0) {
        return false;
      }
      scanFrom = 0;
      scanStart = nanos;
    }
    Optional<Long> missing = database.reader().firstMissing(scanFrom, top + 1);
    if (missing.isEmpty()) {
      scanFrom = NO_SCAN;
      nextScan = nanos + Math.max(MIN_PAUSE, PAUSE_FACTOR * (nanos - scanStart));
      return false;
    }
    long height = missing.get();
    scanFrom = height + 1;
    log.at(height)
        .flatMap(DecidedLog.Entry::payload)
        .ifPresent(payload -> database.addPayload(height, payload).toCompletableFuture().join());
    return true;
  }

  /** Returns the lowest height whose payload waits in memory, or {@link Long#MAX_VALUE}. */
  long lowestWaiting() {
    return first().map(Map.Entry::getKey).orElse(Long.MAX_VALUE);
  }

  private synchronized Optional<Map.Entry<Long, Payload>> first() {
    return Optional.ofNullable(waiting.firstEntry());
  }

  private synchronized void remove(long height, Payload payload) {
    waiting.remove(height);
    bytes -= payload.encoded().length();
  }
}
