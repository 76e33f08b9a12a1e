package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queues submissions for the thread that writes the {@link AcceptedLog}, which handles the waiting
 * ones as a batch. While the disk stalls, submissions are refused after a few seconds. Thread-safe;
 * the lock is never held during a write.
 */
final class SubmitQueue implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SubmitQueue.class);

  /**
   * How many seconds a submission may wait to be written. It is less than the HTTP connection's
   * idle timeout.
   */
  static final int STALL_TICKS = 5;

  /**
   * The memory limit of the queue, equal to the server's limit for HTTP requests in progress. The
   * queue needs its own, because a request that has timed out no longer counts against the
   * server's.
   */
  static final long MEMORY_BYTES =
      Math.clamp(Runtime.getRuntime().maxMemory() / 8, 16L << 20, 64L << 20);

  private static final int BYTES_PER_TRANSACTION = 128;
  private static final int GROUP_BYTES = 1 << 20;
  private static final long IDLE = Long.MAX_VALUE;
  private static final ApiError STALLED =
      ApiError.unavailable(
          "busy",
          "the node's disk is not taking writes, so the submission is not confirmed; send it again"
              + " later, or to another node");

  /** A queued submission. {@code since} is its arrival time on the queue's seconds counter. */
  record Request(
      List<Transaction> transactions,
      CompletableFuture<List<SubmitResult>> results,
      long bytes,
      long since) {}

  private final Consumer<List<Request>> write;
  private final Runnable check;
  private final Thread writer;
  private final ScheduledExecutorService clock =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("http-submit-clock"));

  // Guarded by this. Ticks are counted, so that a pause of the process is not taken for a stall.
  private final Deque<Request> waiting = new ArrayDeque<>();
  private List<Request> writing = List.of();
  private long bytes;
  private long ticks;
  private long checkedAt;
  private long busySince = IDLE;
  private boolean isStalled;
  private boolean closed;

  /**
   * Creates the queue and starts its writer thread.
   *
   * @param write processes a batch of requests and completes each
   * @param check runs on the same thread once a second, after {@link #tick}
   */
  SubmitQueue(Consumer<List<Request>> write, Runnable check) {
    this.write = write;
    this.check = check;
    this.writer = DaemonThreads.start("http-submit", this::run);
  }

  /** Starts the timer that calls {@link #tick} every second to expire waiting submissions. */
  void startClock() {
    var _ = clock.scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.SECONDS);
  }

  /** Queues a submission, or refuses it if the queue is full, stalled or closed. Never blocks. */
  CompletableFuture<List<SubmitResult>> add(List<Transaction> transactions) {
    long size = 0;
    for (Transaction transaction : transactions) {
      size += BYTES_PER_TRANSACTION + transaction.bytes().length();
    }
    synchronized (this) {
      if (closed || isStalled) {
        return CompletableFuture.failedFuture(closed ? stopped() : STALLED);
      }
      if (bytes + size > MEMORY_BYTES || isOverloaded()) {
        return CompletableFuture.completedFuture(
            Collections.nCopies(transactions.size(), SubmitResult.POOL_FULL));
      }
      Request request = new Request(transactions, new CompletableFuture<>(), size, ticks);
      waiting.add(request);
      bytes += size;
      notifyAll();
      return request.results();
    }
  }

  /**
   * Returns whether the writer thread is running, but so far behind that a new request would
   * expire.
   */
  private boolean isOverloaded() {
    return !waiting.isEmpty()
        && ticks - waiting.element().since() > STALL_TICKS / 2
        && ticks - busySince <= 1;
  }

  private static IllegalStateException stopped() {
    return new IllegalStateException("the accepted log is closed");
  }

  private void run() {
    while (awaitWork()) {
      List<Request> group = take();
      try {
        if (!group.isEmpty()) {
          write.accept(group);
        }
        if (isCheckDue()) {
          check.run();
        }
      } catch (RuntimeException | Error e) {
        // Failure policy: a bug fails these requests, but must not end the thread.
        LOG.error("cannot store submissions. Please report this bug with the stack trace", e);
        group.forEach(request -> request.results().completeExceptionally(e));
      }
    }
  }

  /** Waits until there are requests or a check is due. Returns false once the queue is closed. */
  private synchronized boolean awaitWork() {
    writing.forEach(request -> bytes -= request.bytes());
    writing = List.of();
    busySince = IDLE;
    if (isStalled) {
      isStalled = false;
      LOG.info("the disk takes writes again");
    }
    try {
      while (!closed && waiting.isEmpty() && checkedAt == ticks) {
        wait();
      }
    } catch (InterruptedException _) {
      closed = true;
    }
    return !closed;
  }

  private synchronized List<Request> take() {
    writing = new ArrayList<>();
    for (long size = 0; size < GROUP_BYTES && !waiting.isEmpty(); ) {
      size += waiting.element().bytes();
      writing.add(waiting.remove());
    }
    busySince = ticks;
    return writing;
  }

  private synchronized boolean isCheckDue() {
    boolean isDue = checkedAt != ticks;
    checkedAt = ticks;
    return isDue;
  }

  /**
   * Advances the queue's seconds counter, fails the requests that have waited too long, and wakes
   * the writer thread for its periodic check.
   */
  void tick() {
    List<Request> late = new ArrayList<>();
    boolean hasStalled;
    synchronized (this) {
      ticks++;
      hasStalled = !isStalled && ticks - busySince > STALL_TICKS;
      isStalled |= hasStalled;
      if (hasStalled) {
        late.addAll(writing);
      }
      while (!waiting.isEmpty() && (isStalled || ticks - waiting.element().since() > STALL_TICKS)) {
        bytes -= waiting.element().bytes();
        late.add(waiting.remove());
      }
      notifyAll();
    }
    if (hasStalled) {
      LOG.warn(
          "refusing transactions, because a write to the accepted log takes over {} s;"
              + " check the disk",
          STALL_TICKS);
    }
    late.forEach(request -> request.results().completeExceptionally(STALLED));
  }

  /** Fails the queued requests, and waits up to 5 seconds for the write in progress. */
  @Override
  public void close() {
    List<Request> left;
    synchronized (this) {
      closed = true;
      left = List.copyOf(waiting);
      waiting.clear();
      notifyAll();
    }
    clock.shutdownNow();
    left.forEach(request -> request.results().completeExceptionally(stopped()));
    DaemonThreads.join(writer, TimeUnit.SECONDS.toNanos(STALL_TICKS));
  }
}
