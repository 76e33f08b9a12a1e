package io.hotshot4j.server.internal.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the lines of an HTTP server's threads on another thread, so that a stalled log does not
 * stop the server. Lines beyond a limit are dropped and counted.
 */
final class ServerLines extends Filter<ILoggingEvent> {
  private static final Logger LOG = LoggerFactory.getLogger(ServerLines.class);

  static final int MAX_WAITING = 1024;

  private final Appender<ILoggingEvent> output;
  private final AtomicLong dropped = new AtomicLong();
  private final Executor writer =
      new ThreadPoolExecutor(
          0,
          1,
          10,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MAX_WAITING),
          DaemonThreads.named("log-writer"),
          (line, pool) -> dropped.incrementAndGet());

  ServerLines(Appender<ILoggingEvent> output) {
    this.output = output;
  }

  @Override
  public FilterReply decide(ILoggingEvent event) {
    if (!Thread.currentThread().getName().startsWith(LogOutput.SERVER_THREADS)) {
      return FilterReply.NEUTRAL;
    }
    event.prepareForDeferredProcessing();
    writer.execute(() -> write(event));
    return FilterReply.DENY;
  }

  private void write(ILoggingEvent event) {
    output.doAppend(event);
    long count = dropped.getAndSet(0);
    if (count > 0) {
      LOG.warn(
          "dropped {} log lines of the HTTP server, because the log was too slow; check the"
              + " log's disk or pipe",
          count);
    }
  }
}
