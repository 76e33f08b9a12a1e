package io.hotshot4j.support.internal.jdbc;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Gives access to the PostgreSQL driver's physical connection beneath any pool. It uses reflection
 * because the driver is optional.
 */
public final class PgDriverAccess {
  private static final String INTERFACE = "org.postgresql.PGConnection";

  private record Api(Class<?> type, Method process, Method getThreshold, Method setThreshold) {}

  /** Looks for the driver once for each class of connection. Thread-safe. */
  public static final class Finder {
    private final Map<Class<?>, Optional<Api>> known = new ConcurrentHashMap<>();

    /** Creates a finder for the connections of one data source. */
    public Finder() {}

    /**
     * Returns the PostgreSQL connection beneath a JDBC connection, or empty if the driver is
     * another one or a wrapper hides it.
     */
    public Optional<PgDriverAccess> find(Connection connection) throws SQLException {
      if (!known.containsKey(connection.getClass())) {
        known.put(connection.getClass(), lookUp(connection));
      }
      Optional<Api> api = known.getOrDefault(connection.getClass(), Optional.empty());
      return api.isEmpty()
          ? Optional.empty()
          : Optional.of(new PgDriverAccess(api.get(), connection.unwrap(api.get().type())));
    }
  }

  private final Api api;
  private final Object physical;

  private PgDriverAccess(Api api, Object physical) {
    this.api = api;
    this.physical = physical;
  }

  private static Optional<Api> lookUp(Connection connection) throws SQLException {
    for (ClassLoader loader :
        Stream.of(
                connection.getClass().getClassLoader(),
                PgDriverAccess.class.getClassLoader(),
                Thread.currentThread().getContextClassLoader())
            .filter(Objects::nonNull)
            .toList()) {
      try {
        Class<?> type = loader.loadClass(INTERFACE);
        if (connection.isWrapperFor(type)) {
          return Optional.of(
              new Api(
                  type,
                  type.getMethod("getBackendPID"),
                  type.getMethod("getPrepareThreshold"),
                  type.getMethod("setPrepareThreshold", int.class)));
        }
      } catch (ClassNotFoundException | SQLFeatureNotSupportedException _) {
        // Ignored: the next class loader may have the driver.
      } catch (NoSuchMethodException e) {
        throw unsupported(e);
      }
    }
    return Optional.empty();
  }

  /** Returns an object that identifies the physical connection, however often a pool lends it. */
  public Object identity() {
    return physical;
  }

  /** Returns the id of the server's process, as it was announced in the handshake. */
  int announcedProcess() throws SQLException {
    return number(api.process());
  }

  /**
   * Returns the number of executions after which the driver prepares a statement on the server; 0
   * for never.
   */
  public int prepareThreshold() throws SQLException {
    return number(api.getThreshold());
  }

  /**
   * Sets the number of executions after which the driver prepares a statement on the server. It
   * applies to statements created afterwards, and to commits.
   */
  public void setPrepareThreshold(int runs) throws SQLException {
    try {
      api.setThreshold().invoke(physical, runs);
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  private int number(Method method) throws SQLException {
    try {
      return (Integer) method.invoke(physical);
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  private static SQLException unsupported(ReflectiveOperationException cause) {
    return new SQLException("unsupported PostgreSQL driver", cause);
  }
}
