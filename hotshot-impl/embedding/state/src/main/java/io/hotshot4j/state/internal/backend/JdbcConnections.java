package io.hotshot4j.state.internal.backend;

import io.hotshot4j.support.internal.jdbc.ConnectionWatchdog;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Runs work on a connection. A pool gets its connection back after each call, with the same
 * settings. Unpooled connections are kept, because opening one is slow, and closing the last one
 * discards an in-memory database.
 */
final class JdbcConnections {
  /**
   * The class names of the drivers' own connections, which identify a connection as unpooled. Pools
   * wrap or extend these classes.
   */
  private static final Set<String> UNPOOLED =
      Set.of(
          "org.sqlite.jdbc4.JDBC4Connection",
          "org.h2.jdbc.JdbcConnection",
          "org.postgresql.jdbc.PgConnection");

  interface Source {
    Connection open() throws SQLException;
  }

  interface Work<T> {
    T run(ConnectionLease lease) throws SQLException, IOException;
  }

  private final Source source;
  private final ConnectionWatchdog watchdog;
  private final PostgresSessionSafetyChecks guard;
  private final Deque<Connection> idle = new ArrayDeque<>();

  /**
   * Limits the number of concurrent calls. It has one permit until the type of the database is
   * known.
   */
  private final Semaphore turns = new Semaphore(1, true);

  private volatile String name;
  private volatile @Nullable SqlDialect identified;
  private volatile WeakReference<Connection> lastOpened = new WeakReference<>(null);

  /**
   * Whether the data source returns the same connection object again, and so could not replace an
   * aborted connection.
   */
  private volatile boolean isSingle;

  private boolean closed;

  /** A server that makes no progress for {@code silenceMillis} counts as unreachable. */
  JdbcConnections(Source source, String name, int silenceMillis) {
    this.source = source;
    this.watchdog = new ConnectionWatchdog(silenceMillis);
    this.guard = new PostgresSessionSafetyChecks(watchdog);
    this.name = name;
  }

  /** Runs work once, and in one transaction if it writes. */
  <T> T use(boolean writes, Work<T> work) throws SQLException, IOException, InterruptedException {
    turns.acquire();
    try {
      Connection kept = takeIdle();
      Connection connection = kept != null ? kept : open();
      // Lock the connection: a data source may give every caller the same one, and a read would
      // then roll back a write.
      synchronized (connection) {
        return useOn(connection, writes, work);
      }
    } finally {
      turns.release();
    }
  }

  /**
   * Opens a connection, with the watchdog's timeout if opening may hang. A pool needs no watchdog,
   * because it has its own timeout and must be quick, nor does an embedded database, which has no
   * handshake.
   */
  private Connection open() throws SQLException, InterruptedException {
    SqlDialect dialect = identified;
    boolean mayHang = dialect == null || dialect == SqlDialect.POSTGRESQL && !guard.hasSeenPool();
    Connection opened = mayHang ? watchdog.open(source::open) : source.open();
    isSingle = lastOpened.refersTo(opened);
    lastOpened = new WeakReference<>(opened);
    return opened;
  }

  private <T> T useOn(Connection connection, boolean writes, Work<T> work)
      throws SQLException, IOException {
    boolean isReusable = false;
    try {
      ConnectionLease lease = new ConnectionLease(connection, identify(connection));
      try {
        lease.begin(writes, guard);
        T result = work.run(lease);
        if (writes) {
          // Do not commit after close(). If close() comes after this check, the next start waits
          // for this transaction's locks, and so sees the commit.
          requireOpen();
          lease.commit();
        }
        isReusable = true;
        return result;
      } catch (SQLException e) {
        if (!isSingle) {
          lease.onFailure(e);
        }
        throw e;
      } finally {
        isReusable = lease.end(isReusable);
      }
    } finally {
      if (!isReusable || !UNPOOLED.contains(connection.getClass().getName()) || !keep(connection)) {
        ConnectionWatchdog.release(connection);
        // Close the idle connections too: if this one broke, they probably did as well, and each
        // could take a timeout to find out.
        dropIdle();
      }
    }
  }

  private SqlDialect identify(Connection connection) throws SQLException, IOException {
    SqlDialect dialect = identified;
    if (dialect == null) {
      DatabaseMetaData database = connection.getMetaData();
      String product = database.getDatabaseProductName();
      dialect =
          SqlDialect.named(product)
              .orElseThrow(() ->
                  new IOException(
                      product
                          + " is not supported. Use SQLite, H2 or PostgreSQL, or implement StateBackend"));
      name = JdbcUrls.display(Objects.requireNonNullElse(database.getURL(), product));
      int connections = dialect.connections(connection);
      identified = dialect;
      turns.release(connections - 1);
    }
    return dialect;
  }

  private synchronized void requireOpen() throws IOException {
    if (closed) {
      throw new IOException("the backend is closed; create a new one for each start of a node");
    }
  }

  private synchronized @Nullable Connection takeIdle() throws IOException {
    requireOpen();
    return idle.poll();
  }

  private synchronized boolean keep(Connection connection) {
    return !closed && idle.offerFirst(connection);
  }

  private synchronized void dropIdle() {
    idle.forEach(ConnectionWatchdog::release);
    idle.clear();
  }

  /**
   * Closes the idle connections and rejects further calls. A connection in use is closed when its
   * call ends, without a commit.
   */
  synchronized void close() {
    closed = true;
    dropIdle();
  }

  @Override
  public String toString() {
    return name;
  }
}
