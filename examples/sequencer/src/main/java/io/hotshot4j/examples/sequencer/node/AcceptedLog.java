package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.examples.sequencer.node.AcceptedPart.Entry;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores accepted transactions until they are decided, so that a killed node can resubmit them at
 * its next start. The file is never synced: a record survives the process once {@link #commit} has
 * returned, but a power failure may lose it.
 *
 * <p>A transaction that has left the pool is decided. The query database is asked only about the
 * <em>unfinished</em> ones, which were accepted for the pool of an earlier engine.
 *
 * <p>Thread-safe. The lock is held during file access, so the synchronized methods wait for the
 * disk.
 */
public final class AcceptedLog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AcceptedLog.class);

  /** The size limit of the file, as a multiple of the pool's size limit. */
  private static final int POOLS = 4;

  private final PoolLimits limits;
  private final Predicate<Hash> isDecided;

  // Guarded by this.
  private final AcceptedRecords records;
  private final Map<Hash, Entry> pooled = new LinkedHashMap<>();
  private Predicate<Hash> isPooled = hash -> true;

  /** The unfinished transactions. Changed under the lock of this log, and read without it. */
  private final Map<Hash, Entry> unfinished = Collections.synchronizedMap(new LinkedHashMap<>());

  /**
   * The segment number at which the next sweep is due. Sweeps get rarer as more segments stay in
   * use, so that their cost per record is constant.
   */
  private long sweepAt;

  /** Whether unfinished transactions wait for space in the pool. New ones are refused meanwhile. */
  private boolean isResuming;

  private boolean closed;

  /** The height up to which all decided transactions are marked, so that none is resubmitted. */
  private volatile long cleanTo;

  private AcceptedLog(
      Path file, AcceptedFile.Opener opener, PoolLimits limits, Predicate<Hash> isDecided)
      throws IOException {
    this.limits = limits;
    this.isDecided = isDecided;
    this.records = new AcceptedRecords(file, opener, this::forget);
    records.entries().forEach(this::addUnfinished);
    records.flush();
  }

  /**
   * Opens the file, and creates it if it is missing.
   *
   * @param limits of the pool whose transactions these are
   * @param isDecided asks the query database; throws a {@link QueryException} if it cannot tell now
   * @throws SequencerException if the file cannot be used
   */
  static AcceptedLog open(Path file, PoolLimits limits, Predicate<Hash> isDecided) {
    return open(file, AcceptedFile.Opener.DISK, limits, isDecided);
  }

  /** Opens the file on a disk that a test controls. */
  static AcceptedLog open(
      Path file, AcceptedFile.Opener opener, PoolLimits limits, Predicate<Hash> isDecided) {
    try {
      return new AcceptedLog(file, opener, limits, isDecided);
    } catch (IOException e) {
      throw new SequencerException(
          ("cannot use %s: %s. Check the disk and the permissions; if you move the file away,"
                  + " clients must resubmit the transactions that are not decided")
              .formatted(file, FailureText.describe(e)),
          e);
    }
  }

  /**
   * Reads the intact transactions that are not marked as decided. A node may be writing the file,
   * and then a write in progress can look like damage.
   */
  public static AcceptedDamage read(Path file, PoolLimits limits, Consumer<Transaction> each)
      throws IOException {
    return AcceptedLogLoader.read(
        file,
        transaction -> {
          if (transaction.bytes().length() <= limits.transactionBytes()) {
            each.accept(transaction);
          }
        });
  }

  /** Returns how often damage was found. */
  long damages() {
    return records.damages();
  }

  /** Returns the number of records that damage has cost. */
  long lostRecords() {
    return records.lostRecords();
  }

  /** Sets the test for whether the pool still holds a transaction. */
  synchronized void follow(Predicate<Hash> pool) {
    isPooled = pool;
  }

  /**
   * Offers transactions to the pool, in groups that fit the current segment, and records those that
   * the pool holds. The caller may report one as accepted or duplicate only after {@link #commit}
   * succeeds. If the file is full, the pool is not asked.
   */
  synchronized List<SubmitResult> accept(
      List<Transaction> all, Function<List<Transaction>, List<SubmitResult>> pool) {
    if (closed) {
      throw new IllegalStateException("the accepted log is closed");
    }
    List<SubmitResult> results = new ArrayList<>(all.size());
    while (results.size() < all.size()) {
      Transaction next = all.get(results.size());
      Entry known = unfinishedEntry(next);
      if (isTooLarge(next)) {
        results.add(SubmitResult.TOO_LARGE);
      } else if (known != null) {
        records.confirm(known, next);
        results.add(SubmitResult.DUPLICATE);
      } else if (isResuming || records.isBroken() || !makeRoomFor(next)) {
        results.add(SubmitResult.POOL_FULL);
      } else {
        List<Transaction> offered = offerable(all, results.size());
        List<SubmitResult> answers = pool.apply(offered);
        for (int i = 0; i < offered.size(); i++) {
          addIfPooled(offered.get(i), answers.get(i));
        }
        results.addAll(answers);
      }
    }
    return results;
  }

  private boolean isTooLarge(Transaction transaction) {
    return transaction.bytes().length() > limits.transactionBytes();
  }

  private @Nullable Entry unfinishedEntry(Transaction transaction) {
    return unfinished.isEmpty() ? null : unfinished.get(transaction.hash());
  }

  /** Returns the transactions from {@code first} on that can be offered to the pool together. */
  private List<Transaction> offerable(List<Transaction> all, int first) {
    int end = first + 1;
    for (int ahead = 0; end < all.size(); end++) {
      ahead += AcceptedSegment.TRANSACTION + all.get(end - 1).bytes().length();
      Transaction next = all.get(end);
      if (isTooLarge(next) || !records.hasRoomFor(next, ahead) || unfinishedEntry(next) != null) {
        break;
      }
    }
    return all.subList(first, end);
  }

  private void addIfPooled(Transaction transaction, SubmitResult result) {
    if (result == SubmitResult.ACCEPTED
        || (result == SubmitResult.DUPLICATE && isPooled.test(transaction.hash()))) {
      Entry known = pooled.get(transaction.hash());
      if (known == null) {
        pooled.put(transaction.hash(), records.append(transaction));
      } else {
        records.confirm(known, transaction);
      }
    }
  }

  /** Writes what was accepted. Returns whether the file has all transactions that are pending. */
  synchronized boolean commit() {
    return !closed && records.flush();
  }

  private boolean makeRoomFor(Transaction transaction) {
    if (records.hasRoomFor(transaction, 0)) {
      return true;
    }
    if (records.sequence() >= sweepAt) {
      sweep();
    }
    if (!records.beginSegment(!isAtLimit())) {
      return false;
    }
    if (isAtLimit() && records.parts().stream().filter(each -> each.live == 0).count() == 1) {
      emptySparsest();
    }
    return true;
  }

  private boolean isAtLimit() {
    return records.size() >= POOLS * limits.bytes();
  }

  /**
   * Frees the emptiest segment by moving its pending records, if they fill at most a quarter.
   * Otherwise one slow transaction in each segment would fill the file.
   */
  private void emptySparsest() {
    sweep();
    records.parts().stream()
        .filter(each -> each.live > 0 && each.liveBytes <= AcceptedSegment.BYTES / POOLS)
        .min(Comparator.comparingInt(each -> each.liveBytes))
        .ifPresent(least -> least.liveEntries().toList().forEach(this::move));
  }

  /**
   * Copies a record to the current segment, then drops the original. A kill in between leaves two
   * records, of which the next start drops one.
   */
  private void move(Entry entry) {
    records
        .tryRead(entry)
        .ifPresent(
            transaction -> {
              Entry copy = records.append(transaction);
              pooled.replace(entry.hash, copy);
              unfinished.replace(entry.hash, copy);
              records.drop(entry);
            });
  }

  /** Marks the transactions that have left the pool as decided, which frees their space. */
  synchronized void sweep() {
    if (closed) {
      return;
    }
    removeUnless(isPooled).forEach(records::drop);
    records.flush();
    long inUse = records.parts().stream().filter(each -> each.live > 0).count();
    sweepAt = records.sequence() + 1 + inUse / 2;
  }

  /** Sweeps, and repairs the file if it is damaged. Call it every second. */
  synchronized void check() {
    sweep();
    if (!closed) {
      records.check();
    }
  }

  /**
   * Removes and returns the pooled entries that fail the test. Tests each only once, because the
   * result may change.
   */
  private List<Entry> removeUnless(Predicate<Hash> stays) {
    List<Entry> removed = new ArrayList<>();
    pooled.values().removeIf(entry -> !stays.test(entry.hash) && removed.add(entry));
    return removed;
  }

  private void addUnfinished(Entry entry) {
    if (unfinished.putIfAbsent(entry.hash, entry) != null) {
      records.drop(entry);
    } else if (!records.isBroken()) {
      entry.transaction = null;
    }
  }

  private void forget(Entry lost) {
    unfinished.remove(lost.hash, lost);
    isResuming &= !unfinished.isEmpty();
  }

  /** Marks a stopped engine's transactions as unfinished, except those that another pool holds. */
  synchronized void recall(Predicate<Hash> isHeld) {
    sweep();
    removeUnless(isHeld).forEach(this::addUnfinished);
    isResuming = false;
    cleanTo = 0;
  }

  /** Returns the number of transactions that wait to be resubmitted. */
  int unfinished() {
    return unfinished.size();
  }

  /** Whether a transaction waits to be resubmitted. */
  boolean isUnfinished(Hash transaction) {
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
      // Each step takes the lock anew, so that other threads are not blocked throughout.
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
    Optional<Transaction> transaction = records.tryRead(entry);
    if (transaction.isEmpty()) {
      return records.flush() && !unfinished.containsKey(entry.hash);
    }
    SubmitResult result = pool.apply(transaction.get());
    if (result == SubmitResult.POOL_FULL) {
      isResuming = true;
      return false;
    }
    if (result == SubmitResult.TOO_LARGE) {
      LOG.warn(
          "transaction {}, accepted before the last shutdown, is now too large and was"
              + " dropped, because the size limit was lowered while the node was down",
          entry.hash);
    }
    entry.transaction = transaction.get();
    unfinished.remove(entry.hash);
    pooled.put(entry.hash, entry);
    return true;
  }

  /**
   * Drops the unfinished transactions that the query database knows as decided, and returns false
   * if it cannot tell now. The queries run without the lock.
   */
  private boolean dropDecided() {
    List<Hash> all;
    synchronized (this) {
      all = new ArrayList<>(unfinished.keySet());
    }
    try {
      all.stream().filter(isDecided).forEach(this::dropUnfinished);
      commit();
      return true;
    } catch (QueryException e) {
      LOG.debug("cannot tell which accepted transactions are decided: {}", e.getMessage());
      return false;
    }
  }

  private synchronized void dropUnfinished(Hash hash) {
    Entry entry = closed ? null : unfinished.remove(hash);
    if (entry != null) {
      records.drop(entry);
      isResuming &= !unfinished.isEmpty();
    }
  }

  /**
   * Marks decided transactions before their blocks are pruned. Afterwards they could not be looked
   * up, and the next start would resubmit them.
   *
   * @param until blocks below this height are to be pruned
   * @param latest the highest block that the database has
   * @return whether the blocks may be pruned
   */
  boolean letGo(long until, long latest) {
    if (until <= cleanTo + 1) {
      return true;
    }
    sweep();
    if (!dropDecided() || !commit()) {
      return false;
    }
    cleanTo = latest;
    return true;
  }

  @Override
  public synchronized void close() {
    sweep();
    closed = true;
    records.close();
  }
}
