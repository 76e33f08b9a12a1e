package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.ArchiveWriter;
import io.hotshot4j.query.DecidedLog;
import io.hotshot4j.query.DecidedLog.Entry;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.thread.FutureFailures;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies decided blocks from the node's consensus log to the query database in the background, so
 * that consensus does not depend on the database. The engine only reports how far the chain has
 * come, and never waits or fails. A thread copies the blocks after the database's latest one,
 * whatever height the database has at that moment. Memory use does not depend on how far it is
 * behind.
 *
 * <p>For an SQLite database on disk, it is idle while a {@link LocalWriter} writes, and takes over
 * to replace damaged files or to catch up. Thread-safe.
 */
public final class LogCopier implements ArchiveWriter {
  /**
   * The most blocks in one database transaction. That transaction must end long before the server
   * counts as unavailable.
   */
  static final int BLOCKS_AT_ONCE = 32;

  private static final long BYTES_AT_ONCE = 256 << 10;
  private static final long PAUSE_MILLIS = 1_000;
  private static final long SAVE_EVERY = TimeUnit.SECONDS.toNanos(10);

  /**
   * How long to wait, in nanoseconds, before skipping blocks that both a shared database and this
   * node's consensus log lack. Other sequencers get this time to notice a failover and fill the
   * gap.
   */
  static final long GAP_TIMEOUT = TimeUnit.SECONDS.toNanos(60);

  /**
   * How long to wait, in nanoseconds, before skipping blocks that the consensus log lacks if the
   * database is empty. It is shorter than {@link #GAP_TIMEOUT}, because skipping then loses no
   * block.
   */
  private static final long EMPTY_TIMEOUT = TimeUnit.SECONDS.toNanos(3);

  /**
   * The shortest time in nanoseconds between replacements of damaged database files. It limits the
   * work and the warnings if a disk damages each new file.
   */
  private static final long RENEW_EVERY = TimeUnit.SECONDS.toNanos(5);

  /** A block and the tree over the blocks below it. */
  private record Point(Block block, BlockTree below) {}

  private final QueryDatabase database;
  private final DecidedLog log;
  private final boolean retrieves;
  private final LongSupplier nanoClock;
  private final RetryPolicy retries;
  private final LatePayloads payloads;
  private final Semaphore news = new Semaphore(0);
  private volatile boolean isClosed;

  /**
   * Whether a {@link LocalWriter} stores the blocks, so that this copier copies nothing and only
   * keeps its block tree up to date.
   */
  private volatile boolean standsBy;

  /**
   * The height at which this copier last started or resumed. The consensus engine reports the
   * decided blocks above it.
   */
  private volatile long start;

  // Guarded by this.
  private final Lag lag = new Lag();

  /** The tree over the blocks below the last decided one, so its size is that block's height. */
  private BlockTree tree = BlockTree.EMPTY;

  private @Nullable Entry latest;
  private @Nullable Point snapshot;

  // Used by the copying thread only.
  private long checked;
  private long gapAfter = -1;
  private long gapSince;
  private BlockTree toSave = BlockTree.EMPTY;
  private long nextSave;
  private long nextRenewal;

  LogCopier(QueryDatabase database, DecidedLog log, boolean retrieves, LongSupplier nanoClock) {
    this.database = database;
    this.log = log;
    this.retrieves = retrieves;
    this.nanoClock = nanoClock;
    this.retries = new RetryPolicy(PAUSE_MILLIS, nanoClock);
    this.nextSave = nanoClock.getAsLong();
    this.nextRenewal = nextSave;
    this.payloads = new LatePayloads(database, log, nextSave);
  }

  /**
   * Creates a copier and starts its thread, which copies the blocks that the consensus engine
   * reports as decided.
   *
   * @param retrieves whether the node fetches the payloads that it lacks
   */
  public static LogCopier start(QueryDatabase database, DecidedLog log, boolean retrieves) {
    return new LogCopier(database, log, retrieves, System::nanoTime).started();
  }

  LogCopier started() {
    DaemonThreads.start("query-backlog", this::run);
    return this;
  }

  /**
   * Stops copying and leaves the writing to a {@link LocalWriter}. The chain continues from the
   * block tree {@code below}, whose size is the current height.
   */
  synchronized void standBy(BlockTree below) {
    tree = below;
    start = below.size();
    standsBy = true;
  }

  boolean standsBy() {
    return standsBy;
  }

  /** Resumes copying from the consensus log in the background, until the database has caught up. */
  synchronized void takeOver() {
    standsBy = false;
    noted();
  }

  /** Returns why the last attempt to copy to the database failed, if it did. */
  Optional<String> failure() {
    return retries.trouble();
  }

  @Override
  public Optional<String> trouble() {
    return database.trouble().or(retries::trouble).or(this::behind);
  }

  private synchronized Optional<String> behind() {
    long stored = database.height();
    return lag.observe(stored, height(), nanoClock.getAsLong())
        ? Optional.of(
            "the query database is being filled from the log: it has block %s of %s"
                .formatted(stored, height()))
        : Optional.empty();
  }

