package io.hotshot4j.state.internal.backend;

import io.hotshot4j.support.internal.jdbc.ConnectionWatchdog;
import io.hotshot4j.support.internal.jdbc.PostgresErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * One use of a JDBC connection, which may belong to the host application. Every change to the
 * connection's settings is undone at the end.
 */
final class ConnectionLease {
  interface Undo {
    void run() throws SQLException;
  }

  private final Connection connection;
  private final SqlDialect dialect;
  private final Deque<Undo> changes = new ArrayDeque<>();
  private Connection watched;
  private boolean inTransaction;

  ConnectionLease(Connection connection, SqlDialect dialect) {
    this.connection = connection;
    this.dialect = dialect;
    this.watched = connection;
  }

  Connection connection() {
    return watched;
  }

  SqlDialect dialect() {
    return dialect;
  }

  /** Registers a step for after the transaction. The last one runs first. */
  void atEnd(Undo undo) {
    changes.push(undo);
  }

  void begin(boolean writes, PostgresSessionSafetyChecks guard) throws SQLException {
    inTransaction = !connection.getAutoCommit();
    if (dialect == SqlDialect.POSTGRESQL) {
      watched = guard.protect(this, writes);
    }
    if (writes && connection.getAutoCommit()) {
      atEnd(() -> connection.setAutoCommit(true));
      connection.setAutoCommit(false);
      inTransaction = true;
    }
    if (writes) {
      dialect.ensureTransaction(connection);
    }
  }

  void commit() throws SQLException {
    connection.commit();
    inTransaction = false;
  }

  /**
   * Aborts the connection if the failure shows that the PostgreSQL server is no longer the primary.
   * A former primary keeps its connections open, so a pool would otherwise lend them forever.
   */
  void onFailure(SQLException failure) {
    if (dialect == SqlDialect.POSTGRESQL
        && PostgresErrors.isPrimaryLost(PostgresErrors.origin(failure))) {
      ConnectionWatchdog.abort(connection);
    }
  }

  /**
   * Rolls back any open transaction, restores the connection's settings, and returns whether the
   * connection can be used again.
   */
  boolean end(boolean hasSucceeded) {
    try {
      // If this fails, autocommit must stay off: turning it on would commit half an update.
      if (inTransaction) {
        if (!hasSucceeded) {
          dialect.ensureTransaction(connection);
        }
        connection.rollback();
      }
      for (Undo change : changes) {
        change.run();
      }
      return hasSucceeded || connection.isValid(1);
    } catch (SQLException _) {
      return false;
    }
  }
}
