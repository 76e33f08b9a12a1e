package io.hotshot4j.state.internal.backend;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.file.PrivateFiles;
import io.hotshot4j.support.internal.jdbc.DatabaseAddress;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;

/** Keeps the records in a SQL database, with one transaction for each update. */
public final class JdbcBackend implements StateBackend {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(JdbcBackend.class);
  private static final int SILENCE_SECONDS = 60;

  private final JdbcConnections connections;
  private final String prefix;
  private final SqlTables tables;
  private final TransientFailureRetries retries;
  private volatile boolean hasOpened;

  JdbcBackend(JdbcConnections connections, String prefix, TransientFailureRetries retries) {
    this.connections = connections;
    this.prefix = prefix;
    this.tables = new SqlTables(prefix);
    this.retries = retries;
  }

  /** Returns a backend that connects on first use. */
  public static JdbcBackend of(DataSource source, String prefix) {
    // The URL is known only after connecting, and toString of a data source may show its password.
    String name = "of " + source.getClass().getName();
    return of(source::getConnection, name, prefix);
  }

  /** Returns a backend that connects on first use. */
  public static JdbcBackend of(String url, String prefix) {
    JdbcUrls.check(url);
    String name = JdbcUrls.display(url);
    if (!url.startsWith("jdbc:postgresql:")) {
      return of(() -> DriverManager.getConnection(url), name, prefix);
    }
    var address = new DatabaseAddress(url, Optional.empty(), "hotshot4j state", SILENCE_SECONDS);
    return of(() -> connect(address), name, prefix);
  }

  private static JdbcBackend of(JdbcConnections.Source source, String name, String prefix) {
    JdbcConnections connections = new JdbcConnections(source, name, 1000 * SILENCE_SECONDS);
    return new JdbcBackend(connections, prefix, new TransientFailureRetries());
  }

  private static Connection connect(DatabaseAddress address) throws SQLException {
    Connection connection = address.connect();
    try {
      connection.setNetworkTimeout(Runnable::run, address.silenceMillis());
      return connection;
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  /**
   * Returns a backend that shares this one's connections but does not retry, for a caller that
   * repeats failed calls itself.
   */
  JdbcBackend withoutRetries() {
    return new JdbcBackend(connections, prefix, TransientFailureRetries.none());
  }

  @Override
  public Optional<Bytes> head() throws IOException {
    if (retries.repeats) {
      query(loan -> loan.dialect().files(loan.connection())).forEach(PrivateFiles::restrict);
    }
    // Warn only at startup, which is the only time that the backend has retries enabled.
    if (retries.repeats
        && query(loan -> loan.dialect().savesPartialTransactions(loan.connection()))) {
      LOG.get().warn("A crash can damage the state in {}; add ;WRITE_DELAY=0 to its URL", this);
    }
    // Look for the head row and create missing tables in separate transactions, because querying a
    // missing table aborts a PostgreSQL transaction.
    Optional<SqlTables.Row> found = query(loan -> tables.findHead(loan.connection()));
    if (found.isPresent() && retries.repeats && !hasOpened) {
      // Wait for the lock on the head row, because the backend of a closed node may still be
      // committing.
      found = Optional.of(transact(loan -> tables.awaitHead(loan.connection(), loan.dialect())));
    }
    hasOpened = true;
    if (found.isPresent()) {
      return found.get().head();
    }
    if (query(loan -> tables.hasRecords(loan.connection()))) {
      throw tables.headless();
    }
    return transact(loan -> tables.create(loan.connection(), loan.dialect())).head();
  }

  @Override
  public Map<Long, Bytes> read(List<Long> ids) throws IOException {
    return query(loan -> tables.read(loan.connection(), ids));
  }

  @Override
  public void write(Update update) throws IOException {
    write(update, false);
  }

  @Override
  public boolean writeDurably(Update update) throws IOException {
    return write(update, true);
  }

  private boolean write(Update update, boolean syncs) throws IOException {
    AtomicBoolean mayHaveCommitted = new AtomicBoolean();
    return transact(loan -> {
      Connection connection = loan.connection();
      SqlDialect dialect = loan.dialect();
      boolean isDurable = syncs && DurableCommitEnforcer.request(loan, prefix);
      dialect.beforeWrite(connection);
      // Compare and swap the row that identifies the latest state. If an earlier attempt is
      // still committing, its lock on that row makes this wait for the outcome.
      if (tables.swapHead(connection, update)) {
        tables.remove(connection, update.removed(), dialect.rowsPerDelete);
        tables.add(connection, dialect, update.added());
        mayHaveCommitted.set(true);
        return isDurable;
      }
      SqlTables.Row found = tables.head(connection);
      if (!mayHaveCommitted.get() || !found.head().equals(Optional.of(update.head()))) {
        throw conflict(found);
      }
      // An earlier attempt has committed. It is not known to be durable, since it may be
      // visible before it is replicated.
      return false;
    });
  }

  private static IOException conflict(SqlTables.Row found) {
    return new HeadConflictException(
        "its head, at height "
            + found.height()
            + ", is not the one that this node last saw."
            + " If another node uses these tables, give each its own database or table prefix");
  }

  private <T> T query(JdbcConnections.Work<T> work) throws IOException {
    return retries.run(this, () -> connections.use(false, work));
  }

  private <T> T transact(JdbcConnections.Work<T> work) throws IOException {
    return retries.run(this, () -> connections.use(true, work));
  }

  @Override
  public void close() {
    connections.close();
  }

  @Override
  public String toString() {
    return "the database " + connections + " (tables " + prefix + "*)";
  }
}