  // ---------------------------------------------------------------- called by the engine

  @Override
  public long neededFrom() {
    return Math.min(database.neededFrom(), payloads.lowestWaiting());
  }

  @Override
  public void follow(EpochHistory epochs) {
    database.follow(epochs);
  }

  @Override
  public synchronized long height() {
    return tree.size();
  }

  /**
   * Returns the height from which the application resumes: that of a restored snapshot, or else
   * that of the highest stored {@link BlockTree} whose root a header in the consensus log confirms.
   */
  @Override
  public long resumeFrom(long lastDecided) {
    BlockTree resumed =
        snapshot()
            .map(Point::below)
            .filter(below -> below.size() <= lastDecided)
            .or(() -> highestKnown(lastDecided))
            .orElse(BlockTree.EMPTY);
    synchronized (this) {
      tree = resumed;
    }
    start = resumed.size();
    return resumed.size();
  }

  private Optional<BlockTree> highestKnown(long lastDecided) {
    Optional<BlockTree> stored =
        database.ifAvailable(() -> database.treeBelow(database.resumeFrom(lastDecided)));
    return Stream.concat(stored.stream(), log.saved().stream())
        .filter(known -> known.size() <= lastDecided && isTrue(known))
        .max(Comparator.comparingLong(BlockTree::size));
  }

  /**
   * Returns whether the block at the tree's height in the consensus log has this tree's root in its
   * header. An empty block that the engine proposed because the leader's build was late does not.
   */
  private boolean isTrue(BlockTree below) {
    try {
      return log.at(below.size())
          .filter(entry -> entry.block().header().stateCommitment().equals(below.root()))
          .isPresent();
    } catch (QueryException | UncheckedIOException _) {
      return false;
    }
  }

  @Override
  public synchronized void expect(long lastDecided) {
    lag.require(lastDecided);
    database.readGate().expect(lastDecided);
  }

  /**
   * Returns the current block tree. The height must be the one that {@link #resumeFrom} has
   * returned.
   */
  @Override
  public synchronized BlockTree treeBelow(long height) {
    if (height != tree.size()) {
      throw new IllegalArgumentException("the chain is at " + tree.size() + ", not " + height);
    }
    return tree;
  }

  /**
   * Returns the heights of missing payloads, or none while the database is unavailable. That is
   * safe because the node then resumes from the block tree that {@link DecidedLog#saved} returns,
   * and no payload is missing below that tree's height.
   */
  @Override
  public List<Long> missingPayloads(int limit) {
    return database.ifAvailable(() -> database.reader().missingPayloads(limit)).orElse(List.of());
  }

  @Override
  public synchronized CompletionStage<Void> begin(Block at, BlockTree below) {
    snapshot = new Point(at, below);
    start = below.size();
    tree = below;
    latest = null;
    return noted();
  }

  @Override
  public CompletionStage<Void> add(DecidedBlock block) {
    return decided(new Entry(block.block(), block.proof(), Optional.of(block.payload())));
  }

  @Override
  public CompletionStage<Void> addHeader(Block block, CommitProof proof) {
    return decided(new Entry(block, proof, Optional.empty()));
  }

  @Override
  public CompletionStage<Void> addPayload(long height, Payload payload) {
    payloads.offer(height, payload);
    return noted();
  }

  private synchronized CompletionStage<Void> decided(Entry entry) {
    if (entry.block().height().value() == tree.size() + 1) {
      tree = tree.append(entry.block().leaf().parent());
      latest = entry;
    }
    return noted();
  }

  private CompletionStage<Void> noted() {
    observe();
    if (!standsBy && news.availablePermits() == 0) {
      news.release();
    }
    return CompletableFuture.completedStage(null);
  }

  private synchronized void observe() {
    lag.observe(database.height(), height(), nanoClock.getAsLong());
  }

  private synchronized Optional<Point> snapshot() {
    return Optional.ofNullable(snapshot);
  }

  private synchronized Optional<Point> tip() {
    return Optional.ofNullable(latest).map(entry -> new Point(entry.block(), tree));
  }

  /**
   * Reads the latest block from the consensus log, for a node that has decided nothing since its
   * start.
   */
  private synchronized Optional<Point> tipInLog() {
    return log.at(tree.size()).map(entry -> new Point(entry.block(), tree));
  }

  private synchronized Optional<Entry> inMemory(long height) {
    return Optional.ofNullable(latest).filter(_ -> height == tree.size());
  }

  // ---------------------------------------------------------------- the copying thread

