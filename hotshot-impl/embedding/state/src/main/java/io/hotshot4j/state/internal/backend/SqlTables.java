package io.hotshot4j.state.internal.backend;

import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.storage.StateBackend.Update;
import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * The SQL for the two tables: the state's records, and the head, which identifies the latest stored
 * state. The head table has one row, which is empty before the first write.
 */
final class SqlTables {
  private static final int ROWS_PER_INSERT = 128;
  private static final int IDS_PER_DELETE = 1_000;
  private static final int RANGES_PER_BATCH = 1_000;

  /**
   * A range with at most this many ids is deleted by listing its ids, in one statement with those
   * of other short ranges.
   */
  private static final int SHORT_RANGE = 16;

  private static final int BYTES_PER_INSERT = 4 << 20;

  private final String head;
  private final String records;

  /**
   * The only row of the head table: the encoded description of the latest stored state, and its
   * block height, which is only for display.
   */
  record Row(Optional<Bytes> head, long height) {}

  SqlTables(String prefix) {
    if (!prefix.matches("[a-z][a-z0-9_]{0,39}")) {
      throw new IllegalArgumentException(
          "The table prefix must be a lowercase letter followed by up to 39 lowercase letters,"
              + " digits and underscores, such as node1_, but is '"
              + prefix
              + "'");
    }
    this.head = prefix + "head";
    this.records = prefix + "records";
  }

  /**
   * Returns the row that identifies the latest stored state, or empty if that row or its table is
   * missing.
   */
  Optional<Row> findHead(Connection connection) throws SQLException, IOException {
    return hasRows(connection, head, "id, height, commitment, head")
        ? Optional.of(head(connection))
        : Optional.empty();
  }

  boolean hasRecords(Connection connection) throws SQLException, IOException {
    return hasRows(connection, records, "id, content");
  }

