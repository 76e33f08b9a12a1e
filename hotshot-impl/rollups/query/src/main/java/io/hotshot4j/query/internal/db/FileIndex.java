package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.TransactionPlace;
import io.hotshot4j.query.internal.index.DamagedIndexException;
import io.hotshot4j.query.internal.index.HashIndex;
import io.hotshot4j.query.internal.index.Manifest;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A transaction index that keeps its entries in the files of a {@link HashIndex}, beside an SQLite
 * database. The database stores the index's {@link Manifest} and its journal of recent entries.
 */
final class FileIndex implements TransactionIndex, HashIndex.Owner {
  private static final Logger LOG = LoggerFactory.getLogger(FileIndex.class);
  private static final String WRITING = "cannot write the query database's index";
  private static final String READING = "cannot read the query database's index";
  private static final int ROWS_AT_ONCE = 16_384;
  private static final String MANIFEST = "_index";
  private static final String SEALS = "_seals";

  /**
   * The names of the two transaction indexes: by a transaction's own hash, and by a second hash
   * that the caller defines.
   */
  static final List<String> NAMES = List.of("transactions", "second");

  /**
   * The tuning of a {@link HashIndex}: the number of entries in memory at which they are written to
   * a file, and the executor that writes, merges and deletes its files.
   */
  record Tuning(int tableEntries, Executor background) {
    /**
     * Returns the default tuning. Each in-memory table of recent index entries then takes 4 MiB, or
     * 8 MiB if the last block added to it was large.
     */
    static Tuning defaults() {
      return new Tuning(120_000, task -> DaemonThreads.start("query-index", task));
    }
  }

  private final Path directory;
  private final String name;
  private final Tuning tuning;
  private final String journal;
  private final String append;
  private final SerialTransactions database;
  private volatile HashIndex index;
  private HashIndex.@Nullable Batch batch;

  /** Opens the index of this name, or creates it. */
  FileIndex(Path directory, String name, SerialTransactions database, Tuning tuning) {
    this.directory = directory;
    this.name = name;
    this.tuning = tuning;
    this.journal = name + "_journal";
    this.append = "INSERT INTO " + journal + " (id, entries) VALUES (?, ?)";
    this.database = database;
    this.index = database.make(READING, this::open);
  }

  /** Returns the stored manifest of an index, if it has one. */
  static Optional<Manifest> manifest(Connection connection, String name)
      throws SQLException, DamagedIndexException {
    Optional<String> stored = Schema.setting(connection, name + MANIFEST);
    String seals = Schema.setting(connection, name + SEALS).orElse("");
    return stored.isEmpty()
        ? Optional.empty()
        : Optional.of(Manifest.decode(stored.get()).withSeals(seals));
  }

  private void store(Connection connection, Manifest manifest) throws SQLException {
    Schema.putSetting(connection, name + MANIFEST, manifest.encode());
    Schema.putSetting(connection, name + SEALS, manifest.encodeSeals());
  }

  @Override
  public void reopen() {
    index = database.make(READING, this::open);
  }

