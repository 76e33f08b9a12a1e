package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.light.NamespaceEntry;
import io.hotshot4j.light.NamespaceTable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Maintains the index of the blocks in which each namespace has transactions. The caller commits.
 */
final class NamespaceIndex {
  private static final String INSERT =
      "INSERT INTO namespace_blocks (namespace, height)"
          + " SELECT ?, height FROM blocks WHERE height = ? ON CONFLICT DO NOTHING";
  private static final String DELETE =
      "DELETE FROM namespace_blocks WHERE namespace = ? AND height = ?";
  private static final String SELECT =
      "SELECT height, entries FROM namespaces WHERE height >= ? AND height < ?";

  private NamespaceIndex() {}

  /** Indexes a block under each of its namespaces, unless the block has been pruned. */
  static void insert(Connection connection, long height, NamespaceTable table) throws SQLException {
    execute(connection, INSERT, height, table);
  }

  /**
   * Removes the blocks from {@code from} to {@code until}, exclusive, from the index. Their rows
   * must still exist.
   */
  static void forget(Connection connection, long from, long until) throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(SELECT);
        ResultSet rows = Sql.bind(select, from, until).executeQuery()) {
      while (rows.next()) {
        NamespaceTable table = SqlNamespaceReader.decode(Bytes.wrap(rows.getBytes(2)));
        execute(connection, DELETE, rows.getLong(1), table);
      }
    }
  }

  private static void execute(Connection connection, String sql, long height, NamespaceTable table)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (NamespaceEntry entry : table.entries()) {
        Sql.bind(statement, entry.namespace(), height).addBatch();
      }
      statement.executeBatch();
    }
  }
}
