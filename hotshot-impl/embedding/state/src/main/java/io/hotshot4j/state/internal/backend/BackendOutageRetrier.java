package io.hotshot4j.state.internal.backend;

import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Retries the calls to a node's backend until they succeed, and reports the cause of the outage
 * meanwhile. Thread-safe.
 */
public final class BackendOutageRetrier {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(BackendOutageRetrier.class);

  /** The timeout that means retrying forever. The threads that execute and apply blocks use it. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  private static final long MAX_PAUSE_MILLIS = 500;

  /**
   * The minimum time for which any call is retried, so that it can replace a connection that broke
   * while it was idle.
   */
  private static final long RECONNECT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final long LOG_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * Tells the retrier how long a backend call may wait, and whether the node is stopping. Each
   * start of the node's engine has its own. Thread-safe.
   */
  public interface Waiter {
    /**
     * Returns whether the node is stopping or restarting, so that backend calls must stop retrying.
     */
    boolean isOver();

    /**
     * Returns how long the calling thread may retry a backend call. Only calls that retry without a
     * limit are reported as an outage of the node, because another caller, such as a query, may be
     * alone in needing an unreadable record.
     */
    long timeoutNanos();
  }

  interface Attempt<T> {
    T run() throws IOException;
  }

  private final LongSupplier nanos;
  private final TransientFailureRetries.Pause pause;

  // The number of calls that retry without a time limit; an outage lasts while there is any.
  // Guarded by this, like the times below.
  private int waiting;
  private long beganNanos;
  private long loggedNanos;

  private volatile Optional<String> reason = Optional.empty();

  public BackendOutageRetrier() {
    this(System::nanoTime, Thread::sleep);
  }

  BackendOutageRetrier(LongSupplier nanos, TransientFailureRetries.Pause pause) {
    this.nanos = nanos;
    this.pause = pause;
  }

  /** Describes the present outage, if it has lasted at least this long. */
  public Optional<String> reason(Duration atLeast) {
    return reason.filter(_ -> age() >= atLeast.toNanos());
  }

  private synchronized long age() {
    return nanos.getAsLong() - beganNanos;
  }

  /**
   * Repeats an attempt until it succeeds or fails permanently, the waiter's timeout passes, or the
   * node stops.
   */
  <T> T outlast(Object backend, Waiter run, Attempt<T> attempt) throws IOException {
    Optional<String> known = reason;
    long timeout = run.timeoutNanos();
    long began = nanos.getAsLong();
    if (known.isPresent() && timeout == 0) {
      // This thread must not wait, so fail without trying during a known outage: even one attempt
      // may take a connection pool's whole timeout.
      throw new IOException(known.get());
    }
    boolean isWaiting = false;
    boolean hasSucceeded = false;
    try {
      for (long wait = 0; ; wait = Math.min(2 * wait + 10, MAX_PAUSE_MILLIS)) {
        try {
          T result = attempt.run();
          hasSucceeded = true;
          return result;
        } catch (IOException e) {
          if (e instanceof NonRetryableException
              || nanos.getAsLong() - began >= Math.max(timeout, RECONNECT_NANOS)) {
            throw e;
          }
          // Report an outage only from the second failure of a call on.
          if (wait > 0 && timeout == UNLIMITED && !run.isOver()) {
            report(backend, e, isWaiting);
            isWaiting = true;
          }
          pause.millis(wait);
          if (run.isOver()) {
            throw e;
          }
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the backend");
    } finally {
      if (isWaiting) {
        leave(backend, hasSucceeded);
      }
    }
  }

  private synchronized void report(Object backend, IOException failure, boolean isCounted) {
    long now = nanos.getAsLong();
    boolean isNew = !isCounted && waiting++ == 0;
    if (isNew) {
      beganNanos = now;
    }
    reason = Optional.of("waiting for " + backend + ": " + failure.getMessage());
    if (isNew || now - loggedNanos >= LOG_NANOS) {
      loggedNanos = now;
      LOG.get()
          .warn(
              "Waiting for the state backend: {}: {}. The node resumes once the database is"
                  + " usable",
              backend,
              failure.getMessage());
    }
  }

  private synchronized void leave(Object backend, boolean hasSucceeded) {
    if (--waiting == 0) {
      reason = Optional.empty();
      if (hasSucceeded) {
        LOG.get().info("The state backend works again: {}", backend);
      }
    }
  }
}
