package io.hotshot4j.query.internal.db;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes a connection reuse its prepared statements. Neither SQLite's driver nor the pool does, and
 * compiling a statement takes longer than running it. One thread uses a connection at a time.
 */
final class StatementCache implements InvocationHandler {
  private final Connection connection;

  /**
   * The prepared statements that are not in use, by their SQL. The texts are constants, so there
   * are few. They close with the connection.
   */
  private final Map<String, PreparedStatement> idle = new HashMap<>();

  private StatementCache(Connection connection) {
    this.connection = connection;
  }

  static Connection around(Connection connection) {
    return proxy(Connection.class, new StatementCache(connection));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (method.getName().equals("prepareStatement")
        && arguments != null
        && arguments.length == 1
        && arguments[0] instanceof String sql) {
      PreparedStatement kept = idle.remove(sql);
      return kept != null
          ? kept
          : proxy(PreparedStatement.class, new Reused(sql, connection.prepareStatement(sql)));
    }
    return forward(connection, method, arguments);
  }

  private final class Reused implements InvocationHandler {
    private final String sql;
    private final PreparedStatement statement;

    /**
     * Whether a call on this prepared statement has failed. The statement is then not reused, since
     * the driver releases it after some errors.
     */
    private boolean hasFailed;

    Reused(String sql, PreparedStatement statement) {
      this.sql = sql;
      this.statement = statement;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
        throws Throwable {
      if (method.getName().equals("close") && !hasFailed && !idle.containsKey(sql)) {
        statement.clearBatch();
        statement.clearParameters();
        idle.put(sql, (PreparedStatement) proxy);
        return null;
      }
      try {
        return forward(statement, method, arguments);
      } catch (Throwable e) {
        hasFailed = true;
        throw e;
      }
    }
  }

  private static @Nullable Object forward(
      Object target, Method method, Object @Nullable [] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause() == null ? e : e.getCause();
    }
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    ClassLoader loader = StatementCache.class.getClassLoader();
    return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, handler));
  }
}
