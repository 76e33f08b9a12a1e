package io.hotshot4j.support.internal.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.util.Optional;

/**
 * A session on a server that accepts writes.
 *
 * @param isPooled whether a pooler such as PgBouncer may run each transaction in another session
 * @param searchPath the value of search_path
 * @param schema the quoted name of the current schema, if there is one
 */
public record PostgresSessionInfo(boolean isPooled, String searchPath, Optional<String> schema) {
  private static final String FACTS =
      "SELECT pg_is_in_recovery(), current_setting('transaction_read_only')::boolean,"
          + " pg_backend_pid(), current_setting('search_path'), quote_ident(current_schema())";

  /**
   * Checks that a connection's server accepts writes, and returns the session's properties. Behind
   * a pooler, it also disables named prepared statements, because another client's statement may
   * have the same name.
   *
   * @throws SQLException also if the server is read-only, since its data may then be out of date
   */
  public static PostgresSessionInfo admit(Connection connection) throws SQLException {
    Optional<PgDriverAccess> driver = new PgDriverAccess.Finder().find(connection);
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(FACTS)) {
      row.next();
      // Detects a pooler such as PgBouncer: the process id that it announces in the handshake
      // differs from that of the server process that runs the query.
      boolean isPooled = driver.isPresent() && driver.get().announcedProcess() != row.getInt(3);
      if (isPooled) {
        driver.get().setPrepareThreshold(0);
      }
      if (row.getBoolean(1)) {
        throw readOnly("the server is a read-only standby");
      }
      // Respect transaction_read_only instead of overriding it: administrators use it to fence a
      // former primary.
      if (row.getBoolean(2)) {
        throw readOnly("the server is read-only");
      }
      return new PostgresSessionInfo(
          isPooled, row.getString(4), Optional.ofNullable(row.getString(5)));
    }
  }

  /**
   * Returns whether a pooler has dropped the URL's currentSchema, so that the session uses a schema
   * other than {@code wanted}.
   */
  public boolean ignores(String wanted) {
    return isPooled && !wanted.equals(searchPath) && !schema.equals(Optional.of(wanted));
  }

  private static SQLException readOnly(String message) {
    return new SQLTransientException(message, PostgresErrors.READ_ONLY);
  }

  /**
   * Returns statements that replace the server's timeouts.
   *
   * @param scope SESSION, or LOCAL for one transaction
   * @param idleSeconds how long a frozen client may keep its locks
   */
  public static String limits(String scope, int statementSeconds, int idleSeconds) {
    return ("SET " + scope + " statement_timeout = '" + statementSeconds + "s'; ")
        + ("SET " + scope + " idle_in_transaction_session_timeout = '" + idleSeconds + "s'; ")
        + ("SET " + scope + " lock_timeout = 0; ");
  }
}
