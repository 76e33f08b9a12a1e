package io.hotshot4j.examples.spi;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The required methods of a storage, on an SQLite file. Needs the SQLite JDBC driver. */
public final class SqliteStorage implements ConsensusStorage {
  /** Locks the file until it is closed, and syncs every commit. */
  private static final List<String> SETUP =
      List.of(
          "PRAGMA locking_mode = EXCLUSIVE",
          "PRAGMA journal_mode = WAL",
          "PRAGMA synchronous = FULL",
          "PRAGMA fullfsync = ON",
          "CREATE TABLE IF NOT EXISTS safety (id INTEGER PRIMARY KEY, record BLOB)",
          "CREATE TABLE IF NOT EXISTS blocks (leaf BLOB PRIMARY KEY, view INTEGER,"
              + " height INTEGER UNIQUE, proof BLOB, record BLOB)");

  private interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  private final Path file;
  private @Nullable Connection connection;
  private @Nullable SQLException failure;

  /** Creates a storage that opens the file in {@link #recover}. */
  public SqliteStorage(Path file) {
    this.file = file;
  }

  @Override
  public synchronized RecoveredState recover() throws IOException {
    try {
      connection = DriverManager.getConnection("jdbc:sqlite:" + file + "?busy_timeout=0");
      for (String sql : SETUP) {
        execute(sql);
      }
      return new RecoveredState(
          first("SELECT record FROM safety", SqliteStorage::record),
          all(
              "SELECT record FROM blocks WHERE height IS NULL ORDER BY view",
              SqliteStorage::record),
          lastDecided(),
          List.of());
    } catch (SQLException e) {
      close();
      throw new IOException("Cannot open " + file + "; check that no other node uses it: " + e, e);
    }
  }

  @Override
  public synchronized CompletionStage<Void> append(WriteBatch batch, Durability durability) {
    if (failure != null) {
      return CompletableFuture.failedStage(failure);
    }
    try {
      execute("BEGIN");
      if (batch.safetyRecord().isPresent()) {
        execute("REPLACE INTO safety VALUES (0, ?)", batch.safetyRecord().get().toByteArray());
      }
      for (WriteBatch.BlockRecord block : batch.blocks()) {
        store(block);
      }
      for (WriteBatch.DecidedRecord decision : batch.decided()) {
        decide(decision);
      }
      execute("COMMIT"); // syncs, which satisfies either durability
      return CompletableFuture.completedStage(null);
    } catch (SQLException e) {
      failure = e;
      close(); // rolls back
      return CompletableFuture.failedStage(e);
    }
  }

  private void store(WriteBatch.BlockRecord block) throws SQLException {
    ByteBuffer record = ByteBuffer.allocate(block.parts().stream().mapToInt(Bytes::length).sum());
    block.parts().forEach(part -> part.putInto(record));
    execute(
        "INSERT INTO blocks (leaf, view, record) VALUES (?, ?, ?) ON CONFLICT (leaf) DO "
            + (block.supersedes() ? "UPDATE SET record = excluded.record" : "NOTHING"),
        block.leaf().toByteArray(),
        block.view().value(),
        record.array());
  }

  private void decide(WriteBatch.DecidedRecord decision) throws SQLException {
    long height = decision.height().value();
    long next = lastDecided().map(last -> last.value() + 1).orElse(height);
    if (height < next) {
      return; // repeated after a restart
    }
    if (height > next) {
      throw new SQLException("height " + height + " is decided before height " + next);
    }
    String sql = "UPDATE blocks SET height = ?, proof = ? WHERE leaf = ?";
    if (execute(sql, height, decision.proof().toByteArray(), decision.leaf().toByteArray()) != 1) {
      throw new SQLException("no block is stored for height " + height);
    }
  }

  private Optional<BlockHeight> lastDecided() throws SQLException {
    return first(
        "SELECT height FROM blocks WHERE height IS NOT NULL ORDER BY height DESC LIMIT 1",
        row -> new BlockHeight(row.getLong("height")));
  }

  @Override
  public Optional<StoredBlock> decided(BlockHeight height) {
    return lookUp(
        "SELECT record, proof FROM blocks WHERE height = ?",
        row -> new StoredBlock(record(row), Bytes.wrap(row.getBytes("proof"))),
        height.value());
  }

  @Override
  public Optional<Bytes> block(Hash leaf) {
    return lookUp(
        "SELECT record FROM blocks WHERE leaf = ?", SqliteStorage::record, leaf.toByteArray());
  }

  @Override
  public synchronized void prune(View view, BlockHeight height) {
    if (failure != null) {
      return;
    }
    try {
      // The last decided block stays, because recover() reports its height.
      long keep = Math.min(height.value(), lastDecided().orElse(height).value());
      execute("DELETE FROM blocks WHERE height < ?", keep);
      execute("DELETE FROM blocks WHERE height IS NULL AND view < ?", view.value());
    } catch (SQLException e) {
      failure = e; // The next append reports it.
    }
  }

  @Override
  public synchronized void close() {
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (SQLException e) {
      throw new UncheckedIOException(new IOException("Cannot close " + file, e));
    }
  }

  private static Bytes record(ResultSet row) throws SQLException {
    return Bytes.wrap(row.getBytes("record"));
  }

  private synchronized <T> Optional<T> lookUp(String sql, RowReader<T> reader, Object key) {
    try {
      return first(sql, reader, key);
    } catch (SQLException e) {
      throw new UncheckedIOException(new IOException("Cannot read " + file, e));
    }
  }

  private <T> Optional<T> first(String sql, RowReader<T> reader, Object... values)
      throws SQLException {
    return all(sql, reader, values).stream().findFirst();
  }

  private <T> List<T> all(String sql, RowReader<T> reader, Object... values) throws SQLException {
    try (PreparedStatement statement = prepare(sql, values);
        ResultSet rows = statement.executeQuery()) {
      List<T> result = new ArrayList<>();
      while (rows.next()) {
        result.add(reader.read(rows));
      }
      return result;
    }
  }

  /** Returns the number of changed rows. */
  private int execute(String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = prepare(sql, values)) {
      statement.execute();
      return statement.getUpdateCount();
    }
  }

  private PreparedStatement prepare(String sql, Object... values) throws SQLException {
    if (connection == null) {
      throw new SQLException(file + " is not open");
    }
    PreparedStatement statement = connection.prepareStatement(sql);
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    return statement;
  }
}
