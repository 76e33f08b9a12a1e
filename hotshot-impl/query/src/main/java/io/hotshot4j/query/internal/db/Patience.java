package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.QueryException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does again what a database server refuses, until it works or everything ends: the node has other
 * things to do meanwhile. Thread-safe.
 */
final class Patience implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Patience.class);

  private final long pauseMillis;
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile @Nullable String trouble;

  /** With how long to wait before the same is tried again. */
  Patience(long pauseMillis) {
    this.pauseMillis = pauseMillis;
  }

  /**
   * The result of a step that can be repeated.
   *
   * @throws QueryException if trying again does not help, or everything ends
   */
  <T> T insist(Supplier<T> step) {
    while (true) {
      try {
        T result = step.get();
        if (trouble != null) {
          trouble = null;
          LOG.info("the query database is available again");
        }
        return result;
      } catch (QueryException e) {
        if (!e.isTransient()) {
          throw e;
        }
        note(String.valueOf(e.getMessage()));
        if (isOver()) {
          throw e;
        }
      }
    }
  }

  private void note(String message) {
    if (!message.equals(trouble)) {
      trouble = message;
      LOG.warn("{}; trying again", message);
    }
  }

  private boolean isOver() {
    try {
      return closing.await(pauseMillis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  /** Why something is being tried again; absent if nothing is. */
  Optional<String> trouble() {
    return Optional.ofNullable(trouble);
  }

  /** Nothing is tried again from now on. */
  @Override
  public void close() {
    closing.countDown();
  }
}
