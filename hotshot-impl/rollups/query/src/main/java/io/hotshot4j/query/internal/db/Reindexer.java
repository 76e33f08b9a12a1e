package io.hotshot4j.query.internal.db;

import com.google.common.util.concurrent.Uninterruptibles;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespaceTable;
import io.hotshot4j.query.NamespaceReader;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the blocks that an earlier release wrote to an index that did not exist then. It works in
 * the background, from the latest block down, and continues at the next start if it has not
 * finished.
 */
final class Reindexer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Reindexer.class);

  // Settings with the height from which all blocks are in an index.
  private static final String NAMESPACES_FROM = "namespaces_from";
  private static final String REPEATS_FROM = "repeats_from";

  /**
   * The query for the blocks in a range of heights, each with the number of its transactions that
   * no earlier block has.
   */
  private static final String FIRSTS =
      "SELECT blocks.header, blocks.leaf, totals.transactions FROM blocks JOIN totals"
          + " ON totals.level = 0 AND totals.position = blocks.height"
          + " WHERE blocks.height >= ? AND blocks.height < ?";

  /**
   * The pause after indexing one range of blocks, as a multiple of its duration, so the thread
   * works a fifth of the time.
   */
  private static final int PAUSE_FACTOR = 4;

  private static final long MIN_PAUSE = TimeUnit.MILLISECONDS.toNanos(1);

  private final QueryDatabase database;
  private final String setting;
  private final int atOnce;
  private final Work work;
  private final CountDownLatch closing = new CountDownLatch(1);

  /**
   * Whether the background indexing thread has been started. It stays set after a failure, which
   * prevents a restart until {@link #load}.
   */
  private final AtomicBoolean isRunning = new AtomicBoolean();

  private volatile boolean hasFailed;
  private volatile long from;

  /** Indexes a range of blocks, some of which may have been pruned. */
  private interface Work {
    void index(QueryDatabase database, long from, long until);
  }

  private Reindexer(QueryDatabase database, String setting, int atOnce, Work work) {
    this.database = database;
    this.setting = setting;
    this.atOnce = atOnce;
    this.work = work;
  }

  /** Creates the reindexer for the index by namespace. */
  static Reindexer ofNamespaces(QueryDatabase database) {
    return new Reindexer(database, NAMESPACES_FROM, 64, Reindexer::namespaces);
  }

  /**
   * Creates the reindexer that adds the later positions of transactions that were decided more than
   * once to the index by hash.
   */
  static Reindexer ofRepeats(QueryDatabase database) {
    return new Reindexer(database, REPEATS_FROM, 1_024, Reindexer::repeats);
  }

  /**
   * Marks all reindexing as complete. Called for a new database, which has no blocks of an earlier
   * release.
   */
  static void nothingToDo(Connection connection) throws SQLException {
    Schema.putSetting(connection, NAMESPACES_FROM, "1");
    Schema.putSetting(connection, REPEATS_FROM, "1");
  }

  /**
   * Loads the height down to which blocks have been indexed. If none is stored, indexing starts at
   * the latest block. Called on the writer thread.
   */
  void load() {
    from =
        database.change(
            "cannot read the query database",
            connection -> {
              Optional<Long> stored = Schema.number(connection, setting);
              return stored.isPresent()
                  ? stored.get()
                  : keep(connection, Extent.read(connection).height() + 1);
            });
    if (hasFailed) {
      hasFailed = false;
      isRunning.set(false);
    }
  }

  private long keep(Connection connection, long height) throws SQLException {
    Schema.putSetting(connection, setting, Long.toString(height));
    return height;
  }

  /**
   * Starts the background thread if blocks remain to be indexed, and returns whether any remain.
   */
  boolean wake() {
    boolean isDue = !isDone();
    if (isDue && isRunning.compareAndSet(false, true)) {
      DaemonThreads.start("query-indexer", this::run);
    }
    return isDue;
  }

  boolean isDone() {
    return from <= database.oldest();
  }

  private void run() {
    try {
      long pause = 0;
      while (!isDone()
          && !Uninterruptibles.awaitUninterruptibly(closing, pause, TimeUnit.NANOSECONDS)) {
        long begin = System.nanoTime();
        step();
        pause = Math.max(MIN_PAUSE, PAUSE_FACTOR * (System.nanoTime() - begin));
      }
      isRunning.set(false);
    } catch (RuntimeException e) {
      hasFailed = true;
      if (closing.getCount() > 0) {
        LOG.warn(
            "cannot index the blocks of an earlier release until the next restart: {}."
                + " Check the query database, then restart the node",
            FailureText.describe(e));
      }
    }
  }

  private void step() {
    long until = from;
    long first = Math.max(database.oldest(), until - atOnce);
    try {
      work.index(database, first, until);
    } catch (QueryException e) {
      if (database.oldest() > first) {
        return; // They were pruned meanwhile.
      }
      throw e;
    }
    // Keep the minimum: a database that was rebuilt meanwhile has nothing left to index.
    write(database, connection -> keep(connection, Math.min(from, first)));
    from = Math.min(from, first);
  }

  private static void namespaces(QueryDatabase database, long from, long until) {
    for (long next = from; next < until; ) {
      List<NamespaceReader.Indexed> part = database.reader().namespaces().read(next, until);
      write(
          database,
          connection -> {
            for (NamespaceReader.Indexed block : part) {
              if (block.table().isPresent()) {
                NamespaceIndex.insert(connection, block.height(), block.table().get());
              }
            }
            return part;
          });
      next = part.isEmpty() ? until : part.getLast().height() + 1;
    }
  }

  private static void repeats(QueryDatabase database, long from, long until) {
    Sql.Row<Long> ifRepeating =
        row -> {
          Block block = ChainWriter.decode(row);
          return row.getLong(3) < block.header().transactionCount() ? block.height().value() : 0;
        };
    for (long height : database.reader().all(FIRSTS, ifRepeating, from, until)) {
      if (height > 0) {
        List<Hash> hashes =
            PayloadStore.hashes(database.reader().namespaces().payload(height), Transaction::hash);
        write(
            database,
            connection -> {
              if (Extent.read(connection).contains(height)) {
                database.payloads.byHash.add(connection, height, hashes, new ArrayList<>());
                SqlSecondHashes.rewind(connection, height);
              }
              return height;
            });
      }
    }
  }

  /**
   * Stores the {@link NamespaceTable} of each block for which a reader found none and computed it
   * from the payload. A failure is only logged, since the next reader computes them again.
   */
  static void keepTables(QueryDatabase database, Map<Long, NamespaceTable> tables) {
    try {
      write(
          database,
          connection -> {
            for (Map.Entry<Long, NamespaceTable> each : tables.entrySet()) {
              ChainWriter.insertNamespaces(connection, each.getKey(), each.getValue());
            }
            return tables;
          });
    } catch (QueryException | RejectedExecutionException e) {
      LOG.debug("cannot store the namespace tables of {} blocks: {}", tables.size(), e.toString());
    }
  }

  private static void write(QueryDatabase database, SerialTransactions.Changes<?> changes) {
    database.housekeeping().onWriter(() -> database.change("cannot index old blocks", changes));
  }

  @Override
  public void close() {
    closing.countDown();
  }
}