  private HashIndex open(Connection connection) throws SQLException {
    try {
      Optional<Manifest> stored = manifest(connection, name);
      Manifest found = stored.orElseGet(Manifest::create);
      HashIndex opened =
          new HashIndex(directory, name, found, tuning.tableEntries(), tuning.background());
      try (PreparedStatement select =
              connection.prepareStatement("SELECT id, entries FROM " + journal + " ORDER BY id");
          ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          opened.replay(rows.getLong(1), rows.getBytes(2));
        }
        if (stored.isEmpty() || found.seals().size() < found.runs().size()) {
          store(connection, opened.sealed());
        }
        return opened;
      } catch (IOException | SQLException e) {
        opened.close();
        throw e;
      }
    } catch (IOException e) {
      throw failure(READING, e);
    }
  }

  /**
   * Moves the rows of the {@code transactions} table, which was the index in schema version 4, into
   * this index. Each step is a database transaction, so the next start continues after a crash.
   */
  void migrate() {
    long total = 0;
    for (int moved = ROWS_AT_ONCE; moved == ROWS_AT_ONCE; total += moved) {
      moved =
          database.make(
              WRITING, this::moveRows, open -> commit(open, () -> database.dialect().commit(open)));
      if (moved > 0 && total % (64 * ROWS_AT_ONCE) == 0) {
        LOG.info("converting the transaction index in {}: {} done", directory, total + moved);
      }
      maintain();
    }
  }

  private int moveRows(Connection connection) throws SQLException {
    int count = 0;
    byte[] last = new byte[0];
    try (PreparedStatement select =
            connection.prepareStatement(
                "SELECT hash, height, position FROM transactions ORDER BY hash LIMIT "
                    + ROWS_AT_ONCE);
        ResultSet rows = select.executeQuery()) {
      for (; rows.next(); count++) {
        last = rows.getBytes(1);
        batch().put(Hash.of(last), new TransactionPlace(rows.getLong(2), rows.getInt(3)));
      }
    }
    Sql.update(connection, "DELETE FROM transactions WHERE hash <= ?", last);
    return count;
  }

  private HashIndex.Batch batch() {
    HashIndex.Batch open = batch == null ? index.batch() : batch;
    batch = open;
    return open;
  }

  @Override
  public Optional<TransactionPlace> find(SqlChainReader chain, Hash hash) {
    try {
      return index.find(hash);
    } catch (IOException e) {
      throw failure(READING, e);
    } catch (InternalError e) {
      // The JVM throws this for a memory-mapped page that is unreadable or truncated.
      throw database
          .dialect()
          .damaged("an index file in " + directory + " cannot be read: " + FailureText.describe(e));
    }
  }

  @Override
  public int add(Connection connection, long height, List<Hash> hashes, List<Long> displaced) {
    try {
      return batch().add(height, hashes, displaced);
    } catch (IOException e) {
      throw failure(READING, e);
    }
  }

  @Override
  public void forget(
      Connection connection, long from, long until, Function<Transaction, Hash> hash) {
    batch().forget(until);
  }

  @Override
  public void clear(Connection connection) throws SQLException {
    batch().clear();
    Sql.update(connection, "DELETE FROM " + journal);
  }

  @Override
  public void commit(Connection connection, HashIndex.Commit<SQLException> commit)
      throws SQLException {
    HashIndex.Batch changes = batch;
    batch = null;
    if (changes == null) {
      commit.run();
      return;
    }
    Optional<byte[]> record = changes.record();
    if (record.isPresent()) {
      Sql.update(connection, append, changes.recordNumber(), record.get());
    }
    Optional<Manifest> changed = changes.manifest();
    if (changed.isPresent()) {
      store(connection, changed.get());
    }
    changes.commit(commit);
  }

  @Override
  public void rollBack() {
    batch = null;
  }

  @Override
  public void maintain() {
    try {
      index.maintain(this);
    } catch (IOException e) {
      throw failure(WRITING, e);
    }
  }

  @Override
  public void save(Manifest next, long journalEnd, boolean isSynced) {
    SerialTransactions.Changes<Manifest> changes =
        connection -> {
          store(connection, next);
          Sql.update(connection, "DELETE FROM " + journal + " WHERE id <= ?", journalEnd);
          return next;
        };
    if (isSynced) {
      database.makeSynced(WRITING, changes);
    } else {
      database.make(WRITING, changes);
    }
  }

  @Override
  public void postponed(IOException cause) {
    if (cause instanceof DamagedIndexException) {
      var _ = failure(WRITING, cause);
    } else {
      LOG.warn(
          "cannot write an index file in {}; trying again: {}. Check the disk, or queries"
              + " fall behind after about 120,000 more transactions",
          directory,
          FailureText.describe(cause));
    }
  }

  private QueryException failure(String what, IOException cause) {
    return cause instanceof DamagedIndexException
        ? database.dialect().damaged(String.valueOf(cause.getMessage()))
        : new QueryException(what + ": " + cause.getMessage(), cause);
  }

  @Override
  public void close() {
    index.close();
  }
}
