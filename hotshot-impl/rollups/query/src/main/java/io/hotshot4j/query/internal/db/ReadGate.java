package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.QueryException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides whether a database may answer queries. While it is damaged or being rebuilt, all reads
 * fail. While it may lack something that the node retains, an empty answer proves nothing.
 * Thread-safe.
 */
public final class ReadGate implements SqlChainReader.Gate {
  private static final long UNKNOWN = Long.MAX_VALUE;

  private final QueryDatabase database;

  /**
   * The height that the database must reach, while it is being rebuilt, before it answers clients
   * again.
   */
  private volatile long goal;

  private volatile LongSupplier logged = () -> 0;
  private volatile boolean backfills;

  /**
   * Counts the events, such as a restart of the chain at a snapshot, after which the {@link
   * Backfill} may have to restore blocks below the oldest stored one.
   */
  private final AtomicLong openings = new AtomicLong(1);

  private volatile long restored;

  ReadGate(QueryDatabase database) {
    this.database = database;
  }

  /**
   * Sets the source of the consensus log's height, used until the engine starts and reports that
   * height. A database below it counts as incomplete. {@code withBackfill} is whether a {@link
   * Backfill} will run.
   */
  public void expect(LongSupplier height, boolean withBackfill) {
    logged = height;
    backfills |= withBackfill;
  }

  /**
   * Records the height of the consensus log, as the engine reports it when it starts. A rebuild in
   * progress then ends at that height.
   */
  void expect(long lastDecided) {
    logged = () -> lastDecided;
    if (isRebuilding()) {
      goal = lastDecided;
    }
  }

  /** Makes client reads fail until the database has reached this height. */
  void rebuildTo(long height) {
    goal = height;
  }

  /**
   * Makes client reads fail until the database has reached the height of the consensus log, which
   * the engine reports when it starts.
   */
  void rebuild() {
    rebuildTo(UNKNOWN);
  }

  boolean isRebuilding() {
    return database.height() < goal;
  }

  /**
   * Records that a {@link Backfill} exists, so that blocks below the oldest stored one count as
   * being restored until it has checked the database.
   */
  void backfills() {
    backfills = true;
  }

  /**
   * Records that the {@link Backfill} must check again for blocks to restore below the oldest
   * stored one.
   */
  void reopen() {
    openings.incrementAndGet();
  }

  /**
   * Returns a counter that {@link #reopen} increments whenever there may be older blocks to
   * restore. A {@link Backfill} reads it before it checks the database, and passes it to {@link
   * #restored} afterwards.
   */
  long openings() {
    return openings.get();
  }

  void restored(long seen) {
    restored = seen;
  }

  /**
   * Returns whether a {@link Backfill} has yet to add blocks below the oldest stored one, or their
   * part of the block tree.
   */
  boolean isRestoring() {
    return backfills
        && restored != openings.get()
        && database.housekeeping().read(Backfill::isOpen);
  }

  /**
   * Returns why the database refuses clients' reads, if it does: it is damaged or being rebuilt.
   */
  Optional<String> outage() {
    Optional<String> damage = database.damage();
    long until = goal;
    long height = database.height();
    if (damage.isPresent()) {
      return Optional.of("the query database has to be rebuilt from the chain: " + damage.get());
    }
    return height >= until
        ? Optional.empty()
        : Optional.of(
            "the query database is being rebuilt from the chain"
                + (until == UNKNOWN ? "" : ": it has block %s of %s".formatted(height, until)));
  }

  /**
   * Runs a read, and throws if the database is damaged or being rebuilt. It checks afterwards too,
   * since the files may have been replaced during the read.
   */
  @Override
  public <T> T pass(Supplier<T> read) {
    requireService();
    try {
      return read.get();
    } finally {
      requireService();
    }
  }

  private void requireService() {
    Optional<String> why = outage();
    if (why.isPresent()) {
      throw new QueryException(why.get(), new SQLException(why.get()), true);
    }
  }

  @Override
  public Optional<String> incompleteness() {
    return pass(this::lack);
  }

  private Optional<String> lack() {
    long height = logged.getAsLong();
    if (database.height() < height && database.reader().height() < height) {
      return Optional.of(
          "the query database has block %s of %s".formatted(database.height(), height));
    }
    if (database.oldest() == 1) {
      return Optional.empty();
    }
    if (isRestoring()) {
      return Optional.of(
          "the blocks below %s are being restored to the query database"
              .formatted(database.oldest()));
    }
    return database.repeats.wake()
        ? Optional.of("the blocks of an earlier release are being indexed")
        : Optional.empty();
  }
}
