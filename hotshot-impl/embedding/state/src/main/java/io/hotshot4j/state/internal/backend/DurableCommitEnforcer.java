package io.hotshot4j.state.internal.backend;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Makes one transaction survive a power failure, if the database's settings allow it. */
final class DurableCommitEnforcer {
  /**
   * PostgreSQL statement that enables a synchronous commit for this transaction if {@code
   * synchronous_commit} is off. All other values already flush the commit on the server itself.
   */
  private static final String FLUSH =
      "SELECT set_config('synchronous_commit', 'local', true)"
          + " WHERE current_setting('synchronous_commit') = 'off'";

  /**
   * PostgreSQL query that returns a row if a commit survives a crash or a failover. It rules out
   * unlogged tables, which a crash empties, and asynchronous standbys, which may lack the commit.
   */
  private static final String IS_SAFE =
      """
      SELECT 1 WHERE current_setting('fsync') = 'on' AND current_setting('full_page_writes') = 'on'
      AND NOT EXISTS (SELECT 1 FROM pg_class WHERE relpersistence <> 'p'
        AND oid IN ('%1$shead'::regclass, '%1$srecords'::regclass))
      AND (current_setting('synchronous_standby_names') <> ''
          AND current_setting('synchronous_commit') IN ('on', 'remote_apply')
        OR NOT EXISTS (SELECT 1 FROM pg_stat_replication r
            WHERE NOT EXISTS (SELECT 1 FROM pg_replication_slots s WHERE s.active_pid = r.pid))
          AND NOT EXISTS (SELECT 1 FROM pg_replication_slots WHERE slot_type = 'physical'))
      """;

  private DurableCommitEnforcer() {}

  /**
   * Asks the database to sync this transaction's commit to disk, and returns whether the commit
   * will be durable. Call it before the transaction's first change.
   */
  static boolean request(ConnectionLease lease, String tablePrefix) throws SQLException {
    return switch (lease.dialect()) {
      case SQLITE -> ofSqlite(lease);
      case POSTGRESQL -> {
        SqlTables.execute(lease.connection(), List.of(FLUSH));
        yield !SqlTables.value(lease.connection(), IS_SAFE.formatted(tablePrefix)).isEmpty();
      }
      case H2 -> false; // Only an administrator can make H2 sync its file.
    };
  }

  /**
   * Sets {@code synchronous = EXTRA} for this SQLite transaction, and returns whether it will be
   * durable. Returns false for a database without syncs or a journal on disk, because any later
   * write, also by the host application, can damage it. Unlike FULL, EXTRA syncs the deletion of a
   * rollback journal, which is the commit.
   */
  private static boolean ofSqlite(ConnectionLease lease) throws SQLException {
    Connection connection = lease.connection();
    String level = SqlTables.value(connection, "PRAGMA synchronous");
    String file = "SELECT file FROM pragma_database_list WHERE name = 'main'";
    if (level.equals("0")
        || SqlTables.value(connection, "PRAGMA journal_mode").matches("off|memory")
        || SqlTables.value(connection, file).isEmpty()) {
      return false;
    }
    // On macOS, a sync flushes the drive's cache only with fullfsync.
    String flush = SqlTables.value(connection, "PRAGMA fullfsync");
    // Roll back and begin again around each change of PRAGMA synchronous: it cannot change in a
    // transaction, and without autocommit the driver always has one open.
    lease.atEnd(() -> {
      SqlTables.execute(connection, List.of("ROLLBACK", "PRAGMA synchronous = " + level));
      copyToMainFile(connection);
      SqlTables.execute(connection, List.of("PRAGMA fullfsync = " + flush, "BEGIN"));
    });
    SqlTables.execute(
        connection,
        List.of("ROLLBACK", "PRAGMA synchronous = EXTRA", "PRAGMA fullfsync = ON", "BEGIN"));
    return true;
  }

  /**
   * Tries to checkpoint SQLite's write-ahead log into the main file, so that the only copy of the
   * state also survives the loss of the -wal file.
   */
  private static void copyToMainFile(Connection connection) {
    try {
      SqlTables.execute(connection, List.of("PRAGMA wal_checkpoint(PASSIVE)"));
    } catch (SQLException _) {
      // Ignore a failed checkpoint: the commit is already synced in the write-ahead log.
    }
  }
}
