package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.QueryException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

/** PostgreSQL, which several sequencers may write to at once. */
final class PostgresDialect implements Dialect {
  /** Each schema has a lock of its own; it is free when the transaction or its connection ends. */
  private static final String LOCK =
      "SELECT pg_advisory_xact_lock(oid::bigint) FROM pg_namespace"
          + " WHERE nspname = current_schema()";

  private static final int ROWS_AT_ONCE = 16;

  private final String place;

  /** With what to call the database in messages. */
  PostgresDialect(String place) {
    this.place = place;
  }

  @Override
  public String definition(String sql) {
    return sql.replace("INTEGER", "BIGINT").replace("BLOB", "BYTEA").replace(" WITHOUT ROWID", "");
  }

  @Override
  public void lock(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(LOCK);
    }
  }

  /** The driver does so within a transaction only; the pool ends it. */
  @Override
  public void stream(PreparedStatement select) throws SQLException {
    select.getConnection().setAutoCommit(false);
    select.setFetchSize(ROWS_AT_ONCE);
  }

  /** Whatever a server refuses may be mended there while the node runs. */
  @Override
  public QueryException failure(String what, SQLException cause) {
    return new QueryException(
        what + " at " + place + ": " + ServerFault.reason(cause), cause, true);
  }

  @Override
  public String elsewhere() {
    return "another database or schema in --query-db";
  }
}
