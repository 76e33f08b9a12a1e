package io.hotshot4j.query.internal.db;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Changes that are made as a whole or not at all, one after the other whoever makes them.
 *
 * @param pool of connections
 * @param dialect of the database
 */
record SerialTransactions(Pool pool, Dialect dialect) {
  /** Changes of one transaction; what they read is not changed by others meanwhile. */
  interface Changes<T> {
    T make(Connection connection) throws SQLException;
  }

  /** Ends a transaction. */
  interface Commit {
    void run(Connection connection) throws SQLException;
  }

  /**
   * Makes them.
   *
   * @param what is said of a failure
   */
  <T> T make(String what, Changes<T> changes) {
    return make(what, changes, dialect::commit);
  }

  /** The same, with more to do around the commit. */
  <T> T make(String what, Changes<T> changes, Commit commit) {
    try (Connection connection = pool.getConnection()) {
      T result = make(connection, changes, commit);
      pool.committed();
      return result;
    } catch (SQLException e) {
      throw dialect.failure(what, e);
    }
  }

  /** For SQLite: on return, these changes and all earlier ones survive power loss. */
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
      // SQLite has done so by itself, as on a full disk, and the driver does not know. A server
      // does when the connection ends.
      cause.addSuppressed(e);
      pool.evict(connection);
    }
  }
}
