package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.QueryException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retries database operations that fail transiently, and remembers the last failure. Thread-safe.
 */
final class RetryPolicy implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RetryPolicy.class);

  /** How long one database operation may take before the server counts as unavailable. */
  static final Duration SILENCE = Duration.ofSeconds(5);

  private final long pauseMillis;
  private final LongSupplier nanoClock;
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile @Nullable String trouble;
  private volatile @Nullable Long busySince;

  /** Creates a policy that pauses for {@code pauseMillis} before each retry. */
  RetryPolicy(long pauseMillis, LongSupplier nanoClock) {
    this.pauseMillis = pauseMillis;
    this.nanoClock = nanoClock;
  }

  /**
   * Repeats a database operation until it succeeds, and returns its result.
   *
   * @throws QueryException if the failure is permanent, or this policy is closed
   */
  <T> T insist(Supplier<T> step) {
    while (true) {
      try {
        return once(step);
      } catch (QueryException e) {
        if (!e.isTransient() || isOver()) {
          throw e;
        }
      }
    }
  }

  /**
   * Tries a database operation once. A transient failure is thrown, and also reported by {@link
   * #trouble} until an operation succeeds.
   */
  <T> T once(Supplier<T> step) {
    busySince = nanoClock.getAsLong();
    try {
      T result = step.get();
      if (trouble != null) {
        trouble = null;
        LOG.info("the query database is available again");
      }
      return result;
    } catch (QueryException e) {
      if (e.isTransient()) {
        note(String.valueOf(e.getMessage()));
      }
      throw e;
    } finally {
      busySince = null;
    }
  }

  /**
   * Runs part of a database operation without counting its duration towards the timeout {@link
   * #SILENCE}. The operation's timer restarts afterwards.
   */
  <T> T unwatched(Supplier<T> part) {
    Long since = busySince;
    busySince = null;
    try {
      return part.get();
    } finally {
      busySince = since == null ? null : nanoClock.getAsLong();
    }
  }

  /**
   * Records a failure, which {@link #trouble} reports until a database operation succeeds. Logs it
   * unless it repeats the last one.
   */
  void note(String message) {
    if (!message.equals(trouble) && closing.getCount() > 0) {
      trouble = message;
      LOG.warn(
          "{}; trying again. If this lasts, check the query database's server or disk", message);
    }
  }

  /** Returns whether the running database operation has taken longer than {@link #SILENCE}. */
  boolean isOverdue() {
    Long since = busySince;
    return since != null && nanoClock.getAsLong() - since > SILENCE.toNanos();
  }

  private boolean isOver() {
    try {
      return closing.await(pauseMillis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  /** Returns the message of the last failure; empty if a database operation has succeeded since. */
  Optional<String> trouble() {
    return Optional.ofNullable(trouble);
  }

  /** Stops retrying. */
  @Override
  public void close() {
    closing.countDown();
  }
}
