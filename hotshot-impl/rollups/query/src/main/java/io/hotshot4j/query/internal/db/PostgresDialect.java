package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.jdbc.PostgresSessionInfo;
import io.hotshot4j.support.internal.text.SettingName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** PostgreSQL, which several sequencers may write to at once. */
final class PostgresDialect implements Dialect {
  static final int STATEMENT_SECONDS = 30;

  /** The longest time for which a frozen sequencer keeps the others from writing. */
  private static final int IDLE_SECONDS = 20;

  /**
   * Each schema has a lock of its own; it is free when the transaction or its connection ends. At a
   * higher isolation level the snapshot would precede the lock, and miss the last writer's rows.
   */
  private static final String LOCK =
      "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; "
          + limits("LOCAL")
          + "SELECT pg_advisory_xact_lock(oid::bigint) FROM pg_namespace"
          + " WHERE nspname = current_schema()";

  private static final int ROWS_AT_ONCE = 16;

  private final String place;

  /** With what to call the database in messages. */
  PostgresDialect(String place) {
    this.place = place;
  }

  /**
   * Statements that replace the server's timeouts.
   *
   * @param scope SESSION, or LOCAL for one transaction
   */
  static String limits(String scope) {
    return PostgresSessionInfo.limits(scope, STATEMENT_SECONDS, IDLE_SECONDS);
  }

  @Override
  public String tables() {
    return "SELECT tablename FROM pg_tables WHERE schemaname = current_schema()";
  }

  @Override
  public String definition(String sql) {
    return sql.replace("INTEGER", "BIGINT").replace("BLOB", "BYTEA").replace(" WITHOUT ROWID", "");
  }

  @Override
  public void lock(Connection connection) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(LOCK)) {
      statement.execute();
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
        what + " at " + place + ": " + ServerFault.describe(cause), cause, true);
  }

  @Override
  public String elsewhere() {
    return "another database or schema in "
        + new SettingName("QUERY_DATABASE", "QueryStore.onServer");
  }
}
