package io.hotshot4j.query.internal.db;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;

/** The connections to a database. Thread-safe. */
interface Pool extends AutoCloseable {
  Connection getConnection() throws SQLException;

  /** Discards a connection whose state is unknown. */
  void evict(Connection connection);

  /**
   * Lets the pool do upkeep, such as an SQLite checkpoint. The writer thread calls it after each
   * committed transaction.
   */
  default void committed() {}

  @Override
  void close();

  static Pool of(HikariDataSource source) {
    return new Pool() {
      @Override
      public Connection getConnection() throws SQLException {
        return source.getConnection();
      }

      @Override
      public void evict(Connection connection) {
        source.evictConnection(connection);
      }

      @Override
      public void close() {
        source.close();
      }
    };
  }
}
