package io.hotshot4j.query.internal.db;

import com.google.common.util.concurrent.Uninterruptibles;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.file.DirectoryLock;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;

/**
 * The SQLite database in a directory, which stays locked until this object is closed. Damaged files
 * are moved aside and replaced by empty ones. One connection writes at a time; the others read
 * beside it. Any thread may get a connection, and only the writer thread calls the other methods.
 */
final class DatabaseFile implements Pool {
  private static final Logger LOG = LoggerFactory.getLogger(DatabaseFile.class);
  private static final int CONNECTIONS = 16;

  /**
   * The database's files, in the order in which they are moved or deleted. The checksums go first:
   * without the database they would report it as lost. The database goes last, so that an
   * interrupted move continues into the same directory.
   */
  private static final List<String> FILES =
      List.of(PageSums.NAME, PageSums.LOG, PageSums.DATABASE + "-shm", PageSums.DATABASE);

  /**
   * The maximum number of 4 KiB blocks of the SQLite file whose checksums are verified when it is
   * opened, which takes about a second. The {@link Scrubber} verifies the whole file later.
   */
  private static final long VERIFIED_AT_START = (1L << 30) / PageSums.BLOCK_BYTES;

  /**
   * The largest file, in 4 KiB blocks, on which SQLite's integrity check runs at the start. The
   * check runs only if the file has no checksums yet.
   */
  private static final long INSPECTED_AT_START = (64L << 20) / PageSums.BLOCK_BYTES;

  private static final Duration READERS_TIMEOUT = Duration.ofSeconds(10);

  final Path directory;
  final Damage damage;
  private volatile DirectoryLock lock;
  private volatile @Nullable HikariDataSource pool;
  private volatile @Nullable Checkpoints checkpoints;
  private volatile boolean wasReplaced;

  private DatabaseFile(Path directory, DirectoryLock lock) {
    this.directory = directory;
    this.damage = new Damage(directory);
    this.lock = lock;
  }

  /**
   * Creates a database in memory, which is lost when closed. All callers share its one connection.
   */
  static Pool inMemory() {
    HikariDataSource pool = pool(source(new SQLiteConfig(), "jdbc:sqlite::memory:"), 1);
    try (Connection connection = pool.getConnection()) {
      Schema.create(connection, new SqliteDialect(Optional.empty()));
      return Pool.of(pool);
    } catch (SQLException e) {
      pool.close();
      throw new QueryException("cannot create an in-memory query database: " + e.getMessage(), e);
    }
  }

  /**
   * Opens the database in a directory, and creates both if they are missing.
   *
   * @throws QueryException if it cannot be used
   */
  static DatabaseFile inDirectory(Path directory) {
    try {
      DatabaseFile file = new DatabaseFile(directory, lock(directory));
      try {
        file.defect().ifPresent(file.damage::note);
        if (file.damage.found().isPresent()) {
          file.replace();
          file.damage.clear();
        }
        return file;
      } catch (IOException | SQLException | RuntimeException e) {
        file.close();
        throw e;
      }
    } catch (IOException | SQLException e) {
      throw new QueryException(
          "cannot open the query database in " + directory + ": " + e.getMessage(), e);
    }
  }

  /** Creates the directory if it is missing, and locks it. */
  private static DirectoryLock lock(Path directory) throws IOException {
    DurableFiles.createDirectories(directory);
    PrivateFiles.restrictDirectory(directory, "chain.");
    // A second FileIndex would miss the entries of the first, and delete its new files.
    return DirectoryLock.tryLock(directory, "chain.lock").orElseThrow(() -> inUse(directory));
  }

  private static QueryException inUse(Path directory) {
    return new QueryException(
        ("the query database in %s is already open in this or another process; close it there"
                + " first, or use another directory")
            .formatted(directory));
  }

  /** Opens the database, or returns why it has to be replaced. */
  private Optional<String> defect() throws IOException, SQLException {
    Optional<String> known = FileCheck.noted(directory);
    if (known.isPresent()) {
      return known;
    }
    try {
      return open();
    } catch (SQLException e) {
      shut();
      // A damaged file header causes many different errors, so check the checksums too.
      Optional<String> shown = Damage.shownBy(directory, e);
      return Optional.of(
          (shown.isPresent() ? shown : FileCheck.pages(directory)).orElseThrow(() -> e));
    }
  }

  private Optional<String> open() throws IOException, SQLException {
    boolean hasSums = Files.exists(directory.resolve(PageSums.NAME));
    // SQLite gives its other files the permissions of this one.
    PrivateFiles.prepare(directory.resolve(PageSums.DATABASE));
    Connection connection = source(directory).getConnection();
    Checkpoints opened;
    try {
      opened = new Checkpoints(directory, connection);
    } catch (IOException | SQLException e) {
      connection.close();
      throw e;
    }
    checkpoints = opened;
    checkpoint(opened::run);
    Optional<String> defect = Optional.empty();
    if (defect.isEmpty() && !hasSums && opened.blocks() <= INSPECTED_AT_START) {
      defect = FileCheck.structure(directory, connection);
    }
    long blocks = Math.min(opened.blocks(), VERIFIED_AT_START);
    for (long first = 0; first < blocks && defect.isEmpty(); first += PageSums.STEP) {
      defect = opened.verify(first);
    }
    if (defect.isPresent()) {
      return defect;
    }
    Compaction.prepare(connection);
    String version = Schema.createInFile(connection);
    pool = pool(source(directory), CONNECTIONS);
    return version.equals(Schema.FILE_VERSION)
        ? Optional.empty()
        : Optional.of("its schema version is " + version + ", expected " + Schema.FILE_VERSION);
  }

