package io.hotshot4j.query.internal.db;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.hotshot4j.query.QueryException;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Opens a database on a PostgreSQL server and brings its tables to this version. Everything asked
 * of it has an end, and no sequencer takes all its connections.
 */
final class DatabaseServer {
  /** Nothing older is tested. */
  static final int OLDEST = 15;

  private static final int CONNECTIONS = 8;
  private static final long CONNECTION_MILLIS = 3_000;
  private static final long IDLE_MILLIS = 60_000;

  /** A statement may take so long, and a transaction of which nothing more is heard. */
  private static final String LIMITS =
      "SET statement_timeout = '30s'; SET idle_in_transaction_session_timeout = '60s'";

  private DatabaseServer() {}

  /**
   * The connections to a database.
   *
   * @throws QueryException if it cannot be used
   */
  static HikariDataSource open(DatabaseAddress address, Dialect dialect) {
    try (Connection connection = address.connect()) {
      requireVersion(address, connection.getMetaData().getDatabaseMajorVersion());
      connection.setAutoCommit(false);
      dialect.lock(connection);
      requireSchema(address, Schema.create(connection, dialect));
      connection.commit();
    } catch (SQLException e) {
      throw ServerFault.atStart(address, e);
    }
    return pool(address);
  }

  static void requireVersion(DatabaseAddress address, int version) {
    if (version < OLDEST) {
      throw new QueryException(
          "the query database %s runs on PostgreSQL %s; upgrade the server to %s or later"
              .formatted(address, version, OLDEST));
    }
  }

  private static void requireSchema(DatabaseAddress address, String version) {
    if (!version.equals(Schema.VERSION)) {
      throw new QueryException(
          "the query database %s has schema version %s, expected %s; upgrade the sequencer"
              .formatted(address, version, Schema.VERSION));
    }
  }

  private static HikariDataSource pool(DatabaseAddress address) {
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(address.url());
    config.setDataSourceProperties(address.properties());
    config.setPoolName("query");
    config.setMaximumPoolSize(CONNECTIONS);
    config.setMinimumIdle(1);
    config.setIdleTimeout(IDLE_MILLIS);
    config.setConnectionTimeout(CONNECTION_MILLIS);
    config.setConnectionInitSql(LIMITS);
    // The server may be away again by now; whoever asks is told so.
    config.setInitializationFailTimeout(-1);
    return new HikariDataSource(config);
  }
}
