package io.hotshot4j.program.internal.http;

import io.javalin.http.Context;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Disconnects a client that reads a response too slowly while other requests wait for the {@link
 * Throttle} permit that it holds. A timer makes the checks, because the thread that writes the
 * response is blocked.
 *
 * <p>Only time in which the client has not read what was sent counts, so that a slow node is not
 * blamed on the client.
 *
 * <p>Threads: any.
 */
final class ReadingPace implements AutoCloseable {
  /**
   * The bytes that a client must read within {@link #LOOKS} consecutive checks that find its socket
   * full, or else it may be disconnected.
   */
  static final long MIN_BYTES = 1 << 20;

  /**
   * The number of consecutive checks, one second in total, that may find a client's socket full
   * before it must have read {@link #MIN_BYTES}. Two successive sets of slow clients are thus
   * disconnected before the requests that wait behind them time out.
   */
  static final int LOOKS = 10;

  private static final long MILLIS_BETWEEN_LOOKS = 100;

  private final LongSupplier sent;
  private final BooleanSupplier readerIsAwaited;
  private final BooleanSupplier othersWait;
  private final Runnable cutOff;

  // Guarded by this: the consecutive checks that found the socket full, and the bytes sent before.
  private int waits;
  private long sentBefore;
  private boolean over;

  ReadingPace(
      LongSupplier sent,
      BooleanSupplier readerIsAwaited,
      BooleanSupplier othersWait,
      Runnable cutOff) {
    this.sent = sent;
    this.readerIsAwaited = readerIsAwaited;
    this.othersWait = othersWait;
    this.cutOff = cutOff;
  }

  /**
   * Starts checking periodically how fast the client reads the response to a request, until the
   * returned object is closed.
   */
  static ReadingPace of(Context context, BooleanSupplier othersWait) {
    ServletContextRequest request = ServletContextRequest.getServletContextRequest(context.req());
    Connection connection = request.getConnectionMetaData().getConnection();
    ReadingPace pace =
        new ReadingPace(
            connection::getBytesOut,
            () -> isFull(connection),
            othersWait,
            () -> ProxySafety.abort(connection.getEndPoint()));
    pace.keepLooking(request.getComponents().getScheduler());
    return pace;
  }

  /** Returns whether a write is pending because the client has not read the earlier data. */
  private static boolean isFull(Connection connection) {
    return connection.getEndPoint() instanceof AbstractEndPoint socket
        && socket.getWriteFlusher().isPending();
  }

  private void keepLooking(Scheduler scheduler) {
    scheduler.schedule(
        () -> {
          if (look()) {
            keepLooking(scheduler);
          }
        },
        MILLIS_BETWEEN_LOOKS,
        TimeUnit.MILLISECONDS);
  }

  /**
   * Checks the client's progress once, and disconnects it if it reads too slowly while other
   * requests wait. Returns whether to check again.
   */
  synchronized boolean look() {
    long now = sent.getAsLong();
    if (!readerIsAwaited.getAsBoolean()) {
      waits = 0;
    } else if (waits == 0 || now - sentBefore >= MIN_BYTES) {
      waits = 1;
      sentBefore = now;
    } else if (++waits > LOOKS && !over && othersWait.getAsBoolean()) {
      over = true;
      cutOff.run();
    }
    return !over;
  }

  /** Stops checking the reading speed, so that the connection's next request is not affected. */
  @Override
  public synchronized void close() {
    over = true;
  }
}