  private static boolean hasRows(Connection connection, String table, String columns)
      throws SQLException, IOException {
    try (Statement select = connection.createStatement();
        ResultSet rows = select.executeQuery("SELECT " + columns + " FROM " + table + " LIMIT 1")) {
      return rows.next();
    } catch (SQLException e) {
      if (SqlFailures.isMissingColumn(e)) {
        throw new IOException(
            "the table " + table + " belongs to another application; choose another table prefix");
      } else if (SqlFailures.isMissingTable(e)) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Creates the tables and the head row if they are missing, and returns that row. It is safe to
   * repeat after a crash, which matters because H2 commits each CREATE separately.
   */
  Row create(Connection connection, SqlDialect dialect) throws SQLException, IOException {
    String create = "CREATE TABLE IF NOT EXISTS %s (id " + dialect.idType + " PRIMARY KEY, %s)";
    execute(
        connection,
        List.of(
            create.formatted(records, "content " + dialect.bytesType + " NOT NULL"),
            create.formatted(
                head, "height BIGINT, commitment VARCHAR(66), head " + dialect.bytesType),
            "INSERT INTO %s (id) SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM %1$s)".formatted(head)));
    return head(connection);
  }

  static void execute(Connection connection, List<String> statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Returns the first value of a query, or an empty string. */
  static String value(Connection connection, String sql) throws SQLException {
    try (Statement select = connection.createStatement();
        ResultSet rows = select.executeQuery(sql)) {
      return rows.next() ? Objects.requireNonNullElse(rows.getString(1), "") : "";
    }
  }

  Row head(Connection connection) throws SQLException, IOException {
    try (Statement select = connection.createStatement();
        ResultSet rows =
            select.executeQuery("SELECT head, height FROM " + head + " WHERE id = 1")) {
      if (!rows.next()) {
        throw headless();
      }
      return new Row(Optional.ofNullable(rows.getBytes(1)).map(Bytes::wrap), rows.getLong(2));
    }
  }

  /**
   * Returns the row that identifies the latest stored state, once no other transaction is changing
   * it. This writes nothing.
   */
  Row awaitHead(Connection connection, SqlDialect dialect) throws SQLException, IOException {
    String select = "SELECT id FROM " + head + " FOR UPDATE";
    String limit = "SET LOCAL idle_in_transaction_session_timeout = '%ds'";
    try {
      execute(
          connection,
          switch (dialect) {
            case SQLITE -> List.of("UPDATE " + head + " SET height = 0 WHERE id = 0");
            case H2 -> List.of(select);
            case POSTGRESQL -> List.of(limit.formatted(SqlDialect.IDLE_SECONDS), select);
          });
    } catch (SQLException e) {
      // Ignore the error from a read-only database: the connection cannot take the lock, but cannot
      // overwrite a newer head either.
      if (!SqlFailures.isReadOnlyFile(e)) {
        throw e;
      }
    }
    return head(connection);
  }

  IOException headless() {
    return new IOException(
        ("%s has no head for the rows of %s. Keep both tables, and choose another table prefix,"
                + " under which the node rebuilds its state")
            .formatted(head, records));
  }

  /**
   * Replaces the row that identifies the latest stored state if it is the one that the update
   * expects, and locks it until the transaction ends.
   */
  boolean swapHead(Connection connection, Update update) throws SQLException {
    String sql =
        "UPDATE " + head + " SET height = ?, commitment = ?, head = ? WHERE id = 1 AND head ";
    try (PreparedStatement swap =
        connection.prepareStatement(sql + (update.expected().isPresent() ? "= ?" : "IS NULL"))) {
      swap.setLong(1, update.height().value());
      swap.setString(2, update.commitment().toString());
      swap.setBytes(3, update.head().toByteArray());
      if (update.expected().isPresent()) {
        swap.setBytes(4, update.expected().get().toByteArray());
      }
      return swap.executeUpdate() == 1;
    }
  }

  /**
   * Returns the existing records with these ids. The ids are SQL literals, so that PostgreSQL plans
   * for the current size of the table.
   */
  Map<Long, Bytes> read(Connection connection, List<Long> ids) throws SQLException {
    String sql = "SELECT id, content" + among(ids);
    Map<Long, Bytes> found = new HashMap<>();
    try (Statement select = connection.createStatement();
        ResultSet rows = select.executeQuery(sql)) {
      while (rows.next()) {
        found.put(rows.getLong(1), Bytes.wrap(rows.getBytes(2)));
      }
    }
    return found;
  }

  private String among(List<Long> ids) {
    StringJoiner sql = new StringJoiner(",", " FROM " + records + " WHERE id IN (", ")");
    ids.forEach(id -> sql.add(id.toString()));
    return sql.toString();
  }

  void remove(Connection connection, List<Range> ranges, int rowsPerDelete) throws SQLException {
    List<Long> ids = new ArrayList<>();
    List<Range> large = new ArrayList<>();
    for (Range range : ranges) {
      if (Long.compareUnsigned(range.last() - range.first(), SHORT_RANGE) >= 0) {
        large.add(range);
        continue;
      }
      for (long i = 0; i <= range.last() - range.first(); i++) {
        ids.add(range.first() + i);
        if (ids.size() == Math.min(IDS_PER_DELETE, rowsPerDelete)) {
          execute(connection, List.of("DELETE" + among(ids)));
          ids.clear();
        }
      }
    }
    if (!ids.isEmpty()) {
      execute(connection, List.of("DELETE" + among(ids)));
    }
    removeLarge(connection, large, rowsPerDelete);
  }

  /**
   * Deletes large ranges of records in slices, which limits the time and memory of each statement.
   */
  private void removeLarge(Connection connection, List<Range> ranges, int rowsPerDelete)
      throws SQLException {
    String within = " FROM " + records + " WHERE id BETWEEN ? AND ?";
    try (PreparedStatement delete = connection.prepareStatement("DELETE" + within);
        PreparedStatement split =
            connection.prepareStatement(
                "SELECT id" + within + " ORDER BY id LIMIT 1 OFFSET " + rowsPerDelete)) {
      int batched = 0;
      for (Range range : ranges) {
        long first = range.first();
        long last;
        do {
          boolean isSmall = Long.compareUnsigned(range.last() - first, rowsPerDelete) < 0;
          last = isSmall ? range.last() : endOfSlice(split, first, range.last());
          delete.setLong(1, first);
          delete.setLong(2, last);
          delete.addBatch();
          if (!isSmall || ++batched % RANGES_PER_BATCH == 0) {
            delete.executeBatch();
          }
          first = last + 1;
        } while (last < range.last());
      }
      delete.executeBatch();
    }
  }

  private static long endOfSlice(PreparedStatement split, long first, long last)
      throws SQLException {
    split.setLong(1, first);
    split.setLong(2, last);
    try (ResultSet rows = split.executeQuery()) {
      return rows.next() ? rows.getLong(1) - 1 : last;
    }
  }

  /**
   * Inserts records. It uses only two forms of statement, for one row and for 128, because drivers
   * and servers cache each form.
   */
  void add(Connection connection, SqlDialect dialect, Map<Long, Bytes> added) throws SQLException {
    // Insert single rows into SQLite, which copies the changed pages to a temporary file for a
    // statement with several rows.
    boolean joinsRows = dialect != SqlDialect.SQLITE;
    String sql = "INSERT INTO " + records + " (id, content) VALUES (?, ?)";
    List<Map.Entry<Long, Bytes>> rows = new ArrayList<>(added.entrySet());
    try (PreparedStatement one = connection.prepareStatement(sql);
        PreparedStatement many =
            connection.prepareStatement(sql + ", (?, ?)".repeat(ROWS_PER_INSERT - 1))) {
      for (int from = 0, until = 0; from < rows.size(); from = until) {
        for (int bytes = 0;
            until < Math.min(rows.size(), from + ROWS_PER_INSERT) && bytes < BYTES_PER_INSERT;
            until++) {
          bytes += rows.get(until).getValue().length();
        }
        if (joinsRows && until - from == ROWS_PER_INSERT) {
          bind(many, rows.subList(from, until)).executeUpdate();
        } else {
          for (int i = from; i < until; i++) {
            bind(one, rows.subList(i, i + 1)).addBatch();
          }
          one.executeBatch();
        }
      }
    }
  }

  private static PreparedStatement bind(PreparedStatement insert, List<Map.Entry<Long, Bytes>> rows)
      throws SQLException {
    int parameter = 0;
    for (Map.Entry<Long, Bytes> row : rows) {
      insert.setLong(++parameter, row.getKey());
      insert.setBytes(++parameter, row.getValue().toByteArray());
    }
    return insert;
  }
}
