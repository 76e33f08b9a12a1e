package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.PayloadLog;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.internal.db.QueryDatabase.Forgetting;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the retention to a query database: prunes old blocks and returns their space to the file
 * system. Every step is short and runs on the database's writer, so new blocks do not wait for
 * long. Thread-safe.
 */
public final class Housekeeping {
  private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);
  private static final int PRUNED_AT_ONCE = 64;

  private final QueryDatabase database;
  private final Dialect dialect;
  private final Compaction compaction = new Compaction();
  private volatile Retention retention = Retention.ALL;
  private volatile Forgetting forgetting = (until, latest) -> true;

  /** The blocks below this height are pruned whatever the retention is, except the latest one. */
  private volatile long lostUntil;

  /** The timestamps that the last search for the cutoff used, by height; guarded by this. */
  private Map<Long, Long> timestamps = Map.of();

  Housekeeping(QueryDatabase database, Dialect dialect) {
    this.dialect = dialect;
    this.database = database;
  }

  void retain(Retention kept) {
    retention = kept;
  }

  void beforeForgetting(Forgetting asked) {
    forgetting = asked;
  }

  Forgetting forgetting() {
    return forgetting;
  }

  /** Returns the lowest height that the retention covers, of the blocks in the database. */
  public long cutoff() {
    return cutoff(database.oldest(), database.height());
  }

  /** Returns whether the database has no use for the log's blocks below its {@link #cutoff}. */
  public boolean needsNoneBelow(long cutoff) {
    return cutoff > database.oldest() || !read(Backfill::isOpen);
  }

  synchronized long cutoff(long oldest, long height) {
    Map<Long, Long> known = timestamps;
    Map<Long, Long> used = new HashMap<>();
    long from =
        Cutoff.of(
            retention, oldest, height, at -> used.computeIfAbsent(at, key -> timestamp(known, at)));
    used.values().removeIf(millis -> millis == 0); // Missing now, but perhaps not later.
    timestamps = used;
    return from;
  }

  private long timestamp(Map<Long, Long> known, long height) {
    Long millis = known.get(height);
    return millis == null ? database.reader().timestampMillis(height) : millis;
  }

  /**
   * Prunes the blocks that have lost their payloads for good, because the {@link PayloadLog} was
   * replaced by one that starts at this height.
   */
  public void logStartsAt(long lowest) {
    PayloadStore.lastInLog(database.reader(), lowest)
        .ifPresent(
            last -> {
              LOG.info(
                  "pruning the query database up to block {}: the consensus log starts at block {}",
                  last,
                  lowest);
              lostUntil = last + 1;
              database.run(this::pruneInSteps);
            });
  }

  /** Prunes all that is due, in steps between other writes. On the writer. */
  void pruneInSteps() {
    if (pruneStep()) {
      database.run(this::pruneInSteps);
    }
  }

  /** Prunes a few blocks and returns whether more are due. */
  public boolean prune() {
    return onWriter(this::pruneStep);
  }

  /**
   * Another sequencer may prune first, so {@link Forgetting} is asked when blocks have half of
   * their time left.
   */
  private boolean pruneStep() {
    long oldest = database.oldest();
    if (retention.isAll() && lostUntil <= oldest) {
      return false;
    }
    long height = database.height();
    long from = Math.max(Math.min(lostUntil, height), cutoff(oldest, height));
    if (!forgetting.allows(from + (height - from) / 2, height) || from <= oldest) {
      return false;
    }
    long until = Math.min(from, oldest + PRUNED_AT_ONCE);
    database.change(
        "cannot prune the query database",
        connection -> {
          long first = Extent.read(connection).oldest();
          if (first >= until) {
            return first;
          }
          database.payloads.forget(connection, first, until);
          return Pruning.forget(connection, first, until);
        });
    return until < from;
  }

  /**
   * Returns some free pages of an embedded database to the file system.
   *
   * @param usableBytes the free space on its disk
   * @param isUrgent whether the node is stopped for lack of space, so that every page counts and a
   *     long pause does no harm
   * @return whether there are more
   */
  public boolean shrink(long usableBytes, boolean isUrgent) {
    return onWriter(
        () -> {
          try (Connection connection = database.pool.getConnection()) {
            return compaction.step(connection, usableBytes, isUrgent);
          } catch (SQLException e) {
            throw new QueryException("cannot shrink the query database: " + e.getMessage(), e);
          }
        });
  }

  /** Reads outside a transaction, on the caller's thread. */
  <T> T read(AtOnce.Changes<T> query) {
    try (Connection connection = database.pool.getConnection()) {
      return query.make(connection);
    } catch (SQLException e) {
      throw dialect.failure("cannot read the query database", e);
    }
  }

  /** Runs a step on the writer and waits for it. */
  <T> T onWriter(Supplier<T> step) {
    AtomicReference<T> result = new AtomicReference<>();
    try {
      database.run(() -> result.set(step.get())).get();
      return Objects.requireNonNull(result.get());
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new QueryException("cannot write to the query database", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new QueryException("interrupted while writing to the query database", e);
    }
  }
}
