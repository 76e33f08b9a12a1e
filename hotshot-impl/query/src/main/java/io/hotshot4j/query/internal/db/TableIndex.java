package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.TransactionPlace;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** An index with one row for each transaction, for a database that has no local files. */
final class TableIndex implements TransactionIndex {
  private static final String INSERT =
      "INSERT INTO transactions (hash, height, position) VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
  private static final String SELECT = "SELECT height, position FROM transactions WHERE hash = ?";
  private static final String MOVE =
      "UPDATE transactions SET height = ?, position = ? WHERE hash = ?";
  private static final int BATCH = 1000;

  private final byte[] prefix;

  /** Indexes share one table, so that the schema stays as released; a prefix tells them apart. */
  TableIndex(String prefix) {
    this.prefix = prefix.getBytes(StandardCharsets.US_ASCII);
  }

  private byte[] key(Hash hash) {
    byte[] key = Arrays.copyOf(prefix, prefix.length + Hash.LENGTH);
    hash.write(key, prefix.length);
    return key;
  }

  @Override
  public Optional<TransactionPlace> find(SqlChainReader chain, Hash hash) {
    return chain.first(
        SELECT, row -> new TransactionPlace(row.getLong(1), row.getInt(2)), key(hash));
  }

  @Override
  public int add(Connection connection, long height, List<Hash> hashes, List<Long> displaced)
      throws SQLException {
    int here = 0;
    try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
      for (int from = 0; from < hashes.size(); from += BATCH) {
        int until = Math.min(from + BATCH, hashes.size());
        for (int i = from; i < until; i++) {
          Sql.bind(insert, key(hashes.get(i)), height, i).addBatch();
        }
        int[] counts = insert.executeBatch();
        for (int i = from; i < until; i++) {
          boolean mine =
              counts[i - from] > 0 || move(connection, hashes.get(i), height, i, displaced);
          here += mine ? 1 : 0;
        }
      }
    }
    return here;
  }

  /** Moves a hash down that a higher block brought first; returns whether it did. */
  private boolean move(
      Connection connection, Hash hash, long height, int position, List<Long> displaced)
      throws SQLException {
    long known = Sql.first(connection, SELECT, row -> row.getLong(1), key(hash)).orElseThrow();
    if (known <= height) {
      return false;
    }
    Sql.update(connection, MOVE, height, position, key(hash));
    displaced.add(known);
    return true;
  }

  @Override
  public void forget(Connection connection, long from, long until, Function<Transaction, Hash> hash)
      throws SQLException {
    try (PreparedStatement select =
            connection.prepareStatement(
                "SELECT height, content FROM payloads WHERE height >= ? AND height < ?");
        PreparedStatement delete =
            connection.prepareStatement("DELETE FROM transactions WHERE hash = ? AND height = ?")) {
      // Each may have some MiB.
      select.setFetchSize(1);
      try (ResultSet rows = Sql.bind(select, from, until).executeQuery()) {
        while (rows.next()) {
          long height = rows.getLong(1);
          Bytes encoded = Bytes.wrap(rows.getBytes(2));
          for (Transaction transaction : PayloadStore.decode(height, encoded).transactions()) {
            Sql.bind(delete, key(hash.apply(transaction)), height).addBatch();
          }
          delete.executeBatch();
        }
      }
    }
  }

  /** Clears all indexes of the table. */
  @Override
  public void clear(Connection connection) throws SQLException {
    Sql.update(connection, "DELETE FROM transactions");
  }
}
