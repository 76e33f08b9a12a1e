package io.hotshot4j.query.internal.db;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.MoreExecutors;
import com.google.common.util.concurrent.Uninterruptibles;
import io.hotshot4j.query.QueryException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * The one thread that writes to a database. It also tracks whether the database is available.
 * Thread-safe.
 */
final class WriterThread implements AutoCloseable {
  private static final long PAUSE_MILLIS = 1_000;

  /**
   * How long {@link #open} waits for the first attempt to reach a database server. It is longer
   * than the timeout of later attempts, since the first also loads the JDBC driver.
   */
  private static final Duration OPENING = Duration.ofSeconds(10);

  private final String place;
  private final boolean isRemote;
  private final Runnable preparation;
  private final RetryPolicy retries = new RetryPolicy(PAUSE_MILLIS, System::nanoTime);
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("query-writer").factory());

  /**
   * Whether {@link #preparation}, which opens the database, has succeeded with no transient failure
   * since. Only the writer thread uses it.
   */
  private boolean isPrepared;

  /**
   * Creates the thread. {@code preparation} runs before the first database operation, and again
   * after each transient failure.
   */
  WriterThread(String place, boolean isRemote, Runnable preparation) {
    this.place = place;
    this.isRemote = isRemote;
    this.preparation = preparation;
  }

  boolean isRemote() {
    return isRemote;
  }

  /**
   * Makes the first attempt to open the database, by running the {@code preparation} that was given
   * to the constructor. Throws if that fails permanently.
   */
  void open() {
    attempt(() -> place, OPENING);
  }

  /**
   * Runs a database operation every second, so that a server's failure and recovery are noticed
   * even while no blocks are written.
   */
  void probe(Supplier<?> step) {
    thread.scheduleWithFixedDelay(
        () -> {
          try {
            retries.once(() -> prepared(step));
          } catch (RuntimeException e) {
            retries.note(String.valueOf(e.getMessage()));
          }
        },
        PAUSE_MILLIS,
        PAUSE_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  /**
   * Queues a change for this thread, which runs it after all earlier ones, and repeats it while it
   * fails transiently.
   */
  CompletableFuture<Void> insist(Runnable change) {
    Supplier<String> step =
        () -> {
          change.run();
          return place;
        };
    return CompletableFuture.runAsync(() -> retries.insist(() -> prepared(step)), thread);
  }

  /**
   * Runs a database operation once on this thread, and waits for its result. Returns empty if the
   * server is unavailable, and throws any other failure.
   */
  <T> Optional<T> attempt(Supplier<T> step) {
    return trouble().isPresent() ? Optional.empty() : attempt(step, RetryPolicy.SILENCE);
  }

  private <T> Optional<T> attempt(Supplier<T> step, Duration timeout) {
    Future<T> result = thread.submit(() -> retries.once(() -> prepared(step)));
    try {
      return Optional.ofNullable(
          isRemote
              ? Uninterruptibles.getUninterruptibly(result, timeout)
              : Uninterruptibles.getUninterruptibly(result));
    } catch (TimeoutException _) {
      return Optional.empty();
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      if (cause instanceof QueryException failure && failure.isTransient()) {
        return Optional.empty();
      }
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException(cause);
    }
  }

  private <T> T prepared(Supplier<T> step) {
    try {
      if (!isPrepared) {
        preparation.run();
        isPrepared = true;
      }
      return step.get();
    } catch (QueryException e) {
      isPrepared &= !e.isTransient();
      throw e;
    }
  }

  /**
   * Runs part of a database operation without counting its duration towards the timeout after which
   * the server counts as unavailable. Use it for work whose duration says nothing about the server.
   */
  <T> T unwatched(Supplier<T> part) {
    return retries.unwatched(part);
  }

  /** Returns why a server cannot be used now: its last failure, or that it does not answer. */
  Optional<String> trouble() {
    if (isRemote && retries.isOverdue() && retries.trouble().isEmpty()) {
      retries.note(
          "the query database at %s has not answered for %s s"
              .formatted(place, RetryPolicy.SILENCE.toSeconds()));
    }
    return retries.trouble();
  }

  /** Finishes the pending changes, but retries none. */
  @Override
  public void close() {
    retries.close();
    MoreExecutors.shutdownAndAwaitTermination(thread, Duration.ofSeconds(10));
  }
}
