package io.hotshot4j.query.internal.db;

import com.google.common.base.Splitter;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.SecondHashes;
import io.hotshot4j.query.TransactionPlace;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds and reads the index of transactions by a second, caller-defined hash. The index is built
 * on a thread of its own.
 */
public final class SqlSecondHashes implements SecondHashes {
  private static final Logger LOG = LoggerFactory.getLogger(SqlSecondHashes.class);

  /**
   * The key, in the settings table, of the lowest height that is not indexed yet. The setting is
   * absent until the first look-up.
   */
  private static final String NEXT = "second_hashes_next";

  /**
   * The key, in the settings table, of the ranges of heights that indexing skipped because their
   * payloads could not be read. The ranges are stored as pairs of bounds, all below the height in
   * {@link #NEXT}.
   */
  private static final String GAPS = "second_hashes_gaps";

  private static final int BLOCKS_AT_ONCE = 256;
  private static final int BYTES_AT_ONCE = 1 << 20;
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How long a look-up waits for an index that is at most {@link #WAIT_BLOCKS} blocks behind. */
  private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final long WAIT_BLOCKS = 2_048;

  private final QueryDatabase database;
  private final Function<Transaction, Hash> definition;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("query-second-hashes"));
  private volatile boolean isWanted;

  /**
   * The latest indexing task that a look-up requested, which concurrent look-ups all wait for.
   * Guarded by {@code this}.
   */
  private Future<?> requested = CompletableFuture.completedFuture(false);

  /**
   * Whether indexing keeps failing and has logged that, so that the warning is not repeated. Only
   * the indexing thread uses this field and the next.
   */
  private boolean isFailing;

  private long retryFrom;

  private SqlSecondHashes(QueryDatabase database, Function<Transaction, Hash> definition) {
    this.database = database;
    this.definition = definition;
  }

  static SqlSecondHashes start(QueryDatabase database, Function<Transaction, Hash> definition) {
    SqlSecondHashes hashes = new SqlSecondHashes(database, definition);
    hashes.thread.schedule(hashes::follow, IDLE_NANOS, TimeUnit.NANOSECONDS);
    return hashes;
  }

  @Override
  public Answer find(Hash hash) {
    return database.readGate().pass(() -> lookUp(hash));
  }

  private Answer lookUp(Hash hash) {
    isWanted = true;
    long height = database.reader().height();
    long deadline = System.nanoTime() + WAIT_NANOS;
    while (true) {
      Progress progress = database.housekeeping().read(Progress::read);
      Optional<TransactionPlace> place =
          database.payloads.bySecondHash.find(database.reader(), hash);
      // An earlier release prunes a shared database without removing second hashes.
      if (place.isPresent() && place.get().height() >= progress.extent().oldest()) {
        return new Found(place.get());
      }
      if (progress.next() > height) {
        return progress.gaps().isEmpty()
            ? new Unknown()
            : new Indexing(progress.gaps().span().lowerEndpoint());
      }
      if (height - progress.next() > WAIT_BLOCKS || !awaitStep(deadline)) {
        return new Indexing(progress.next());
      }
    }
  }

  /**
   * Asks the indexing thread to index the next blocks, and waits for it. Returns false if that
   * failed, or the deadline has passed.
   */
  private boolean awaitStep(long deadline) {
    try {
      long left = deadline - System.nanoTime();
      if (left > 0) {
        request().get(left, TimeUnit.NANOSECONDS);
      }
      return left > 0;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException | RejectedExecutionException _) {
      return false;
    }
  }

  private synchronized Future<?> request() {
    if (requested.isDone()) {
      requested = thread.submit(this::step);
    }
    return requested;
  }

  /**
   * Indexes the next blocks and schedules the next call, pausing so that the thread works at most
   * half of the time.
   */
  private void follow() {
    long start = System.nanoTime();
    boolean isBehind = false;
    try {
      isBehind = database.trouble().isEmpty() && (step() || retry());
      isFailing = false;
    } catch (RuntimeException e) {
      boolean isKnown =
          e instanceof QueryException failure && failure.isTransient()
              || database.trouble().isPresent();
      if (!isFailing && !isKnown && !thread.isShutdown()) {
        LOG.warn(
            "cannot index transactions by their second hash; trying again: {}. New"
                + " transactions cannot be found by that hash meanwhile; check the disk",
            FailureText.describe(e));
        isFailing = true;
      }
    }
    long pause = isBehind ? System.nanoTime() - start : IDLE_NANOS;
    thread.schedule(this::follow, pause, TimeUnit.NANOSECONDS);
  }

  private record Progress(Extent extent, boolean hasBegun, long next, RangeSet<Long> gaps) {
    static Progress read(Connection connection) throws SQLException {
      Optional<Long> stored = SqlSecondHashes.next(connection);
      RangeSet<Long> gaps = TreeRangeSet.create();
      List<String> bounds =
          Splitter.on(' ')
              .omitEmptyStrings()
              .splitToList(Schema.setting(connection, GAPS).orElse(""));
      for (int i = 0; i < bounds.size(); i += 2) {
        gaps.add(
            Range.closedOpen(Long.parseLong(bounds.get(i)), Long.parseLong(bounds.get(i + 1))));
      }
      Extent extent = Extent.read(connection);
      gaps.remove(Range.lessThan(extent.oldest()));
      return new Progress(
          extent, stored.isPresent(), Math.max(extent.oldest(), stored.orElse(0L)), gaps);
    }
  }

