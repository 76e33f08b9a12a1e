package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.NamespaceReader;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the blocks that an earlier version wrote into the index of namespaces, the latest first,
 * while the node does its work. Ends by itself, and goes on at the next start if it was not done.
 */
final class NamespaceIndexer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NamespaceIndexer.class);
  private static final int AT_ONCE = 64;

  /** It works a fifth of the time. */
  private static final int PAUSE_FACTOR = 4;

  private static final long LEAST_PAUSE = TimeUnit.MILLISECONDS.toNanos(1);

  private final SqlNamespaceReader reader;
  private final LongSupplier oldest;
  private final Writer writer;
  private final CountDownLatch closing = new CountDownLatch(1);

  private final AtomicBoolean isRunning = new AtomicBoolean();
  private volatile long from = Long.MAX_VALUE;

  /** Puts blocks into the index and returns when they are there. */
  interface Writer {
    /**
     * Writes.
     *
     * @param from the height from which on all blocks are in the index then
     */
    void write(List<NamespaceReader.Indexed> blocks, long from);
  }

  NamespaceIndexer(SqlNamespaceReader reader, LongSupplier oldest, Writer writer) {
    this.reader = reader;
    this.oldest = oldest;
    this.writer = writer;
  }

  /**
   * Continues on a thread of its own, if there is anything to do.
   *
   * @param indexed all blocks from this height on are in the index
   */
  void resume(long indexed) {
    from = indexed;
    if (!isDone() && isRunning.compareAndSet(false, true)) {
      DaemonThreads.start("query-indexer", this::run);
    }
  }

  boolean isDone() {
    return from <= oldest.getAsLong();
  }

  private void run() {
    try {
      long pause = 0;
      while (!isDone() && !closing.await(pause, TimeUnit.NANOSECONDS)) {
        long begin = System.nanoTime();
        step();
        pause = Math.max(LEAST_PAUSE, PAUSE_FACTOR * (System.nanoTime() - begin));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      if (closing.getCount() > 0) {
        LOG.warn("cannot index old blocks by namespace until the next restart: {}", e.toString());
      }
    } finally {
      isRunning.set(false);
    }
  }

  private void step() {
    long until = from;
    long first = Math.max(oldest.getAsLong(), until - AT_ONCE);
    List<NamespaceReader.Indexed> blocks = new ArrayList<>();
    for (long next = first; next < until; next = first + blocks.size()) {
      List<NamespaceReader.Indexed> part = reader.read(next, until);
      if (part.isEmpty()) {
        return; // They are being forgotten.
      }
      blocks.addAll(part);
    }
    writer.write(blocks, first);
    from = first;
  }

  @Override
  public void close() {
    closing.countDown();
  }
}
