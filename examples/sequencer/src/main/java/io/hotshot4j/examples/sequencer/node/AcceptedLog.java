package io.hotshot4j.examples.sequencer.node;

import com.google.common.collect.Iterables;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.QueryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores accepted transactions until they are decided, so that a killed node can resubmit them at
 * its next start. The file is mapped into memory and never synced: a record survives the process as
 * soon as it is copied, but a power failure may lose it.
 *
 * <p>A transaction that has left the pool is decided. The query database is asked only about the
 * <em>unfinished</em> ones, which were accepted for the pool of an earlier engine. Thread-safe.
 */
public final class AcceptedLog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AcceptedLog.class);

  /** The file takes at most this many times the bytes of a pool. */
  private static final int POOLS = 4;

  private record Entry(Hash hash, AcceptedSegment segment, int offset) {}

  private final Path file;
  private final PoolLimits limits;
  private final Predicate<Hash> isDecided;

  // Guarded by this.
  private final List<AcceptedSegment> segments = new ArrayList<>();
  private final List<Entry> pooled = new ArrayList<>();
  private final Map<Hash, Entry> unfinished = new LinkedHashMap<>();
  private Predicate<Hash> isPooled = hash -> true;
  private @Nullable AcceptedSegment current;
  private long sequence;

  /** Sweeps get rarer as more segments stay in use, so that their cost per record is constant. */
  private long sweepAt;

  /** Whether the pool had no room for the unfinished transactions, which therefore come first. */
  private boolean isResuming;

  private boolean warned;
  private boolean closed;

  /** No transaction that was decided up to this height would be resubmitted. */
  private volatile long cleanTo;

  private AcceptedLog(Path file, PoolLimits limits, Predicate<Hash> isDecided) throws IOException {
    this.file = file;
    this.limits = limits;
    this.isDecided = isDecided;
    AcceptedFile.compact(file);
    for (long count = Files.size(file) / AcceptedSegment.BYTES; segments.size() < count; ) {
      segments.add(AcceptedFile.map(file, segments.size()));
    }
    for (AcceptedSegment segment :
        segments.stream().sorted(Comparator.comparingLong(AcceptedSegment::sequence)).toList()) {
      sequence = segment.sequence();
      segment.read(
          (transaction, offset) -> {
            segment.live++;
            addUnfinished(new Entry(transaction.hash(), segment, offset));
          });
    }
  }

  /**
   * Opens the file, and creates it if it is missing.
   *
   * @param limits of the pool whose transactions these are
   * @param isDecided asks the query database; throws a {@link QueryException} if it cannot tell now
   * @throws SequencerException if the file cannot be used
   */
  static AcceptedLog open(Path file, PoolLimits limits, Predicate<Hash> isDecided) {
    try {
      return new AcceptedLog(file, limits, isDecided);
    } catch (IOException e) {
      throw new SequencerException("cannot use " + file + ": " + e, e);
    }
  }

  /** Reads the transactions that are not marked as decided. A node may be writing the file. */
  public static void read(Path file, PoolLimits limits, Consumer<Transaction> each)
      throws IOException {
    AcceptedFile.read(
        file,
        transaction -> {
          if (transaction.bytes().length() <= limits.transactionBytes()) {
            each.accept(transaction);
          }
        });
  }

  /** Sets the test for whether the pool still holds a transaction. */
  synchronized void follow(Predicate<Hash> pool) {
    isPooled = pool;
  }

  /**
   * Offers a transaction to the pool, and stores it if the pool accepts it. Both happen under one
   * lock, so nobody is told of a duplicate that is not stored yet. If the file has no room, the
   * pool is not asked.
   */
  synchronized SubmitResult accept(
      Transaction transaction, Function<Transaction, SubmitResult> pool) {
    if (closed) {
      throw new IllegalStateException("the accepted log is closed");
    }
    if (transaction.bytes().length() > limits.transactionBytes()) {
      return SubmitResult.TOO_LARGE;
    }
    if (!unfinished.isEmpty() && unfinished.containsKey(transaction.hash())) {
      return SubmitResult.DUPLICATE;
    }
    AcceptedSegment segment = isResuming ? null : segmentFor(transaction);
    if (segment == null) {
      return SubmitResult.POOL_FULL;
    }
    SubmitResult result = pool.apply(transaction);
    if (result == SubmitResult.ACCEPTED) {
      pooled.add(append(transaction, segment));
    }
    return result;
  }

  private @Nullable AcceptedSegment segmentFor(Transaction transaction) {
    if (current != null && current.hasRoomFor(transaction)) {
      return current;
    }
    if (sequence >= sweepAt) {
      sweep();
    }
    AcceptedSegment next =
        segments.stream().filter(each -> each.live == 0).findFirst().orElse(null);
    next = next == null ? grow() : next;
    if (next != null) {
      next.begin(++sequence);
      current = next;
      warned = false;
      if (isAtLimit() && segments.stream().filter(each -> each.live == 0).count() == 1) {
        emptySparsestInto(next);
      }
    }
    return next;
  }

  private boolean isAtLimit() {
    return (long) segments.size() * AcceptedSegment.BYTES >= POOLS * limits.bytes();
  }

  /** Otherwise one slow transaction in each segment would fill the file. */
  private void emptySparsestInto(AcceptedSegment target) {
    sweep();
    Map<AcceptedSegment, Integer> bytes = new HashMap<>();
    for (Entry entry : Iterables.concat(pooled, unfinished.values())) {
      bytes.merge(entry.segment(), entry.segment().bytesAt(entry.offset()), Integer::sum);
    }
    bytes.entrySet().stream()
        .min(Map.Entry.comparingByValue())
        .filter(least -> least.getValue() <= AcceptedSegment.BYTES / POOLS)
        .ifPresent(
            least -> {
              unfinished.replaceAll((hash, entry) -> moved(entry, least.getKey(), target));
              pooled.replaceAll(entry -> moved(entry, least.getKey(), target));
            });
  }

  /** A kill between the two steps leaves two records, of which the next start drops one. */
  private static Entry moved(Entry entry, AcceptedSegment from, AcceptedSegment to) {
    if (!entry.segment().equals(from)) {
      return entry;
    }
    Entry copy = append(from.transactionAt(entry.offset()), to);
    drop(entry);
    return copy;
  }

  private static Entry append(Transaction transaction, AcceptedSegment segment) {
    segment.live++;
    return new Entry(transaction.hash(), segment, segment.append(transaction));
  }

  private @Nullable AcceptedSegment grow() {
    if (isAtLimit()) {
      return null;
    }
    try {
      AcceptedSegment added = AcceptedFile.grow(file, segments.size());
      segments.add(added);
      return added;
    } catch (IOException e) {
      if (!warned) {
        LOG.warn("refusing transactions, because {} cannot grow: {}", file, e + "");
      }
      warned = true;
      return null;
    }
  }

  /** Marks the transactions that have left the pool as decided, which frees their space. */
  synchronized void sweep() {
    if (closed) {
      return;
    }
    removeUnless(isPooled).forEach(AcceptedLog::drop);
    sweepAt = sequence + 1 + segments.stream().filter(each -> each.live > 0).count() / 2;
  }

  /** Asks once about each pooled transaction, because the answer may change. */
  private List<Entry> removeUnless(Predicate<Hash> stays) {
    List<Entry> removed = new ArrayList<>();
    pooled.removeIf(entry -> !stays.test(entry.hash()) && removed.add(entry));
    return removed;
  }

  private static void drop(Entry entry) {
    entry.segment().markDecided(entry.offset());
    entry.segment().live--;
  }

  private void addUnfinished(Entry entry) {
    if (unfinished.putIfAbsent(entry.hash(), entry) != null) {
      drop(entry);
    }
  }

  /** The engine has stopped: its transactions are unfinished, except those that another holds. */
  synchronized void recall(Predicate<Hash> isHeld) {
    sweep();
    removeUnless(isHeld).forEach(this::addUnfinished);
    isResuming = false;
    cleanTo = 0;
  }

  /** Returns the number of transactions that wait to be resubmitted. */
  synchronized int unfinished() {
    return unfinished.size();
  }

  /** Whether a transaction waits to be resubmitted. */
  synchronized boolean isUnfinished(Hash transaction) {
    return unfinished.containsKey(transaction);
  }

  /**
   * Resubmits the unfinished transactions that are not decided, oldest first, until the pool is
   * full. Call it when the query database has caught up, and again while any are left.
   */
  void resume(Function<Transaction, SubmitResult> pool) {
    if (!dropDecided()) {
      postpone();
      return;
    }
    synchronized (this) {
      if (!isResuming && !unfinished.isEmpty()) {
        LOG.info(
            "resubmitting {} transactions accepted before the last shutdown", unfinished.size());
      }
    }
    while (resumeOldest(pool)) {
      // The lock is free between two of them.
    }
  }

  /** Lets new transactions in while the unfinished ones cannot be resubmitted. */
  synchronized void postpone() {
    isResuming = false;
  }

  private synchronized boolean resumeOldest(Function<Transaction, SubmitResult> pool) {
    isResuming = false;
    if (closed || unfinished.isEmpty()) {
      return false;
    }
    Entry entry = unfinished.values().iterator().next();
    SubmitResult result = pool.apply(entry.segment().transactionAt(entry.offset()));
    if (result == SubmitResult.POOL_FULL) {
      isResuming = true;
      return false;
    }
    if (result == SubmitResult.TOO_LARGE) {
      LOG.warn(
          "transaction {}, accepted before the last shutdown, is now too large and was dropped",
          entry.hash());
    }
    unfinished.remove(entry.hash());
    pooled.add(entry);
    return true;
  }

  /** Asks the query database, without the lock. Returns false if it cannot tell now. */
  private boolean dropDecided() {
    List<Hash> all;
    synchronized (this) {
      all = new ArrayList<>(unfinished.keySet());
    }
    try {
      all.stream().filter(isDecided).forEach(this::dropUnfinished);
      return true;
    } catch (QueryException e) {
      LOG.debug("cannot tell which accepted transactions are decided: {}", e.getMessage());
      return false;
    }
  }

  private synchronized void dropUnfinished(Hash hash) {
    Entry entry = closed ? null : unfinished.remove(hash);
    if (entry != null) {
      drop(entry);
      isResuming &= !unfinished.isEmpty();
    }
  }

  /**
   * Marks what is decided before the blocks that contain it are pruned. Nobody could tell later,
   * and the next start would resubmit it.
   *
   * @param until blocks below this height are to be pruned
   * @param latest the highest block that the database has
   * @return whether they may be pruned
   */
  boolean letGo(long until, long latest) {
    if (until <= cleanTo + 1) {
      return true;
    }
    sweep();
    if (!dropDecided() || isClosed()) {
      return false;
    }
    cleanTo = latest;
    return true;
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  /** Stops writing. Java 17 cannot unmap a file, so the garbage collector does. */
  @Override
  public synchronized void close() {
    sweep();
    closed = true;
  }
}