  /**
   * Replaces the database's files by those of an empty database. The caller then calls {@link
   * Damage#clear}.
   */
  void replace() throws IOException, SQLException {
    shut();
    wasReplaced = true;
    // The directory may have been deleted or replaced, and its lock with it.
    lock.close();
    lock = lock(directory);
    if (Files.exists(directory.resolve(PageSums.DATABASE))) {
      moveAside();
    }
    deleteFiles(directory);
    Optional<String> defect = open();
    if (defect.isPresent()) {
      throw new IOException(defect.get());
    }
  }

  /**
   * Moves the damaged files to a subdirectory, since they may hold the only copy of a block that
   * the consensus log has lost. Only two damaged databases are kept: the latest, and the first,
   * because all later ones were filled from that same log.
   */
  private void moveAside() throws IOException {
    Path aside = directory.resolve("replaced-first");
    if (Files.exists(aside.resolve(PageSums.DATABASE))) {
      aside = directory.resolve("replaced-last");
    }
    if (Files.exists(aside.resolve(PageSums.DATABASE))) {
      deleteFiles(aside);
    }
    DurableFiles.createDirectories(aside);
    for (String name : FILES) {
      if (Files.exists(directory.resolve(name))) {
        DurableFiles.rename(directory.resolve(name), aside.resolve(name));
      }
    }
    LOG.warn(
        "moved the old query database to {}; delete it once the new one has all blocks", aside);
  }

  private static void deleteFiles(Path directory) throws IOException {
    for (String name : FILES) {
      Files.deleteIfExists(directory.resolve(name));
    }
  }

  /** Returns whether the database's files have been replaced by empty ones since it was opened. */
  boolean wasReplaced() {
    return wasReplaced;
  }

  /**
   * Returns the object that runs write-ahead log checkpoints for the open SQLite file; empty while
   * the file is closed.
   */
  Optional<Checkpoints> checkpoints() {
    return Optional.ofNullable(checkpoints);
  }

  @Override
  public Connection getConnection() throws SQLException {
    return Optional.ofNullable(pool)
        .orElseThrow(() -> new SQLException("the database is closed"))
        .getConnection();
  }

  @Override
  public void evict(Connection connection) {
    Optional.ofNullable(pool).ifPresent(open -> open.evictConnection(connection));
  }

  @Override
  public void committed() {
    checkpoints().ifPresent(open -> checkpoint(open::runIfDue));
  }

  private interface Step {
    void run() throws IOException, SQLException;
  }

  /**
   * Runs a checkpoint step, and records any damage that it reveals. Other failures, such as a full
   * disk, are only logged: the write-ahead log keeps what was not copied.
   */
  private void checkpoint(Step step) {
    try {
      step.run();
    } catch (IOException | SQLException e) {
      LOG.debug("cannot run a checkpoint in {}: {}", directory, e.toString());
      if (e instanceof SQLException failure) {
        Damage.shownBy(directory, failure).ifPresent(damage::note);
      }
    }
  }

  /** Closes all connections, after waiting up to 10 seconds for the queries that use them. */
  private void shut() {
    HikariDataSource open = pool;
    pool = null;
    if (open != null) {
      long deadline = System.nanoTime() + READERS_TIMEOUT.toNanos();
      while (open.getHikariPoolMXBean().getActiveConnections() > 0
          && System.nanoTime() - deadline < 0) {
        Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(1));
      }
      open.close();
    }
    Checkpoints last = checkpoints;
    checkpoints = null;
    if (last != null) {
      checkpoint(last::run);
      checkpoint(last::close);
    }
  }

  @Override
  public void close() {
    shut();
    try {
      lock.close();
    } catch (IOException e) {
      LOG.debug("cannot release the lock: {}", e.toString());
    }
  }

  private static SQLiteDataSource source(Path directory) {
    SQLiteConfig config = new SQLiteConfig();
    config.setJournalMode(SQLiteConfig.JournalMode.WAL);
    // Commits survive a crash of the process. Those lost in a power failure are replayed from the
    // chain.
    config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
    config.enableFullSync(true); // On macOS, a plain sync does not flush the drive's cache.
    config.setTransactionMode(SQLiteConfig.TransactionMode.IMMEDIATE);
    config.setBusyTimeout(10_000);
    config.setJournalSizeLimit(16 << 20);
    // As a URI, since any character may stand in a path.
    return source(config, "jdbc:sqlite:" + directory.resolve(PageSums.DATABASE).toUri());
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

  private static HikariDataSource pool(SQLiteDataSource source, int connections) {
    HikariConfig config = new HikariConfig();
    config.setDataSource(source);
    config.setPoolName("query");
    // See Checkpoints.
    config.setConnectionInitSql("PRAGMA wal_autocheckpoint = 0");
    config.setMaximumPoolSize(connections);
    config.setMinimumIdle(1);
    if (connections == 1) {
      // Never retire the connection: closing it would delete an in-memory database.
      config.setMaxLifetime(0);
      config.setIdleTimeout(0);
    }
    return new HikariDataSource(config);
  }
}