  /**
   * The result of reading one block for indexing: the caller-defined hashes of its transactions,
   * absent if its payload is missing or unreadable, and the error message if it is unreadable.
   */
  private record Read(long height, Optional<List<Hash>> hashes, Optional<String> failure) {}

  /** Indexes the next blocks, and returns whether there are more. */
  private boolean step() {
    Progress before = database.housekeeping().read(Progress::read);
    long from = before.next();
    long top = before.extent().height();
    if (before.hasBegun() ? from > top : !isWanted) {
      return false;
    }
    List<Read> blocks = read(from, top + 1);
    change(connection -> write(connection, from, blocks));
    return from + blocks.size() <= top;
  }

  /**
   * Tries again to index blocks that were skipped because their payloads were unreadable, taking
   * the skipped ranges in rotation. Returns whether any block was readable.
   */
  boolean retry() {
    RangeSet<Long> gaps = database.housekeeping().read(Progress::read).gaps();
    RangeSet<Long> later = gaps.subRangeSet(Range.atLeast(retryFrom));
    if (later.isEmpty()) {
      retryFrom = 0;
      return false;
    }
    Range<Long> gap = later.asRanges().iterator().next();
    List<Read> blocks = read(gap.lowerEndpoint(), gap.upperEndpoint());
    retryFrom = gap.lowerEndpoint() + blocks.size();
    List<Read> readable = blocks.stream().filter(block -> block.hashes().isPresent()).toList();
    if (!readable.isEmpty()) {
      change(connection -> add(connection, Progress.read(connection), readable));
    }
    return !readable.isEmpty();
  }

  private void change(SerialTransactions.Changes<?> changes) {
    database
        .housekeeping()
        .onWriter(
            () -> database.change("cannot index second hashes in the query database", changes));
  }

  private List<Read> read(long from, long until) {
    List<Read> blocks = new ArrayList<>();
    long bytes = 0;
    for (long at = from; at < until && at < from + BLOCKS_AT_ONCE && bytes < BYTES_AT_ONCE; at++) {
      long height = at;
      try {
        Optional<Bytes> encoded = database.reader().payloadAt(height);
        bytes += encoded.map(Bytes::length).orElse(0);
        Optional<Payload> payload = encoded.map(found -> PayloadStore.decode(height, found));
        blocks.add(
            new Read(
                height,
                payload.map(found -> PayloadStore.hashes(found, definition)),
                Optional.empty()));
      } catch (QueryException e) {
        // Throws if the whole database fails, and not just this payload.
        var _ = database.served().height();
        blocks.add(new Read(height, Optional.empty(), Optional.of(String.valueOf(e.getMessage()))));
      }
    }
    return blocks;
  }

  /**
   * Adds the hashes of {@code blocks} to the index, and returns the next height to index. It stops
   * where the database has changed since those blocks were read.
   */
  private long write(Connection connection, long from, List<Read> blocks) throws SQLException {
    Progress progress = Progress.read(connection);
    if (progress.next() != from) {
      return from;
    }
    int count = 0;
    for (Read block : blocks) {
      if (block.hashes().isEmpty()
          && block.failure().isEmpty()
          && !ChainWriter.isMissing(connection, block.height())) {
        break;
      }
      count++;
    }
    add(connection, progress, blocks.subList(0, count));
    Schema.putSetting(connection, NEXT, Long.toString(from + count));
    return from + count;
  }

  private RangeSet<Long> add(Connection connection, Progress progress, List<Read> blocks)
      throws SQLException {
    RangeSet<Long> gaps = TreeRangeSet.create(progress.gaps());
    for (Read block : blocks) {
      long height = block.height();
      if (block.hashes().isPresent() && progress.extent().contains(height)) {
        database.payloads.bySecondHash.add(
            connection, height, block.hashes().get(), new ArrayList<>());
        gaps.remove(Range.closedOpen(height, height + 1));
      } else if (block.failure().isPresent()) {
        if (!gaps.contains(height - 1) && !gaps.contains(height)) {
          LOG.warn(
              "the index of second hashes skips block {} until it can be read: {}. Queries"
                  + " for unknown second hashes fail meanwhile; verify the stored chain with {}",
              height,
              block.failure().get(),
              SettingName.CHECK);
        }
        gaps.add(Range.closedOpen(height, height + 1));
      }
    }
    if (!gaps.equals(progress.gaps())) {
      Schema.putSetting(
          connection,
          GAPS,
          gaps.asRanges().stream()
              .map(gap -> gap.lowerEndpoint() + " " + gap.upperEndpoint())
              .collect(Collectors.joining(" ")));
    }
    return gaps;
  }

  static Optional<Long> next(Connection connection) throws SQLException {
    return Schema.number(connection, NEXT);
  }

  /**
   * Makes indexing resume at this height if it has passed it. Called when a payload is added there.
   */
  static void rewind(Connection connection, long height) throws SQLException {
    if (next(connection).orElse(0L) > height) {
      Schema.putSetting(connection, NEXT, Long.toString(height));
    }
  }

  void close() {
    thread.shutdownNow();
  }
}
