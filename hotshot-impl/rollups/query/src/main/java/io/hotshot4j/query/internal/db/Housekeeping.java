package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.Pruner;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.Retention;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a {@link Retention} policy to a query database: prunes old blocks and returns their space
 * to the file system. Every step is short and runs on the database's writer thread, so new blocks
 * do not wait for long. Thread-safe.
 */
public final class Housekeeping implements Pruner {
  private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);
  private static final int PRUNED_AT_ONCE = 64;

  private final QueryDatabase database;
  private final Dialect dialect;
  private final Compaction compaction = new Compaction();
  private volatile Retention retention = Retention.ALL;
  private volatile Guard guard = (_, _) -> true;
  private volatile Guard copier = (_, _) -> true;
  private volatile boolean hasCopier;

  /**
   * The height below which blocks are pruned regardless of the retention policy, because payloads
   * were lost with a replaced consensus log. The latest block is always kept.
   */
  private volatile long lostUntil;

  /**
   * A cache of block timestamps by height, holding those that the last search for the oldest block
   * to keep has read. Guarded by {@code this}.
   */
  private Map<Long, Long> timestamps = Map.of();

  Housekeeping(QueryDatabase database, Dialect dialect) {
    this.dialect = dialect;
    this.database = database;
  }

  @Override
  public void retain(Retention kept) {
    retention = kept;
  }

  @Override
  public void guardWith(Guard asked) {
    guard = (until, latest) -> database.writer.unwatched(() -> asked.allows(until, latest));
  }

  @Override
  public void copyWith(Guard asked) {
    copier = (until, latest) -> database.writer.unwatched(() -> asked.allows(until, latest));
    hasCopier = true;
  }

  /**
   * Returns whether {@link #copyWith} has set a callback that copies data out of blocks before they
   * are pruned. The {@link Backfill} then also restores blocks that are too old to retain, since
   * that callback has yet to see them.
   */
  boolean hasCopier() {
    return hasCopier;
  }

  /**
   * Reports the oldest stored height to the callback of {@link #copyWith}, if one is set. Called
   * once the {@link Backfill} can restore no older blocks.
   */
  void onRestored() {
    if (hasCopier) {
      onWriter(() -> copier.allows(database.oldest(), database.height()));
    }
  }

  Guard guard() {
    return guard;
  }

  @Override
  public long cutoff() {
    return cutoff(database.oldest(), database.height());
  }

  @Override
  public ChainReader stored() {
    if (database.damage().isPresent()) {
      throw new QueryException(
          database.readGate().outage().orElse("the query database is damaged"));
    }
    return database.reader();
  }

  @Override
  public boolean needsNoneBelow(long cutoff) {
    return (cutoff > database.oldest() || !read(Backfill::isOpen))
        && onWriter(() -> copier.allows(cutoff, database.height()));
  }

  synchronized long cutoff(long oldest, long height) {
    Map<Long, Long> known = timestamps;
    Map<Long, Long> used = new HashMap<>();
    long from =
        Cutoff.of(
            retention, oldest, height, at -> used.computeIfAbsent(at, _ -> timestamp(known, at)));
    used.values().removeIf(millis -> millis == 0); // Do not cache missing blocks: they may arrive.
    timestamps = used;
    return from;
  }

  private long timestamp(Map<Long, Long> known, long height) {
    Long millis = known.get(height);
    return millis == null ? database.reader().timestampMillis(height) : millis;
  }

  @Override
  public void logStartsAt(long lowest) {
    PayloadStore.lastInLog(database.reader(), lowest)
        .ifPresent(last -> {
          LOG.info(
              "pruning the query database up to block {}: the consensus log starts at block {}",
              last,
              lowest);
          lostUntil = last + 1;
          database.run(this::pruneInSteps);
        });
  }

  /**
   * Prunes all blocks that are due, in small steps between other writes. Call it on the writer
   * thread.
   */
  void pruneInSteps() {
    if (pruneStep()) {
      database.run(this::pruneInSteps);
    }
  }

  @Override
  public boolean prune() {
    return onWriter(this::pruneStep);
  }

  /**
   * Prunes a few blocks, and returns whether more are due. Another sequencer may prune first, so
   * the {@link #guardWith} callback is asked early, when blocks are halfway through their retention
   * period.
   */
  private boolean pruneStep() {
    long oldest = database.oldest();
    if (retention.isAll() && lostUntil <= oldest) {
      return false;
    }
    database.repeats.wake();
    long height = database.height();
    long from = Math.max(Math.min(lostUntil, height), cutoff(oldest, height));
    if (!guard.allows(from + (height - from) / 2, height) || from <= oldest) {
      return false;
    }
    long until = Math.min(from, oldest + PRUNED_AT_ONCE);
    boolean isEarly = hasCopier && database.readGate().isRestoring();
    if ((isEarly || !copier.allows(until, height)) && oldest >= lostUntil) {
      return false;
    }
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

  @Override
  public boolean shrink(long usableBytes, boolean isUrgent) {
    return onWriter(() -> {
      Optional<Checkpoints> checkpoints = database.file.flatMap(DatabaseFile::checkpoints);
      try (Connection connection = database.pool.getConnection()) {
        return checkpoints.isPresent()
            && compaction.step(connection, checkpoints.get(), usableBytes, isUrgent);
      } catch (IOException | SQLException e) {
        throw new QueryException("cannot shrink the query database: " + e.getMessage(), e);
      }
    });
  }

  /**
   * Runs a query on the caller's thread, outside a database transaction, and returns its result.
   */
  <T> T read(SerialTransactions.Changes<T> query) {
    try (Connection connection = database.pool.getConnection()) {
      return query.make(connection);
    } catch (SQLException e) {
      throw dialect.failure("cannot read the query database", e);
    }
  }

  /** Runs a task on the database's writer thread, waits for it, and returns its result. */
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
