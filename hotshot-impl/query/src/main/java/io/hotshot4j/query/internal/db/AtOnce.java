package io.hotshot4j.query.internal.db;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Changes that are made as a whole or not at all, one after the other whoever makes them.
 *
 * @param pool of connections
 * @param dialect of the database
 */
record AtOnce(HikariDataSource pool, Dialect dialect) {
  /** Changes of one transaction; what they read is not changed by others meanwhile. */
  interface Changes<T> {
    T make(Connection connection) throws SQLException;
  }

  /**
   * Makes them.
   *
   * @param what is said of a failure
   */
  <T> T make(String what, Changes<T> changes) {
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      try {
        dialect.lock(connection);
        T result = changes.make(connection);
        connection.commit();
        connection.setAutoCommit(true);
        return result;
      } catch (SQLException | RuntimeException e) {
        undo(connection, e);
        throw e;
      }
    } catch (SQLException e) {
      throw dialect.failure(what, e);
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
      pool.evictConnection(connection);
    }
  }
}
