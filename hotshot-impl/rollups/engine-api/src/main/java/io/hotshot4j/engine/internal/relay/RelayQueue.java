package io.hotshot4j.engine.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Queues the transactions to send to the execution client, and remembers those that it has had. Any
 * peer can fill the queue, because the node's pool applies its quotas only afterwards. The
 * transactions for this member's next block have passed the quotas, so they have a separate queue
 * that goes first. Thread-safe.
 */
final class RelayQueue {
  private static final int MAX_REMEMBERED = 100_000;
  private static final long MAX_QUEUED_BYTES = 16 << 20;
  private static final long FORCED_BYTES = 4 << 20;
  private static final int ENTRY_OVERHEAD_BYTES = 200;

  private final LongSupplier nanoTime;
  private final long retryNanos;
  private final long lifetimeNanos;
  private final SequencedMap<Hash, Seen> seen = new LinkedHashMap<>();
  private final Map<Hash, Bytes> queued = new LinkedHashMap<>();
  private final Map<Hash, Bytes> preferred = new LinkedHashMap<>();

  /** The forced transactions that the client has not received yet, whether or not still queued. */
  private final Map<Hash, Bytes> forced = new LinkedHashMap<>();

  private CompletableFuture<Void> preferredSent = CompletableFuture.completedFuture(null);
  private long queuedBytes;
  private long forcedBytes;

  /** When a transaction was first seen, and from when it may be sent to the client again. */
  private record Seen(long firstNanos, long retryNanos) {}

  RelayQueue(LongSupplier nanoTime, Duration period) {
    this.nanoTime = nanoTime;
    this.retryNanos = 2 * period.toNanos();
    this.lifetimeNanos = Math.max(TimeUnit.MINUTES.toNanos(1), 10 * period.toNanos());
  }

  /** Queues a transaction, unless the client has had it lately or the queue is full. */
  void add(RawTransaction transaction) {
    add(transaction, MAX_QUEUED_BYTES);
  }

  /**
   * Queues a transaction like {@code add}, but may also use reserved capacity that peers cannot
   * fill. It also keeps the transaction until the client has it, because no node's pool would offer
   * it again.
   */
  synchronized void force(RawTransaction transaction) {
    add(transaction, MAX_QUEUED_BYTES + FORCED_BYTES);
    Bytes raw = transaction.raw();
    if (!forced.containsKey(transaction.hash()) && forcedBytes + size(raw) <= FORCED_BYTES) {
      forced.put(transaction.hash(), Bytes.wrap(raw.toByteArray()));
      forcedBytes += size(raw);
    }
  }

  /** Returns the forced transactions that the client has not received, the oldest first. */
  synchronized List<RawTransaction> undelivered() {
    return forced.entrySet().stream()
        .map(each -> new RawTransaction(each.getKey(), each.getValue()))
        .toList();
  }

  private synchronized void add(RawTransaction transaction, long capacity) {
    Hash hash = transaction.hash();
    Bytes raw = transaction.raw();
    if (isDue(hash) && !queued.containsKey(hash) && queuedBytes + size(raw) <= capacity) {
      // Copy the bytes: a slice would keep its whole frame in memory.
      queued.put(hash, Bytes.wrap(raw.toByteArray()));
      queuedBytes += size(raw);
    }
  }

  /**
   * Replaces the transactions that are sent ahead of all others, and returns a future that
   * completes when they have been sent.
   */
  synchronized CompletableFuture<Void> prefer(List<RawTransaction> transactions) {
    preferred.clear();
    for (RawTransaction each : transactions) {
      if (isDue(each.hash())) {
        preferred.put(each.hash(), each.raw());
      }
    }
    preferredSent =
        preferred.isEmpty() ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
    return preferredSent;
  }

  /**
   * Returns whether a transaction is new, or due to be sent again. Pending transactions are resent
   * because a client that restarts loses its pool.
   */
  private boolean isDue(Hash hash) {
    Seen entry = seen.get(hash);
    return entry == null || nanoTime.getAsLong() - entry.retryNanos() >= 0;
  }

  private static long size(Bytes raw) {
    return raw.length() + ENTRY_OVERHEAD_BYTES;
  }

  synchronized boolean isEmpty() {
    return preferred.isEmpty() && queued.isEmpty();
  }

  /** Returns the transaction to send next. It stays queued until it is removed. */
  synchronized Optional<RawTransaction> next() {
    return (preferred.isEmpty() ? queued : preferred)
        .entrySet().stream()
            .findFirst()
            .map(first -> new RawTransaction(first.getKey(), first.getValue()));
  }

  void remove(Hash hash) {
    CompletableFuture<Void> done;
    synchronized (this) {
      Bytes raw = queued.remove(hash);
      queuedBytes -= raw == null ? 0 : size(raw);
      preferred.remove(hash);
      if (!preferred.isEmpty()) {
        return;
      }
      done = preferredSent;
    }
    done.complete(null);
  }

  synchronized boolean knows(Hash hash) {
    return seen.containsKey(hash);
  }

  /** Records that the client has a transaction, or has just been sent it. */
  synchronized void onInClient(Hash hash) {
    remember(hash, nanoTime.getAsLong() + retryNanos);
    Bytes raw = forced.remove(hash);
    forcedBytes -= raw == null ? 0 : size(raw);
  }

  synchronized void forget(Hash hash) {
    seen.remove(hash);
  }

  /**
   * Returns whether a transaction was first seen too long ago to keep relaying it, and forgets it
   * if so. An unknown transaction counts as first seen now.
   */
  synchronized boolean expire(Hash hash) {
    Seen entry = seen.get(hash);
    long now = nanoTime.getAsLong();
    if (entry == null) {
      remember(hash, now);
    } else if (now - entry.firstNanos() >= lifetimeNanos) {
      seen.remove(hash);
      return true;
    }
    return false;
  }

  private void remember(Hash hash, long retryAtNanos) {
    Seen before = seen.get(hash);
    seen.put(
        hash, new Seen(before == null ? nanoTime.getAsLong() : before.firstNanos(), retryAtNanos));
    if (seen.size() > MAX_REMEMBERED) {
      seen.pollFirstEntry();
    }
  }
}
