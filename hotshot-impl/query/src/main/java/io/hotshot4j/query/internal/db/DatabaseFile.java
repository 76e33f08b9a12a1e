package io.hotshot4j.query.internal.db;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.file.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Opens the SQLite database of a directory, and makes it anew if it is damaged: all it holds is in
 * the chain too. One connection writes at a time; the others read beside it.
 */
final class DatabaseFile {
  private static final Logger LOG = LoggerFactory.getLogger(DatabaseFile.class);

  private static final int CONNECTIONS = 16;

  /** The file, and what SQLite keeps beside it while it is open. */
  private static final List<String> FILES =
      List.of("chain.sqlite", "chain.sqlite-wal", "chain.sqlite-shm");

  /** Left by a query that met damage; the next start makes the database anew. */
  private static final String DAMAGED = "chain.damaged";

  private static final List<SQLiteErrorCode> DAMAGE =
      List.of(SQLiteErrorCode.SQLITE_CORRUPT, SQLiteErrorCode.SQLITE_NOTADB);

  private DatabaseFile() {}

  /** In memory: gone when closed, and everybody takes turns on the one connection. */
  static HikariDataSource inMemory() {
    HikariDataSource pool = pool(source(new SQLiteConfig(), "jdbc:sqlite::memory:"), 1, () -> {});
    try (Connection connection = pool.getConnection()) {
      Schema.create(connection, new SqliteDialect(Optional.empty()));
      return pool;
    } catch (SQLException e) {
      pool.close();
      throw new QueryException("cannot create an in-memory query database: " + e.getMessage(), e);
    }
  }

  /**
   * In the files of a directory, made if missing. It is locked until the pool is closed.
   *
   * @throws QueryException if it cannot be used
   */
  static HikariDataSource inDirectory(Path directory) {
    try {
      if (!Files.isDirectory(directory)) {
        Files.createDirectories(directory);
      }
      // A second FileIndex would miss the entries of the first, and delete its new files.
      DirectoryLock lock =
          DirectoryLock.tryLock(directory, "chain.lock").orElseThrow(() -> inUse(directory));
      try {
        repair(directory);
        return pool(source(directory), CONNECTIONS, () -> release(lock));
      } catch (IOException | SQLException | RuntimeException e) {
        release(lock);
        throw e;
      }
    } catch (IOException | SQLException e) {
      throw new QueryException(
          "cannot open the query database in " + directory + ": " + e.getMessage(), e);
    }
  }

  private static QueryException inUse(Path directory) {
    return new QueryException(
        ("the query database in %s is already open in this or another process; close it there"
                + " first, or use another directory")
            .formatted(directory));
  }

  private static void release(DirectoryLock lock) {
    try {
      lock.close();
    } catch (IOException e) {
      LOG.debug("cannot release the lock: {}", e.toString());
    }
  }

  private static void repair(Path directory) throws IOException, SQLException {
    Optional<String> defect = defect(directory);
    if (defect.isPresent()) {
      LOG.warn("rebuilding the query database in {} from the chain: {}", directory, defect.get());
      renew(directory);
    }
  }

  /** Why the database has to be made again; it exists after this. */
  private static Optional<String> defect(Path directory) throws SQLException {
    if (isNotedAsDamaged(directory)) {
      return Optional.of("it is damaged");
    }
    try (Connection connection = source(directory).getConnection()) {
      Compaction.prepare(connection);
      String version = Schema.createInFile(connection);
      return version.equals(Schema.FILE_VERSION)
          ? Optional.empty()
          : Optional.of("its schema version is " + version + ", expected " + Schema.FILE_VERSION);
    } catch (SQLException e) {
      if (isDamage(e)) {
        return Optional.of(String.valueOf(e.getMessage()));
      }
      throw e;
    }
  }

  /** Has the next start make the database anew if a failure says that it is damaged. */
  static void noteDamage(Path directory, SQLException failure) {
    if (isDamage(failure)) {
      noteDamaged(directory, failure);
    }
  }

  /** Has the next start rebuild the database. */
  static void noteDamaged(Path directory, Exception failure) {
    try {
      Files.writeString(directory.resolve(DAMAGED), failure + System.lineSeparator());
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  static boolean isNotedAsDamaged(Path directory) {
    return Files.exists(directory.resolve(DAMAGED));
  }

  private static boolean isDamage(SQLException e) {
    return e instanceof SQLiteException failure
        && DAMAGE.stream().anyMatch(code -> (failure.getResultCode().code & 0xff) == code.code);
  }

  private static void renew(Path directory) throws IOException, SQLException {
    for (String name : FILES) {
      Files.deleteIfExists(directory.resolve(name));
    }
    try (Connection connection = source(directory).getConnection()) {
      Compaction.prepare(connection);
      Schema.createInFile(connection);
    }
    Files.deleteIfExists(directory.resolve(DAMAGED));
  }

  private static SQLiteDataSource source(Path directory) {
    SQLiteConfig config = new SQLiteConfig();
    config.setJournalMode(SQLiteConfig.JournalMode.WAL);
    // Survives the process. What a loss of power takes is told again from the chain.
    config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
    config.setTransactionMode(SQLiteConfig.TransactionMode.IMMEDIATE);
    config.setBusyTimeout(10_000);
    config.setJournalSizeLimit(16 << 20);
    // As a URI, since any character may stand in a path.
    return source(config, "jdbc:sqlite:" + directory.resolve(FILES.get(0)).toUri());
  }

  private static SQLiteDataSource source(SQLiteConfig config, String url) {
    // Otherwise the driver runs a query after each insert.
    config.setGetGeneratedKeys(false);
    SQLiteDataSource source =
        new SQLiteDataSource(config) {
          @Override
          public Connection getConnection() throws SQLException {
            return StatementCache.around(super.getConnection());
          }
        };
    source.setUrl(url);
    return source;
  }

  private static HikariDataSource pool(SQLiteDataSource source, int connections, Runnable onClose) {
    HikariConfig config = new HikariConfig();
    config.setDataSource(source);
    config.setPoolName("query");
    // A checkpoint makes its block wait for the disk. At 12 MiB fewer than 1 in 200 small ones do.
    config.setConnectionInitSql("PRAGMA wal_autocheckpoint = 3000");
    config.setMaximumPoolSize(connections);
    config.setMinimumIdle(1);
    if (connections == 1) {
      // The database would go with its connection.
      config.setMaxLifetime(0);
      config.setIdleTimeout(0);
    }
    return new HikariDataSource(config) {
      @Override
      public void close() {
        super.close();
        onClose.run();
      }
    };
  }
}
