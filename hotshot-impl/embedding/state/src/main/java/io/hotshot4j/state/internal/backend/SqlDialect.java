package io.hotshot4j.state.internal.backend;

import io.hotshot4j.support.internal.jdbc.PostgresSessionInfo;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The differences between the supported databases. */
enum SqlDialect {
  /**
   * SQLite. Ids have the type INTEGER, because such a key is the row id and needs no separate
   * index.
   */
  SQLITE("org.xerial:sqlite-jdbc", "INTEGER", "BLOB", 10_000),

  /** H2. Each DELETE removes few rows, because H2 holds them on the heap. */
  H2("com.h2database:h2", "BIGINT", "VARBINARY", 16),

  POSTGRESQL("org.postgresql:postgresql", "BIGINT", "BYTEA", 1_000);

  /**
   * The time after which PostgreSQL ends an idle transaction. A broken connection keeps the head
   * row locked for this long.
   */
  static final int IDLE_SECONDS = 30;

  private static final int MIN_STATEMENT_SECONDS = 55;

  /**
   * The maximum number of connections to SQLite in WAL mode, opened on demand. There are enough
   * that the application thread does not queue behind admission checks.
   */
  private static final int WAL_CONNECTIONS = 12;

  final String driver;
  final String idType;
  final String bytesType;
  final int rowsPerDelete;

  SqlDialect(String driver, String idType, String bytesType, int rowsPerDelete) {
    this.driver = driver;
    this.idType = idType;
    this.bytesType = bytesType;
    this.rowsPerDelete = rowsPerDelete;
  }

  /**
   * On PostgreSQL, disables sequential scans and sets timeouts until the transaction ends. A plan
   * cached while the table was small must not scan it, and a working server must cancel a slow
   * statement before the client considers the server unreachable.
   */
  void beforeWrite(Connection connection) throws SQLException {
    if (this == POSTGRESQL) {
      int seconds = Math.max(MIN_STATEMENT_SECONDS, connection.getNetworkTimeout() / 1000 - 5);
      String limits = PostgresSessionInfo.limits("LOCAL", seconds, IDLE_SECONDS);
      SqlTables.execute(connection, List.of(limits + "SET LOCAL enable_seqscan = off"));
    }
  }

  /**
   * Opens a transaction if SQLite has rolled back by itself, as on a full disk, which its driver
   * does not notice. A savepoint would do that too, but copies each changed page to a temporary
   * file.
   */
  void ensureTransaction(Connection connection) throws SQLException {
    if (this == SQLITE) {
      try {
        SqlTables.execute(connection, List.of("BEGIN"));
      } catch (SQLException e) {
        if (!String.valueOf(e.getMessage()).contains("within a transaction")) {
          throw e;
        }
      }
    }
  }

  /** Returns how many calls may run at once, without readers locking the writer out. */
  int connections(Connection connection) throws SQLException {
    if (this != SQLITE) {
      return this == POSTGRESQL ? 4 : 1;
    }
    return has(connection, "journal_mode", "wal") && has(connection, "locking_mode", "normal")
        ? WAL_CONNECTIONS
        : 1;
  }

  private static boolean has(Connection connection, String pragma, String value)
      throws SQLException {
    return value.equals(SqlTables.value(connection, "PRAGMA " + pragma));
  }

  /**
   * Returns whether a crash can leave a partial transaction on disk. That applies to an H2 file
   * with a nonzero WRITE_DELAY, whose background writer can save a table without the matching undo
   * log.
   */
  boolean savesPartialTransactions(Connection connection) throws SQLException {
    if (this != H2) {
      return false;
    }
    try (Statement select = connection.createStatement();
        ResultSet rows =
            select.executeQuery(
                "SELECT 1 FROM INFORMATION_SCHEMA.SETTINGS WHERE SETTING_NAME = 'WRITE_DELAY'"
                    + " AND SETTING_VALUE <> '0' AND DATABASE_PATH() IS NOT NULL")) {
      return rows.next();
    }
  }

  /** Returns the files that an embedded database may have on this machine. */
  List<Path> files(Connection connection) throws SQLException {
    return switch (this) {
      case SQLITE ->
          files(
              SqlTables.value(connection, "SELECT file FROM pragma_database_list WHERE seq = 0"),
              List.of("", "-wal", "-shm", "-journal"));
      case H2 ->
          connection.getMetaData().getURL().matches("jdbc:h2:(tcp|ssl):.*")
              ? List.of()
              : files(
                  SqlTables.value(connection, "SELECT DATABASE_PATH()"),
                  List.of(".mv.db", ".trace.db"));
      case POSTGRESQL -> List.of();
    };
  }

  private static List<Path> files(String name, List<String> suffixes) {
    try {
      return name.isEmpty()
          ? List.of()
          : suffixes.stream().map(end -> Path.of(name + end)).toList();
    } catch (InvalidPathException _) {
      return List.of(); // One of H2's own file systems, such as memFS:.
    }
  }

  /** Finds a dialect by the name of its product or URL scheme. */
  static Optional<SqlDialect> named(String name) {
    return Stream.of(values()).filter(each -> each.name().equalsIgnoreCase(name)).findFirst();
  }
}
