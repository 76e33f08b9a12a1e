package io.hotshot4j.server.internal.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import com.google.common.util.concurrent.Uninterruptibles;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Marker;

/**
 * Writes log lines on its own thread, so that a stalled log blocks no other thread. If too many
 * lines wait, the oldest are dropped. The log reports how many were dropped or failed once it works
 * again.
 *
 * <p>The exception is the line that a node logs before its key signs its first vote, proposal or
 * timeout. That call returns only when the line is written, because operators conclude from its
 * absence that a key has never signed.
 */
final class LogQueue extends UnsynchronizedAppenderBase<ILoggingEvent> {
  static final int MAX_WAITING = 4096;
  static final String FIRST_SIGNATURE = "FIRST_SIGNATURE";

  private static final String DROPPED =
      "dropped %d log lines, because the log was too slow or failed; check its disk or pipe";

  private final OutputStreamAppender<ILoggingEvent> output;
  private final Logger logger;
  private final Queue<ILoggingEvent> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
  private final AtomicLong dropped = new AtomicLong();

  /**
   * Held while a queued line is taken and written, which keeps the lines in order. It is fair, so
   * that the busy writer thread does not starve a flush.
   */
  private final Lock writing = new ReentrantLock(true);

  private final ExecutorService writer =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          DaemonThreads.named("log-writer"),
          new ThreadPoolExecutor.DiscardPolicy());

  LogQueue(LoggerContext loggers, OutputStreamAppender<ILoggingEvent> output) {
    this.output = output;
    this.logger = loggers.getLogger(LogOutput.class);
    setContext(loggers);
    start();
  }

  OutputStreamAppender<ILoggingEvent> output() {
    return output;
  }

  @Override
  protected void append(ILoggingEvent event) {
    List<Marker> markers = event.getMarkerList();
    if (markers != null && markers.stream().anyMatch(it -> it.getName().equals(FIRST_SIGNATURE))) {
      drain();
      while (!write(event)) {
        Uninterruptibles.sleepUninterruptibly(200, TimeUnit.MILLISECONDS);
      }
      return;
    }
    event.prepareForDeferredProcessing();
    while (!waiting.offer(event)) {
      dropped.addAndGet(waiting.poll() == null ? 0 : 1);
    }
    writer.execute(this::drain);
  }

  /** Writes the log lines that are queued now. Blocks while the log's output is stalled. */
  void drain() {
    // The extra round waits for a line that another thread is writing.
    for (int left = waiting.size(); left >= 0; left--) {
      writing.lock();
      try {
        long count = dropped.get();
        if (count > 0
            && write(
                new LoggingEvent("", logger, Level.WARN, DROPPED.formatted(count), null, null))) {
          dropped.addAndGet(-count);
        }
        ILoggingEvent next = waiting.poll();
        dropped.addAndGet(next == null || write(next) ? 0 : 1);
      } finally {
        writing.unlock();
      }
    }
  }

  /** Writes a line, and returns whether the operating system has accepted it. */
  private boolean write(ILoggingEvent event) {
    synchronized (output) {
      output.doAppend(event);
      return output.getOutputStream() instanceof CheckedStream stream && stream.takeSuccess();
    }
  }

  @Override
  public void stop() {
    super.stop();
    LogOutput.inTime(this::drain);
    LogOutput.inTime(output::stop);
    writer.shutdown();
  }
}
