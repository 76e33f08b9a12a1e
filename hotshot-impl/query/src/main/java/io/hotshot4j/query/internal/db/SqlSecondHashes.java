package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.SecondHashes;
import io.hotshot4j.query.TransactionPlace;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds and reads the index of second hashes, on a thread of its own. */
public final class SqlSecondHashes implements SecondHashes {
  private static final Logger LOG = LoggerFactory.getLogger(SqlSecondHashes.class);

  /** The lowest height that is not indexed; absent until the first look-up. */
  private static final String NEXT = "second_hashes_next";

  private static final int BLOCKS_AT_ONCE = 256;
  private static final int BYTES_AT_ONCE = 1 << 20;
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A look-up waits so long for an index that is at most so many blocks behind. */
  private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final long WAIT_BLOCKS = 2_048;

  private final QueryDatabase database;
  private final Function<Transaction, Hash> definition;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("query-second-hashes"));
  private volatile boolean isWanted;

  /** The step that look-ups wait for; guarded by this. */
  private Future<?> requested = CompletableFuture.completedFuture(false);

  /** Used by the thread only. */
  private boolean isFailing;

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
        return new Unknown();
      }
      if (height - progress.next() > WAIT_BLOCKS || !awaitStep(deadline)) {
        return new Indexing(progress.next());
      }
    }
  }

  /** Returns false if the step failed, or the time is up. */
  private boolean awaitStep(long deadline) {
    try {
      long left = deadline - System.nanoTime();
      if (left > 0) {
        request().get(left, TimeUnit.NANOSECONDS);
      }
      return left > 0;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
      return false;
    }
  }

  private synchronized Future<?> request() {
    if (requested.isDone()) {
      requested = thread.submit(this::step);
    }
    return requested;
  }

  /** Works at most half of the time. */
  private void follow() {
    long start = System.nanoTime();
    boolean isBehind = false;
    try {
      isBehind = database.trouble().isEmpty() && step();
      isFailing = false;
    } catch (RuntimeException e) {
      boolean isKnown = e instanceof QueryException failure && failure.isTransient();
      if (!isFailing && !isKnown && !thread.isShutdown()) {
        LOG.warn("cannot index transactions by their second hash; trying again: {}", e.toString());
        isFailing = true;
      }
    }
    long pause = isBehind ? System.nanoTime() - start : IDLE_NANOS;
    thread.schedule(this::follow, pause, TimeUnit.NANOSECONDS);
  }

  private record Progress(Extent extent, boolean hasBegun, long next) {
    static Progress read(Connection connection) throws SQLException {
      Optional<Long> stored = SqlSecondHashes.next(connection);
      Extent extent = Extent.read(connection);
      return new Progress(extent, stored.isPresent(), Math.max(extent.oldest(), stored.orElse(0L)));
    }
  }

  /** Indexes the next blocks, and returns whether there are more. */
  private boolean step() {
    Progress before = database.housekeeping().read(Progress::read);
    long from = before.next();
    long top = before.extent().height();
    if (before.hasBegun() ? from > top : !isWanted) {
      return false;
    }
    List<Optional<List<Hash>>> blocks = new ArrayList<>();
    long bytes = 0;
    for (long at = from; at <= top && at < from + BLOCKS_AT_ONCE && bytes < BYTES_AT_ONCE; at++) {
      long height = at;
      Optional<Bytes> encoded = database.reader().payloadAt(height);
      bytes += encoded.map(Bytes::length).orElse(0);
      blocks.add(
          encoded.map(
              found -> PayloadStore.hashes(PayloadStore.decode(height, found), definition)));
    }
    database
        .housekeeping()
        .onWriter(
            () ->
                database.change(
                    "cannot index second hashes in the query database",
                    connection -> write(connection, from, blocks)));
    return from + blocks.size() <= top;
  }

  /** Stops where the database has changed since the blocks were read. */
  private long write(Connection connection, long from, List<Optional<List<Hash>>> blocks)
      throws SQLException {
    if (Progress.read(connection).next() != from) {
      return from;
    }
    long next = from;
    for (Optional<List<Hash>> hashes : blocks) {
      if (hashes.isPresent()) {
        database.payloads.bySecondHash.add(connection, next, hashes.get(), new ArrayList<>());
      } else if (!ChainWriter.isMissing(connection, next)) {
        break;
      }
      next++;
    }
    Schema.putSetting(connection, NEXT, Long.toString(next));
    return next;
  }

  static Optional<Long> next(Connection connection) throws SQLException {
    return Schema.number(connection, NEXT);
  }

  /** Has the blocks from a height on indexed again, because a payload has been added there. */
  static void rewind(Connection connection, long height) throws SQLException {
    if (next(connection).orElse(0L) > height) {
      Schema.putSetting(connection, NEXT, Long.toString(height));
    }
  }

  void close() {
    thread.shutdownNow();
  }
}
