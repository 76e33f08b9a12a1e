package io.hotshot4j.query.internal.db;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import com.zaxxer.hikari.SQLExceptionOverride;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.jdbc.DatabaseAddress;
import io.hotshot4j.support.internal.jdbc.PostgresErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Opens a database on a PostgreSQL server and migrates its tables to this version. Every request
 * has a timeout, and a sequencer uses only a few of the server's connections.
 */
final class DatabaseServer {
  /** The oldest PostgreSQL major version that is accepted. Nothing older is tested. */
  static final int OLDEST = 15;

  private static final int CONNECTIONS = 8;
  private static final long CONNECTION_MILLIS = 3_000;
  private static final long IDLE_MILLIS = 60_000;
  private static final long VALIDATION_MILLIS = 1_000;

  /**
   * The statement that limits a schema migration's wait for table locks. A migration holds the lock
   * that all writers need, so it must not queue behind VACUUM or pg_dump.
   */
  private static final String BRIEF_LOCKS = "SET LOCAL lock_timeout = '200ms'";

  private static final String MISSING_PRIVILEGE =
      "SELECT privilege, name, current_schema(), current_user FROM unnest(?::text[]) name,"
          + " unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']) privilege"
          + " WHERE NOT has_table_privilege(to_regclass(quote_ident(current_schema()) || '.' || name),"
          + " privilege)";

  private DatabaseServer() {}

  /**
   * Checks the PostgreSQL version and the role's privileges, and creates or migrates the tables. If
   * they are current, this neither waits for a writer nor delays one.
   *
   * @throws QueryException if the database cannot be used
   */
  static void prepare(DatabaseAddress address, Dialect dialect) {
    try (Connection connection = new ServerSessions(address).getConnection()) {
      requireVersion(address, connection.getMetaData().getDatabaseMajorVersion());
      connection.setAutoCommit(false);
      requirePrivileges(address, connection);
      requireSchema(address, migrate(address, connection, dialect));
      connection.commit();
    } catch (SQLException e) {
      throw ServerFault.atStart(address, e);
    }
  }

  private static String migrate(DatabaseAddress address, Connection connection, Dialect dialect)
      throws SQLException {
    String schema = connection.getSchema();
    try (Statement statement = connection.createStatement()) {
      if (Schema.isCurrent(connection, dialect)) {
        return Schema.VERSION;
      }
      connection.commit();
      dialect.lock(connection);
      statement.execute(BRIEF_LOCKS);
      return Schema.create(connection, dialect);
    } catch (SQLException e) {
      throw ServerFault.ofTables(address, Optional.ofNullable(schema), e);
    }
  }

  /**
   * Throws if the database role lacks a privilege on an existing table, so that the first write or
   * pruning does not fail later.
   */
  private static void requirePrivileges(DatabaseAddress address, Connection connection)
      throws SQLException {
    String text =
        "cannot use the query database %s: the role has no %s privilege on table %s (GRANT"
            + " SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA %s TO %s)";
    Sql.Row<String> refusal =
        row ->
            text.formatted(
                address, row.getString(1), row.getString(2), row.getString(3), row.getString(4));
    String tables = "{" + String.join(",", Schema.tables()) + "}";
    Optional<String> missing = Sql.first(connection, MISSING_PRIVILEGE, refusal, tables);
    if (missing.isPresent()) {
      throw new QueryException(missing.get());
    }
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

  /**
   * Creates the connection pool. It connects on demand, so this succeeds while the server is down.
   */
  static HikariDataSource pool(DatabaseAddress address) {
    AtomicReference<HikariPoolMXBean> connections = new AtomicReference<>();
    HikariConfig config = new HikariConfig();
    config.setDataSource(new ServerSessions(address));
    config.setExceptionOverride(new Failover(connections));
    config.setPoolName("query");
    config.setMaximumPoolSize(CONNECTIONS);
    // With a minimum, the pool keeps reconnecting by itself, at intervals that grow to 5 s.
    config.setMinimumIdle(0);
    config.setIdleTimeout(IDLE_MILLIS);
    config.setConnectionTimeout(CONNECTION_MILLIS);
    config.setValidationTimeout(VALIDATION_MILLIS);
    // Do not fail if the server is down now. Each request for a connection reports that.
    config.setInitializationFailTimeout(-1);
    HikariDataSource pool = new HikariDataSource(config);
    connections.set(pool.getHikariPoolMXBean());
    return pool;
  }

  /**
   * Replaces all pooled connections once one of them has lost the primary PostgreSQL server. The
   * others would each wait for their own timeout, or keep reading from a server that no longer
   * receives blocks.
   */
  private record Failover(AtomicReference<HikariPoolMXBean> connections)
      implements SQLExceptionOverride {
    @java.lang.Override
    public Override adjudicate(SQLException failure) {
      if (!PostgresErrors.isPrimaryLost(failure)) {
        return Override.CONTINUE_EVICT;
      }
      Optional.ofNullable(connections.get()).ifPresent(HikariPoolMXBean::softEvictConnections);
      return Override.MUST_EVICT;
    }
  }
}
