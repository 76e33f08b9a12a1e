package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.jdbc.PostgresSessionInfo;
import io.hotshot4j.support.internal.text.SettingName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** The SQL dialect of PostgreSQL, where several sequencers may write to one database at once. */
final class PostgresDialect implements Dialect {
  static final int STATEMENT_SECONDS = 30;

  /**
   * How long a session may be idle within a transaction before the server ends it. This limits how
   * long a frozen sequencer keeps the others from writing.
   */
  private static final int IDLE_SECONDS = 20;

  /**
   * Statements that begin a write by taking the schema's advisory lock, which is released when the
   * transaction or its connection ends. They select READ COMMITTED: at a higher isolation level the
   * snapshot would precede the lock, and miss the last writer's rows.
   */
  private static final String LOCK =
      "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; "
          + limits("LOCAL")
          + "SELECT pg_advisory_xact_lock(oid::bigint) FROM pg_namespace"
          + " WHERE nspname = current_schema()";

  private static final int ROWS_AT_ONCE = 16;

  private final String place;

  /** Creates the dialect. {@code place} is the database's name in messages. */
  PostgresDialect(String place) {
    this.place = place;
  }

  /**
   * Returns SQL statements that override the server's timeouts with this library's.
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

  /**
   * Makes the query fetch a few rows at a time. The driver does that only within a transaction,
   * which the pool ends when the connection is returned.
   */
  @Override
  public void stream(PreparedStatement select) throws SQLException {
    select.getConnection().setAutoCommit(false);
    select.setFetchSize(ROWS_AT_ONCE);
  }

  /**
   * Returns a transient failure, because any fault can be fixed on the server while the node runs.
   */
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
