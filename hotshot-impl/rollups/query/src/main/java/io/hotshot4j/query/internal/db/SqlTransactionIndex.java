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

/**
 * An index from transaction hash to position with one SQL row for each transaction, for a database
 * that has no local files. A transaction in several blocks has a second row for the highest one,
 * which look-ups return once the lowest is pruned.
 */
final class SqlTransactionIndex implements TransactionIndex {
  private static final String INSERT =
      "INSERT INTO transactions (hash, height, position) VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
  private static final String SELECT = "SELECT height, position FROM transactions WHERE hash = ?";
  private static final String MOVE =
      "UPDATE transactions SET height = ?, position = ? WHERE hash = ?";
  private static final String RAISE =
      "INSERT INTO transactions (hash, height, position) VALUES (?, ?, ?) ON CONFLICT (hash)"
          + " DO UPDATE SET height = excluded.height, position = excluded.position"
          + " WHERE transactions.height < excluded.height";

  /**
   * The query for a transaction hash's lowest position among the retained blocks. It filters by
   * height, because an earlier release that prunes a shared database leaves rows behind.
   */
  private static final String FIND =
      "SELECT height, position FROM transactions WHERE hash IN (?, ?) AND height >= ?"
          + " ORDER BY height LIMIT 1";

  private static final int BATCH = 1000;

  private final byte[] prefix;
  private final byte[] repeatPrefix;

  /**
   * Creates an index whose keys start with {@code prefix}. All indexes share the {@code
   * transactions} table, so that the released schema need not change.
   */
  SqlTransactionIndex(String prefix) {
    this.prefix = prefix.getBytes(StandardCharsets.US_ASCII);
    this.repeatPrefix = ("r" + prefix).getBytes(StandardCharsets.US_ASCII);
  }

  private byte[] key(Hash hash) {
    return key(prefix, hash);
  }

  private static byte[] key(byte[] prefix, Hash hash) {
    byte[] key = Arrays.copyOf(prefix, prefix.length + Hash.LENGTH);
    hash.write(key, prefix.length);
    return key;
  }

  @Override
  public Optional<TransactionPlace> find(SqlChainReader chain, Hash hash) {
    return chain.first(
        FIND, SqlTransactionIndex::place, key(hash), key(repeatPrefix, hash), chain.oldest());
  }

  private static TransactionPlace place(ResultSet row) throws SQLException {
    return new TransactionPlace(row.getLong(1), row.getInt(2));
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

  /**
   * Records another position of a transaction hash that is indexed already. Returns whether its
   * lowest position moved to this block, which happens if a higher block was indexed first.
   */
  private boolean move(
      Connection connection, Hash hash, long height, int position, List<Long> displaced)
      throws SQLException {
    TransactionPlace first =
        Sql.first(connection, SELECT, SqlTransactionIndex::place, key(hash)).orElseThrow();
    long known = first.height();
    if (known != height) {
      int index = known > height ? first.index() : position;
      Sql.update(connection, RAISE, key(repeatPrefix, hash), Math.max(known, height), index);
    }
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
            connection.prepareStatement(
                "DELETE FROM transactions WHERE hash IN (?, ?) AND height = ?")) {
      // A payload may have several MiB.
      select.setFetchSize(1);
      try (ResultSet rows = Sql.bind(select, from, until).executeQuery()) {
        while (rows.next()) {
          long height = rows.getLong(1);
          Bytes encoded = Bytes.wrap(rows.getBytes(2));
          for (Transaction transaction : PayloadStore.decode(height, encoded).transactions()) {
            Hash each = hash.apply(transaction);
            Sql.bind(delete, key(each), key(repeatPrefix, each), height).addBatch();
          }
          delete.executeBatch();
        }
      }
    }
  }

  /**
   * Deletes all rows of the {@code transactions} table, including those of the other indexes that
   * share it.
   */
  @Override
  public void clear(Connection connection) throws SQLException {
    Sql.update(connection, "DELETE FROM transactions");
  }
}
