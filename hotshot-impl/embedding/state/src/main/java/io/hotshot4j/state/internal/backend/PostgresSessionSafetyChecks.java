package io.hotshot4j.state.internal.backend;

import io.hotshot4j.support.internal.jdbc.ConnectionWatchdog;
import io.hotshot4j.support.internal.jdbc.DatabaseAddress;
import io.hotshot4j.support.internal.jdbc.PgDriverAccess;
import io.hotshot4j.support.internal.jdbc.PostgresSessionInfo;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Protects each use of a connection from poolers, standbys and silent servers. Thread-safe. */
final class PostgresSessionSafetyChecks {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(PostgresSessionSafetyChecks.class);

  private final ConnectionWatchdog watchdog;
  private final PgDriverAccess.Finder drivers = new PgDriverAccess.Finder();
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  /**
   * The sessions that have passed the checks, keyed by physical connection. With this cache, a read
   * through the host application's pool takes only one round trip.
   */
  private final Map<Object, PostgresSessionInfo> admitted =
      Collections.synchronizedMap(new WeakHashMap<>());

  private volatile boolean hasSeenPool;

  PostgresSessionSafetyChecks(ConnectionWatchdog watchdog) {
    this.watchdog = watchdog;
  }

  /**
   * Returns whether the data source is known to be a pool, because it has lent the same physical
   * connection twice, in a wrapper.
   */
  boolean hasSeenPool() {
    return hasSeenPool;
  }

  /**
   * Checks the server's session, sets the connection's timeout for this lease, and returns the
   * connection on which to run the lease's statements.
   */
  Connection protect(ConnectionLease lease, boolean writes) throws SQLException {
    Connection connection = lease.connection();
    if (connection.getNetworkTimeout() == 0) {
      lease.atEnd(() -> connection.setNetworkTimeout(Runnable::run, 0));
      connection.setNetworkTimeout(Runnable::run, watchdog.millis());
    }
    Optional<PgDriverAccess> driver = drivers.find(connection);
    if (driver.isPresent()) {
      int threshold = driver.get().prepareThreshold();
      lease.atEnd(() -> driver.get().setPrepareThreshold(threshold));
    }
    Object identity = driver.map(PgDriverAccess::identity).orElse(connection);
    PostgresSessionInfo session = admitted.get(identity);
    if (session == null) {
      admitted.put(identity, admit(connection));
    } else if (driver.isPresent()) {
      if (!identity.equals(connection)) {
        hasSeenPool = true;
      }
      if (session.isPooled()) {
        driver.get().setPrepareThreshold(0);
      }
    }
    // Only writes need the watchdog. A read's query fits into the socket's buffer, so sending it
    // cannot block.
    return writes ? watchdog.watch(connection) : connection;
  }

  /**
   * Checks a new connection's session, and warns once if a pooler ignores the URL's {@code
   * currentSchema}. It neither changes the schema nor rejects the connection for that, because the
   * node may already have its state in the other schema.
   */
  private PostgresSessionInfo admit(Connection connection) throws SQLException {
    PostgresSessionInfo session = PostgresSessionInfo.admit(connection);
    String url = String.valueOf(connection.getMetaData().getURL());
    Optional<String> ignored = DatabaseAddress.schemaOf(url).filter(session::ignores);
    if (ignored.isPresent() && !hasWarned.getAndSet(true)) {
      LOG.get()
          .warn(
              "The pooler at {} ignores currentSchema={}, so the state is in the schema {}. Remove the"
                  + " parameter, and give each node its own table prefix, or a role with its own search_path",
              JdbcUrls.display(url),
              ignored.get(),
              session.schema().orElse(session.searchPath()));
    }
    return session;
  }
}
