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
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores transactions accepted from clients in a file until they are decided, so that a killed node
 * can resubmit them at its next start. The file is synced only before blocks are pruned: a record
 * survives the process once {@link #commit} has returned, but a power failure may lose it.
 *
 * <p>A transaction that has left the mempool counts as decided. The query database is asked only
 * about <em>unfinished</em> ones, which were accepted before consensus last stopped. The log also
 * stores a <em>checked height</em>, up to which no block contains a pending transaction, so that
 * one is resubmitted only if all later blocks are known.
 *
 * <p>Thread-safe. The lock is held during file access, so the synchronized methods wait for the
 * disk.
 */
public final class AcceptedLog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AcceptedLog.class);

  /** The size limit of the file, as a multiple of the mempool's size limit. */
  private static final int POOLS = 4;

  private final PoolLimits limits;
  private final Predicate<Hash> isDecided;
  private final AcceptedSummary summary;
  private volatile LongUnaryOperator searchable = LongUnaryOperator.identity();

  // Guarded by this.
  private final AcceptedRecords records;
  private final Map<Hash, Entry> pooled = new LinkedHashMap<>();
  private Predicate<Hash> isPooled = _ -> true;
  private Supplier<OptionalLong> poolHeight = OptionalLong::empty;

  /** The checked heights of the pooled transactions, of the unfinished ones, and in the file. */
  private long pooledChecked;

  private long unfinishedChecked;
  private long recordedChecked = -1;
  private int recalls;

  /**
   * The transactions accepted before consensus last stopped, which wait to be resubmitted. Changed
   * under the lock of this log, and read without it.
   */
  private final Map<Hash, Entry> unfinished = Collections.synchronizedMap(new LinkedHashMap<>());

  /**
   * The sequence number of the {@link AcceptedSegment} at which the next {@link #sweep} is due.
   * Sweeps get rarer as more segments stay in use, so that their cost per record is constant.
   */
  private long sweepAt;

  /**
   * Whether transactions from before a restart wait for space in the mempool. New ones are refused
   * meanwhile.
   */
  private boolean isResuming;

  private boolean closed;

  /**
   * The block height up to which all decided transactions are marked as decided in the file, so
   * that none is resubmitted.
   */
  private volatile long cleanTo;

  private AcceptedLog(
      Path file, AcceptedFile.Opener opener, PoolLimits limits, Predicate<Hash> isDecided)
      throws IOException {
    this.limits = limits;
    this.isDecided = isDecided;
    this.summary = new AcceptedSummary(file);
    this.records = new AcceptedRecords(file, opener, this::forget);
    summary.reportDamage();
    pooledChecked = summary.checkedHeight().orElse(0);
    unfinishedChecked = pooledChecked;
    records.entries().forEach(this::addUnfinished);
    records.flush();
  }

  /**
   * Opens the log file, and creates it if it is missing.
   *
   * @param limits the limits of the mempool whose transactions are logged
   * @param isDecided asks the query database; throws a {@link QueryException} if it cannot tell now
   * @throws SequencerException if the file cannot be used
   */
  static AcceptedLog open(Path file, PoolLimits limits, Predicate<Hash> isDecided) {
    return open(file, AcceptedFile.Opener.DISK, limits, isDecided);
  }

  /** Opens the log file through {@code opener}, with which tests simulate disk faults. */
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
   * Passes each intact transaction that is not marked as decided to {@code each}, and returns the
   * corruption found. A node may be writing the file, and then a write in progress can look like
   * damage.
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

  /** Returns a height up to which no block contains a pending transaction of a log, or 0. */
  public static long checkedHeight(Path file) {
    return new AcceptedSummary(file).checkedHeight().orElse(0);
  }

  /** Returns the file beside a log that has its checked height, if that height is damaged. */
  public static Optional<Path> damagedSummary(Path file) {
    return Optional.of(new AcceptedSummary(file))
        .filter(AcceptedSummary::hasDamagedHeight)
        .map(AcceptedSummary::file);
  }

  /** Returns how many times the file was found corrupted. */
  long damages() {
    return records.damages();
  }

  /** Returns the number of transaction records lost to file corruption. */
  long lostRecords() {
    return records.lostRecords();
  }

  /** Sets the test for whether the mempool still holds a transaction. */
  synchronized void follow(Predicate<Hash> pool) {
    isPooled = pool;
  }

  /** Sets the source of the mempool's checked height, which is empty while consensus is down. */
  synchronized void followHeight(Supplier<OptionalLong> checked) {
    poolHeight = checked;
  }

  /**
   * Tells the log which blocks the query database can search. Call it before consensus starts.
   *
   * @param height the checked height of a file that has none, as those of earlier releases
   * @param completeUpTo returns the height up to which the database has every transaction above a
   *     given height, or that height itself. Throws a {@link QueryException} if it cannot tell now
   */
  synchronized void searchIn(long height, LongUnaryOperator completeUpTo) {
    searchable = completeUpTo;
    if (summary.checkedHeight().isEmpty()) {
      pooledChecked = height;
      unfinishedChecked = height;
      recordChecked();
    }
  }

  /** Returns the height up to which no block contains a transaction that awaits resubmission. */
  synchronized long unfinishedChecked() {
    return unfinishedChecked;
  }

  private long checked() {
    return unfinished.isEmpty() ? pooledChecked : Math.min(pooledChecked, unfinishedChecked);
  }

  private void recordChecked() {
    long height = checked();
    if (height != recordedChecked && records.flush()) {
      summary.setCheckedHeight(height);
      recordedChecked = height;
    }
  }

  /**
   * Offers transactions to the mempool, in batches that fit the current file segment, and records
   * those that it holds. The caller may report one as accepted or duplicate only after {@link
   * #commit} succeeds. If the file is full, the mempool is not asked.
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

  /**
   * Returns the longest run of transactions from index {@code first} that fits the current file
   * segment, stopping before one that is too large or already waits for resubmission.
   */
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

  /** Writes buffered changes to the file. Returns whether it holds every pending transaction. */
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
   * Frees the emptiest file segment by moving its undecided records, if they fill at most a quarter
   * of it. Otherwise one slow transaction in each segment would fill the file.
   */
  private void emptySparsest() {
    sweep();
    records.parts().stream()
        .filter(each -> each.live > 0 && each.liveBytes <= AcceptedSegment.BYTES / POOLS)
        .min(Comparator.comparingInt(each -> each.liveBytes))
        .ifPresent(least -> least.liveEntries().toList().forEach(this::move));
  }

  /**
   * Copies a record to the file segment being filled, then drops the original. A crash in between
   * leaves two records, of which the next start drops one.
   */
  private void move(Entry entry) {
    records
        .tryRead(entry)
        .ifPresent(transaction -> {
          Entry copy = records.append(transaction);
          pooled.replace(entry.hash, copy);
          unfinished.replace(entry.hash, copy);
          records.drop(entry);
        });
  }

  /** Marks the transactions that have left the mempool as decided, which frees their space. */
  synchronized void sweep() {
    if (closed) {
      return;
    }
    // The height is read first, so that it holds for whatever is still pooled afterwards.
    pooledChecked = poolHeight.get().orElse(pooledChecked);
    removeUnless(isPooled).forEach(records::drop);
    records.flush();
    recordChecked();
    long inUse = records.parts().stream().filter(each -> each.live > 0).count();
    sweepAt = records.sequence() + 1 + inUse / 2;
  }

  /** Runs {@link #sweep}, and repairs the file if it is damaged. Call it every second. */
  synchronized void check() {
    sweep();
    if (!closed) {
      records.check();
    }
  }

  /**
   * Removes from {@code pooled}, and returns, the entries for which {@code stays} is false. Tests
   * each only once, because the result may change.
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

  /**
   * Queues the mempool's transactions for resubmission after consensus has stopped, except those
   * that {@code isHeld} reports as still held in memory.
   */
  synchronized void recall(Predicate<Hash> isHeld) {
    sweep();
    unfinishedChecked = checked();
    recalls++;
    removeUnless(isHeld).forEach(this::addUnfinished);
    isResuming = false;
    cleanTo = 0;
  }

  /** Returns the number of transactions from before a restart that wait to be resubmitted. */
  int unfinished() {
    return unfinished.size();
  }

  /** Returns whether a transaction from before a restart waits to be resubmitted. */
  boolean isUnfinished(Hash transaction) {
    return unfinished.containsKey(transaction);
  }

  /**
   * Resubmits the undecided transactions from before a restart, oldest first, until the mempool is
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

  /**
   * Stops refusing new transactions, for use while those from before a restart cannot be
   * resubmitted.
   */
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
    pooledChecked = Math.min(pooledChecked, unfinishedChecked);
    return true;
  }

  /**
   * Drops those transactions awaiting resubmission that the query database shows as decided, and
   * raises the checked height of the others. Returns false if the database cannot tell now. The
   * queries run without the lock.
   */
  private boolean dropDecided() {
    List<Hash> all;
    long from;
    int recallsBefore;
    synchronized (this) {
      all = new ArrayList<>(unfinished.keySet());
      from = unfinishedChecked;
      recallsBefore = recalls;
    }
    if (all.isEmpty()) {
      return true;
    }
    try {
      long before = searchable.applyAsLong(from);
      all.stream().filter(isDecided).forEach(this::dropUnfinished);
      // Asks again, because another node may have pruned a shared database meanwhile.
      onSearched(Math.min(before, searchable.applyAsLong(from)), recallsBefore);
      return true;
    } catch (QueryException e) {
      LOG.debug("cannot tell which accepted transactions are decided: {}", e.getMessage());
      return false;
    }
  }

  private synchronized void onSearched(long height, int recallsBefore) {
    if (commit() && recalls == recallsBefore) {
      unfinishedChecked = Math.max(unfinishedChecked, height);
      recordChecked();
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
   * Durably marks decided transactions as such before their blocks are pruned. Afterwards they
   * could not be looked up, and the next start would resubmit them.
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
    try {
      summary.sync();
    } catch (IOException e) {
      LOG.debug("cannot sync the accepted log", e);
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
