package io.hotshot4j.state.internal.backend;

import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/** Repeats a database call after transient failures, for a limited time. */
final class TransientFailureRetries {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(TransientFailureRetries.class);
  private static final long LIMIT_SECONDS = 60;
  private static final long MAX_PAUSE_MILLIS = 500;

  interface Attempt<T> {
    T run() throws SQLException, IOException, InterruptedException;
  }

  interface Pause {
    void millis(long millis) throws InterruptedException;
  }

  final boolean repeats;
  private final LongSupplier nanos;
  private final Pause pause;
  private final AtomicBoolean failing = new AtomicBoolean();

  TransientFailureRetries() {
    this(System::nanoTime, Thread::sleep);
  }

  /** Returns a policy that makes one attempt. */
  static TransientFailureRetries none() {
    return new TransientFailureRetries(false, System::nanoTime, Thread::sleep);
  }

  TransientFailureRetries(LongSupplier nanos, Pause pause) {
    this(true, nanos, pause);
  }

  private TransientFailureRetries(boolean repeats, LongSupplier nanos, Pause pause) {
    this.repeats = repeats;
    this.nanos = nanos;
    this.pause = pause;
  }

  /**
   * Runs an attempt, with retries after transient failures if this policy has them. The exceptions
   * thrown have no cause attached, because a driver's exception may contain the password.
   */
  <T> T run(Object database, Attempt<T> attempt) throws IOException {
    // Clear the interrupt flag for the call: H2 closes its file for all threads if an interrupted
    // one touches it.
    boolean interrupted = Thread.interrupted();
    try {
      return repeat(database, attempt);
    } catch (InterruptedException _) {
      interrupted = true;
      throw new InterruptedIOException("interrupted while waiting for the database");
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private <T> T repeat(Object database, Attempt<T> attempt)
      throws IOException, InterruptedException {
    long firstFailure = 0;
    for (long wait = 0; ; wait = Math.min(2 * wait + 10, MAX_PAUSE_MILLIS)) {
      try {
        T result = attempt.run();
        if (wait > 0 && failing.getAndSet(false)) {
          LOG.get().info("The state backend works again: {}", database);
        }
        return result;
      } catch (SQLException e) {
        String reason = SqlFailures.describe(e);
        if (SqlFailures.isDamage(e)) {
          failing.set(false);
          throw new NonRetryableException(reason);
        }
        if (wait == 0) {
          firstFailure = nanos.getAsLong();
        }
        boolean isLate =
            nanos.getAsLong() - firstFailure >= TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        if (isLate || !repeats || !SqlFailures.isTransient(e)) {
          failing.set(false);
          throw new IOException(
              isLate ? "still failing after " + LIMIT_SECONDS + " s: " + reason : reason);
        }
        if (!failing.getAndSet(true)) {
          LOG.get()
              .warn(
                  "The state backend is unavailable; retrying for {} s: {}: {}. The start"
                      + " fails unless the database is usable by then",
                  LIMIT_SECONDS,
                  database,
                  reason);
        }
        pause.millis(wait);
      }
    }
  }
}
