package io.hotshot4j.query.internal.db;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Runs database transactions one at a time, even if several processes write.
 *
 * @param pool supplies the connections
 * @param dialect locks and commits in the way that the database requires
 */
record SerialTransactions(Pool pool, Dialect dialect) {
  /** The body of one transaction. No other writer changes the data while it runs. */
  interface Changes<T> {
    T make(Connection connection) throws SQLException;
  }

  /** A callback that commits a database transaction. */
  interface Commit {
    void run(Connection connection) throws SQLException;
  }

  /**
   * Runs the changes in one transaction, and returns their result.
   *
   * @param what the start of the error message if they fail
   */
  <T> T make(String what, Changes<T> changes) {
    return make(what, changes, dialect::commit);
  }

  /** Runs the changes in one transaction, which {@code commit} ends. */
  <T> T make(String what, Changes<T> changes, Commit commit) {
    try (Connection connection = pool.getConnection()) {
      T result = make(connection, changes, commit);
      pool.committed();
      return result;
    } catch (SQLException e) {
      throw dialect.failure(what, e);
    }
  }

  /**
   * Runs the changes in one transaction, and syncs it, so that they and all earlier changes survive
   * power loss once this returns. For SQLite only.
   */
  <T> T makeSynced(String what, Changes<T> changes) {
    try (Connection connection = pool.getConnection();
        Statement pragma = connection.createStatement()) {
      pragma.executeUpdate("PRAGMA synchronous = FULL");
      T result = make(connection, changes, dialect::commit);
      pragma.executeUpdate("PRAGMA synchronous = NORMAL");
      return result;
    } catch (SQLException e) {
      throw dialect.failure(what, e);
    }
  }

  private <T> T make(Connection connection, Changes<T> changes, Commit commit) throws SQLException {
    connection.setAutoCommit(false);
    try {
      dialect.lock(connection);
      T result = changes.make(connection);
      commit.run(connection);
      connection.setAutoCommit(true);
      return result;
    } catch (SQLException | RuntimeException e) {
      undo(connection, e);
      throw e;
    }
  }

  private void undo(Connection connection, Exception cause) {
    try {
      connection.rollback();
      connection.setAutoCommit(true);
    } catch (SQLException e) {
      // Discard the connection. SQLite has rolled back by itself, as on a full disk, without the
      // driver knowing. A server rolls back when the connection ends.
      cause.addSuppressed(e);
      pool.evict(connection);
    }
  }
}
