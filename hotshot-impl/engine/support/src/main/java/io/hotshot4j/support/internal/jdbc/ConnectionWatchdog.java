package io.hotshot4j.support.internal.jdbc;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Limits the two waits that a connection's network timeout does not cover: opening it, and sending
 * to a server that does not read. It needs only JDBC, so it works with any data source.
 * Thread-safe.
 */
public final class ConnectionWatchdog {
  /**
   * The maximum number of concurrent connection attempts. An attempt that timed out keeps its
   * thread and socket until the driver returns.
   */
  private static final int MAX_OPENING = 64;

  /**
   * The timer for all timeouts. It is static because the driver creates {@link
   * WriteTimeoutSocketFactory} by name. Its thread ends when idle.
   */
  private static final ScheduledThreadPoolExecutor TIMER =
      new ScheduledThreadPoolExecutor(1, DaemonThreads.named("hotshot-database-timeouts"));

  static {
    TIMER.setRemoveOnCancelPolicy(true);
    TIMER.setKeepAliveTime(1, TimeUnit.SECONDS);
    TIMER.allowCoreThreadTimeOut(true);
  }

  private final int millis;
  private final Semaphore opening = new Semaphore(MAX_OPENING);

  /** Creates a watchdog with this timeout for opening a connection and for each statement. */
  public ConnectionWatchdog(int millis) {
    this.millis = millis;
  }

  /** Returns the timeout in milliseconds for opening a connection and for each statement. */
  public int millis() {
    return millis;
  }

  static Future<?> after(long millis, Runnable task) {
    return TIMER.schedule(task, millis, TimeUnit.MILLISECONDS);
  }

  /** Opens a connection on another thread. One that arrives too late is closed. */
  public Connection open(Callable<Connection> source) throws SQLException, InterruptedException {
    if (!opening.tryAcquire()) {
      throw new SQLTimeoutException(MAX_OPENING + " attempts to connect have not ended", "08001");
    }
    CompletableFuture<Connection> result = new CompletableFuture<>();
    DaemonThreads.start("hotshot-database-connect", () -> connect(source, result));
    try {
      return result.get(millis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof SQLException failure) {
        throw failure;
      }
      throw e.getCause() instanceof RuntimeException it ? it : new IllegalStateException(e);
    } catch (TimeoutException _) {
      var _ = result.thenAccept(ConnectionWatchdog::release);
      throw new SQLTimeoutException("no connection within " + millis / 1000 + " s", "08001");
    } catch (InterruptedException e) {
      var _ = result.thenAccept(ConnectionWatchdog::release);
      throw e;
    }
  }

  private void connect(Callable<Connection> source, CompletableFuture<Connection> result) {
    try {
      result.complete(source.call());
    } catch (Exception | LinkageError e) {
      // Failure policy: the exception is passed to the caller of open.
      result.completeExceptionally(e);
    } finally {
      opening.release();
    }
  }

  /** Closes a connection whose work is over, or returns it to its pool. */
  public static void release(Connection connection) {
    try {
      connection.close();
    } catch (SQLException _) {
      // Ignored: the connection's work is done, so a failure to close it changes no result.
    }
  }

  /**
   * Returns a view of a connection that aborts it if a statement takes too long. A longer network
   * timeout extends the limit. With TLS, the abort itself waits until the blocked send has failed.
   */
  public Connection watch(Connection connection) throws SQLException {
    long limit = Math.max(millis, connection.getNetworkTimeout());
    Runnable expire = () -> DaemonThreads.start("hotshot-database-abort", () -> abort(connection));
    return proxy(
        Connection.class,
        (_, method, arguments) -> {
          Object result = call(connection, method, arguments);
          return result instanceof Statement statement
              ? proxy(method.getReturnType(), timed(statement, limit, expire))
              : result;
        });
  }

  private static InvocationHandler timed(Statement statement, long limit, Runnable expire) {
    return (_, method, arguments) -> {
      if (!method.getName().startsWith("execute")) {
        return call(statement, method, arguments);
      }
      Future<?> expiry = after(limit, expire);
      try {
        return call(statement, method, arguments);
      } finally {
        expiry.cancel(false);
      }
    };
  }

  /** Ends the physical connection. Closing it would only return it to a pool. */
  public static void abort(Connection connection) {
    try {
      connection.abort(Runnable::run);
    } catch (SQLException _) {
      // Ignored: the connection is closed already, or its pool does not allow aborting it.
    }
  }

  private static @Nullable Object call(Object target, Method method, Object @Nullable [] arguments)
      throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    ClassLoader loader = ConnectionWatchdog.class.getClassLoader();
    return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, handler));
  }
}