  private void run() {
    try {
      while (!isClosed) {
        if (step()) {
          continue;
        }
        if (retries.trouble().isPresent()) {
          Thread.sleep(PAUSE_MILLIS);
        } else if (news.tryAcquire(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
          news.drainPermits();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Does one unit of background work, such as copying a few blocks to the database or replacing its
   * damaged files. Returns false if there was nothing to do, or it failed.
   */
  boolean step() {
    observe();
    long stored = database.height();
    long last = height();
    if (last == 0 && database.damage().isEmpty() || !database.isAvailable()) {
      gapAfter = -1;
      return false;
    }
    boolean wasDamaged = database.damage().isPresent();
    try {
      return retries.once(() -> work(stored, last));
    } catch (RuntimeException e) {
      if (database.height() < stored && database.damage().isEmpty()) {
        return true; // The database has lost blocks; continue from its new height.
      }
      if (!wasDamaged && database.damage().isPresent()) {
        return true; // The next step replaces the files.
      }
      Throwable cause = FutureFailures.cause(e);
      retries.note(
          cause instanceof QueryException
              ? String.valueOf(cause.getMessage())
              : "cannot fill the query database from the log: " + FailureText.describe(cause));
      return false;
    }
  }

  private boolean work(long stored, long last) {
    if (database.damage().isPresent()) {
      return renew(last);
    }
    if (standsBy) {
      save(Math.min(stored, last));
      return false;
    }
    boolean hasCopied = (stored < last || checked != last) && copy(stored, last);
    long top = Math.min(database.height(), last);
    boolean hasFilled = payloads.step(top, nanoClock.getAsLong());
    save(top);
    if (database.isInDirectory()
        && top == last
        && database.reader().firstMissing(0, last + 1).isEmpty()) {
      standByAt(last);
    }
    return hasCopied || hasFilled;
  }

  private boolean renew(long last) {
    long now = nanoClock.getAsLong();
    if (now - nextRenewal < 0 || !log.hasItsFiles()) {
      return false;
    }
    takeOver();
    database.renew(last);
    nextRenewal = now + RENEW_EVERY;
    checked = 0;
    return true;
  }

  private synchronized void standByAt(long stored) {
    standsBy = tree.size() == stored;
  }

  /**
   * Copies the next blocks from the consensus log to the database. Those that other sequencers have
   * written first are compared instead, and still reported to this node's listeners.
   */
  private boolean copy(long stored, long last) {
    long first = Math.min(Math.min(stored, Math.max(checked, start)) + 1, last);
    List<Entry> blocks = read(first, last);
    if (!blocks.isEmpty()) {
      database.write(blocks).toCompletableFuture().join();
    } else if (first > stored) {
      return skipGap(stored);
    }
    checked = first + Math.max(0, blocks.size() - 1);
    return true;
  }

  private List<Entry> read(long first, long last) {
    List<Entry> blocks = new ArrayList<>();
    long bytes = 0;
    for (long at = first;
        at <= last && blocks.size() < BLOCKS_AT_ONCE && bytes < BYTES_AT_ONCE;
        at++) {
      long height = at;
      Optional<Entry> next = inMemory(height).or(() -> fromLog(height));
      if (next.isEmpty()) {
        break;
      }
      blocks.add(next.get());
      bytes += next.get().block().header().payloadLength();
    }
    return blocks;
  }

  private Optional<Entry> fromLog(long height) {
    try {
      return log.at(height);
    } catch (QueryException | UncheckedIOException e) {
      if (isClosed) {
        throw e;
      }
      // Discards the saved tree, in case no member has the block. The next start then reads the
      // block, and can replace it with a snapshot.
      log.save(BlockTree.EMPTY);
      throw new QueryException(
          "cannot fill the query database: block %s of the consensus log cannot be read (%s); waiting for another member to supply it"
              .formatted(height, e.getMessage()),
          e);
    }
  }

  /**
   * Restarts the database at a later block, which discards its older blocks. This is needed if the
   * consensus log lacks the next block, because the log began at a snapshot or the database has
   * lost blocks. Returns false while it waits for another sequencer to fill the gap.
   */
  private boolean skipGap(long stored) {
    long now = nanoClock.getAsLong();
    if (gapAfter != stored) {
      gapAfter = stored;
      gapSince = now;
    }
    if (!database.isInDirectory() && now - gapSince < (stored == 0 ? EMPTY_TIMEOUT : GAP_TIMEOUT)) {
      return false;
    }
    Point start =
        snapshot()
            .filter(point -> point.below().size() > stored)
            .or(this::tip)
            .or(this::tipInLog)
            .orElseThrow(() ->
                new QueryException(
                    "cannot fill the query database: block %s is not in the log"
                        .formatted(stored + 1)));
    database
        .begin(start.block(), start.below(), found -> found == stored)
        .toCompletableFuture()
        .join();
    gapAfter = -1;
    return true;
  }

  /**
   * Periodically saves a block tree with {@link DecidedLog#save}, so that a node can start without
   * the database and without reading its whole consensus log. The engine then fetches only the
   * payloads above that tree's height, so the tree is not saved while one below is missing.
   */
  private void save(long top) {
    long now = nanoClock.getAsLong();
    if (now - nextSave < 0 || top < toSave.size()) {
      return;
    }
    nextSave = now + SAVE_EVERY;
    if (retrieves && database.reader().firstMissing(0, toSave.size() + 1).isPresent()) {
      return;
    }
    if (isTrue(toSave)) {
      log.save(toSave);
    }
    toSave = tip().map(Point::below).orElse(toSave);
  }

  /** Stops copying. The next start continues from the database's height. */
  @Override
  public void close() {
    isClosed = true;
    retries.close();
    news.release();
  }
}
