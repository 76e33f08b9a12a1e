package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.node.Disk;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.DecidedLog;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.store.QueryStore;
import io.hotshot4j.runtime.NodeBuilder;
import io.hotshot4j.support.internal.chain.RetentionAgeSearch;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prunes the blocks that {@code --retain} no longer covers from the query database and the
 * consensus log (the engine's block storage) of a running node, on its own thread. It backfills the
 * database with the blocks below a snapshot, lets the log prune what the database no longer needs,
 * and shrinks the database file.
 */
final class Retainer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Retainer.class);
  private static final Duration FAR_AHEAD = Duration.ofHours(1);

  private final SequencerSettings settings;
  private final Optional<Path> directory;
  private final Optional<Path> treeFile;
  private final QueryStore database;
  private final Optional<LogPayloads> payloads;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("sequencer-retain"));

  private volatile long floor;

  // Used only by that thread.
  private boolean isFailing;
  private boolean isAhead;
  private long anchor;
  private long unreadable;

  /**
   * The height at which the {@link BlockTreeFile} was last saved. {@code releasable} is the highest
   * value that the next pruning pass may give to {@link #floor}.
   */
  private long treeHeight;

  private long releasable;

  Retainer(
      SequencerSettings settings,
      Optional<NodeHome> state,
      QueryStore database,
      Optional<LogPayloads> payloads,
      boolean isExecuted) {
    this.payloads = payloads;
    this.settings = settings;
    this.directory = state.map(NodeHome::path);
    this.treeFile = directory.map(path -> BlockTreeFile.in(path, isExecuted));
    this.database = database;
  }

  /**
   * Returns whether a node that executes blocks must support snapshots, as other sequencers always
   * do: if it prunes, or already has a snapshot, as after an import from a pruned node. Its blocks
   * may then not start at height 1.
   */
  static boolean needsSnapshots(SequencerSettings settings, Optional<NodeHome> state) {
    return !settings.retention().isAll()
        || state.filter(found -> Files.exists(found.consensus().resolve("snapshot"))).isPresent();
  }

  /**
   * Configures which past blocks a member fetches after losing its disk: those that the retention
   * covers.
   */
  static NodeBuilder describe(Retention retention, NodeBuilder engine) {
    return engine.retainedHistory(
        (block, latest) ->
            fetches(
                retention,
                latest.height().value() - block.height().value(),
                Duration.ofMillis(
                    latest.header().timestampMillis() - block.header().timestampMillis())),
        retention.blocks(),
        retention.age());
  }

  static boolean fetches(Retention retention, long blocksAbove, Duration timeAbove) {
    return retention.isByAge()
        ? RetentionAgeSearch.mayCover(retention.age(), blocksAbove, timeAbove)
        : blocksAbove <= retention.blocks();
  }

  /** Returns the height below which consensus may prune its blocks. Any thread may call it. */
  long floor() {
    return floor;
  }

  /** Starts backfilling and pruning once a second, for a node that is running. */
  Retainer begin(HotShotNode node, DecidedLog log) {
    Membership latest = node.epochs().latest();
    if (!settings.retention().isAll() && !latest.supportsSettlement()) {
      LOG.warn(
          "--retain prunes only the query database for now: with a DA committee, the consensus log"
              + " is kept until the network has switched to protocol version 3");
    }
    if (settings.retention().isByAge()) {
      Duration age = settings.retention().age();
      LOG.info(
          "keeping the blocks of the last {} hours and {} minutes",
          age.toHours(),
          age.toMinutesPart());
    }
    LongUnaryOperator backfill =
        database.backfill(
            height -> read(height, () -> node.decided(new BlockHeight(height))),
            height -> read(height, () -> log.at(height)),
            () -> treeFile.flatMap(BlockTreeFile::read));
    thread.scheduleWithFixedDelay(() -> run(node, log, backfill), 0, 1, TimeUnit.SECONDS);
    return this;
  }

  /**
   * Reads a stored block, or returns empty if it is damaged. Backfilling the query database then
   * ends as it does at a pruned block; otherwise consensus could never prune its blocks.
   */
  private <T> Optional<T> read(long height, Supplier<Optional<T>> reading) {
    try {
      return reading.get();
    } catch (UncheckedIOException | QueryException e) {
      if (thread.isShutdown()) {
        throw e; // The read was interrupted; the next start continues from here.
      }
      if (height != unreadable) {
        unreadable = height;
        LOG.info("cannot read block {} from the consensus log: {}", height, e.getMessage());
      }
      return Optional.empty();
    }
  }

  private void run(HotShotNode node, DecidedLog log, LongUnaryOperator backfill) {
    if (node.isFetchingHistory()) {
      return; // The start of the log is not known yet.
    }
    try {
      payloads.ifPresent(this::followStart);
      long needed = backfill.applyAsLong(node.status().appliedHeight().value());
      if (!settings.retention().isAll()) {
        database.chain().headerAt(database.height()).ifPresent(this::checkTime);
        keepTree(needed);
        release(needed, log);
        shrink();
      }
      isFailing = false;
    } catch (IOException | RuntimeException e) {
      // The database reports by itself that it is unreachable or being rebuilt.
      boolean isKnown =
          e instanceof QueryException failure && failure.isTransient()
              || database.trouble().isPresent();
      if (!isFailing && !isKnown && !thread.isShutdown()) {
        LOG.warn(
            "cannot apply the retention; trying again: {}. Old blocks may not be pruned"
                + " meanwhile; check the disk and the query database",
            FailureText.describe(e));
        isFailing = true;
      }
    }
  }

  /**
   * Tells the query database the lowest block in the consensus storage, if that has changed.
   * Storage that was replaced, or reset to a snapshot, lacks the payloads of older blocks.
   */
  private void followStart(LogPayloads log) {
    long now = log.anchor();
    if (now != anchor) {
      database.pruner().logStartsAt(log.lowest(database.chain().oldest(), now));
      anchor = now;
    }
  }

  /**
   * Advances the height below which consensus may prune its blocks. The engine may still be
   * fetching older blocks, so a block is released only if it was stored before the last backfill of
   * the query database, which has then found it unneeded.
   */
  private void release(long needed, DecidedLog log) {
    floor = Math.min(needed, releasable);
    if (treeHeight != releasable) {
      long below = treeHeight - 1;
      boolean isInLog =
          below > 0 && (below == unreadable || read(below, () -> log.at(below)).isPresent());
      releasable = isInLog ? treeHeight : floor;
    }
  }

  private void keepTree(long needed) throws IOException {
    // Right after a snapshot the database has no block at that height yet.
    if (needed != treeHeight && needed <= database.height()) {
      try {
        if (treeFile.isPresent()) {
          keepTree(treeFile.get(), database, needed);
        }
        treeHeight = needed;
      } catch (QueryException e) {
        // If that height was pruned meanwhile, the next run has a later one.
        if (database.chain().headerAt(needed).isPresent()) {
          throw e;
        }
      }
    }
  }

  /**
   * Saves the Merkle tree of the blocks below a height to a file. Call it before those blocks are
   * pruned from the consensus storage.
   */
  static void keepTree(Path file, QueryStore database, long height) throws IOException {
    ChainReader chain = database.pruner().stored();
    long from = Math.max(height, chain.provableFrom());
    if (height > 1 && from <= database.height()) {
      BlockTreeFile.write(file, chain.treeBelow(from));
    }
  }

  private void shrink() throws IOException {
    if (directory.isPresent() && settings.queryServer().isEmpty()) {
      long usable = Disk.of(directory.get()).usableBytes();
      while (database.pruner().shrink(usable, false)) {
        // New blocks are written between the steps.
      }
    }
  }

  /**
   * Warns if the latest block is dated far in the future. Timestamps never decrease, so after a
   * jump they stand still, and pruning by age stops.
   */
  private void checkTime(Block decided) {
    Instant stamp = Instant.ofEpochMilli(decided.header().timestampMillis());
    boolean was = isAhead;
    isAhead = settings.retention().isByAge() && stamp.isAfter(Instant.now().plus(FAR_AHEAD));
    if (isAhead && !was) {
      LOG.warn(
          "the latest block is dated {}, far ahead of this node's clock; if the clock is"
              + " right, blocks do not age until then: set --retain to a number of blocks."
              + " Otherwise correct the clock",
          stamp);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
