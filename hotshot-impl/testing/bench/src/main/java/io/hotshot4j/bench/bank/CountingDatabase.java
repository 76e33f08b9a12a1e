package io.hotshot4j.bench.bank;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** A minimal connection pool that counts statements and the rows that they change. */
final class CountingDatabase {
  private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();
  private final String url;
  private final Counts counts;

  CountingDatabase(String url, Counts counts) {
    this.url = url;
    this.counts = counts;
  }

  DataSource source() {
    return proxy(
        DataSource.class,
        (_, method, arguments) ->
            method.getName().equals("getConnection") ? borrow() : call(this, method, arguments));
  }

  private Connection borrow() throws SQLException {
    Connection kept = idle.poll();
    Connection real = kept != null ? kept : DriverManager.getConnection(url);
    return proxy(
        Connection.class,
        (_, method, arguments) -> {
          if (method.getName().equals("close")) {
            idle.push(real);
            return null;
          }
          Object result = call(real, method, arguments);
          return result instanceof Statement statement
              ? counting(method.getReturnType(), statement, sql(arguments, ""))
              : result;
        });
  }

  private Object counting(Class<?> type, Statement statement, String prepared) {
    return proxy(
        type,
        (_, method, arguments) -> {
          Object result = call(statement, method, arguments);
          if (method.getName().startsWith("execute")) {
            count(sql(arguments, prepared), statement, result);
          }
          return result;
        });
  }

  private void count(String sql, Statement statement, Object result) throws SQLException {
    long[] rows;
    if (result instanceof int[] batch) {
      rows = IntStream.of(batch).asLongStream().toArray();
    } else if (result instanceof long[] batch) {
      rows = batch;
    } else if (result instanceof Number changed) {
      rows = new long[] {changed.longValue()};
    } else {
      rows = new long[] {result.equals(false) ? statement.getUpdateCount() : 0};
    }
    counts.add(Count.STATEMENTS, rows.length);
    if (sql.startsWith("INSERT")) {
      counts.add(Count.ROWS_INSERTED, LongStream.of(rows).sum());
    } else if (sql.startsWith("DELETE")) {
      counts.add(Count.ROWS_DELETED, LongStream.of(rows).sum());
    }
  }

  private static String sql(Object @Nullable [] arguments, String otherwise) {
    return arguments != null && arguments[0] instanceof String sql ? sql : otherwise;
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    ClassLoader loader = CountingDatabase.class.getClassLoader();
    return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, handler));
  }

  private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }
}
