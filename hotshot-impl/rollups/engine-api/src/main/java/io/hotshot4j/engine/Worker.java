package io.hotshot4j.engine;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.support.internal.time.LongWaitLogger;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs all Engine API calls on one thread, and tracks whether the execution client is usable. While
 * it is not, tasks fail at once instead of piling up, and synchronization is retried in the
 * background. Thread-safe.
 */
final class Worker {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
  private static final long FIRST_RETRY_MILLIS = 50;
  private static final long LONGEST_RETRY_MILLIS = 500;
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final ScheduledExecutorService thread;
  private final Step synchronization;
  private final CompletableFuture<Void> attached = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final AtomicLong failures = new AtomicLong();
  private volatile Optional<String> trouble = Optional.empty();
  private volatile Optional<RuntimeException> fatal = Optional.empty();

  /**
   * A future that completes when the execution client next has all decided blocks, or starts to
   * sync them from its peers.
   */
  private volatile CompletableFuture<Void> usable = new CompletableFuture<>();

  // The following fields are used only on the worker thread.
  private final long beganNanos = System.nanoTime();
  private boolean hasBeenUsable;
  private boolean retrying;
  private long loggedNanos;

  interface Step {
    void run() throws JsonException;
  }

  interface Task<T> {
    T run() throws JsonException;
  }

  /**
   * Creates a worker. The executor must have one thread, and discard tasks once it is shut down.
   */
  Worker(ScheduledExecutorService thread, Step synchronization) {
    this.thread = thread;
    this.synchronization = synchronization;
  }

  /**
   * Brings the execution client up to date with the decided chain, and then runs the tasks that
   * have been waiting. Does not block.
   */
  void start() {
    thread.execute(() -> {
      synchronize();
      attached.complete(null);
    });
  }

  /**
   * Runs a task on the worker thread, or fails without running it if the execution client is
   * unusable.
   */
  <T> CompletableFuture<T> call(Task<T> task) {
    if (trouble.isPresent()) {
      return CompletableFuture.failedFuture(unusable());
    }
    return run(() -> {
      if (trouble.isPresent()) {
        throw unusable();
      }
      return task.run();
    });
  }

  private RuntimeException unusable() {
    return new EngineException(trouble.orElse("the execution client was unavailable"));
  }

  /** Runs a task on the worker thread, whether or not the execution client is usable. */
  <T> CompletableFuture<T> run(Task<T> task) {
    return attached.thenApplyAsync(
        _ -> {
          try {
            return task.run();
          } catch (JsonException e) {
            failures.incrementAndGet();
            throw new EngineException(String.valueOf(e.getMessage()), e);
          } catch (ClientState.Refusal e) {
            stop(e.reason());
            throw e.reason();
          }
        },
        thread);
  }

  /** Returns a future that completes after a delay. */
  CompletableFuture<Void> after(Duration delay) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    var _ = thread.schedule(() -> done.complete(null), delay.toNanos(), TimeUnit.NANOSECONDS);
    return done;
  }

  /**
   * Runs a step that updates the client, and falls back on a full synchronization if it fails. On
   * the worker thread.
   *
   * @return completes once either has succeeded or the client syncs from its peers, and fails only
   *     if the member must stop
   */
  CompletableFuture<Void> ensure(Step step) {
    if (trouble.isEmpty()) {
      try {
        step.run();
      } catch (JsonException e) {
        failures.incrementAndGet();
        LOG.debug("synchronizing the execution client: {}", e.getMessage());
        synchronize();
      }
    }
    return fatal.isPresent() ? CompletableFuture.failedFuture(fatal.get()) : usable;
  }

  /**
   * Brings the execution client up to date with the decided chain, or throws if it is unusable.
   * Call it on the worker thread.
   */
  void resynchronize() {
    synchronize();
    if (trouble.isPresent()) {
      throw unusable();
    }
  }

  /**
   * Brings the execution client up to date with the decided chain, and keeps trying in the
   * background if that fails. Call it on the worker thread.
   */
  void synchronize() {
    if (fatal.isPresent()) {
      return;
    }
    try {
      synchronization.run();
      if (trouble.isPresent()) {
        LOG.info("the execution client is up to date");
      }
      trouble = Optional.empty();
      hasBeenUsable = true;
      usable.complete(null);
    } catch (ClientState.Refusal e) {
      stop(e.reason());
    } catch (PeerSync.Underway e) {
      retry(String.valueOf(e.getMessage()), "");
      usable.complete(null); // Let decisions continue: the sync target must follow them.
    } catch (JsonException | HotShotException | UncheckedIOException e) {
      failures.incrementAndGet();
      retry(
          "the execution client is unavailable: " + e.getMessage(),
          ". The node tries again; check the client, %s and %s"
              .formatted(EngineClient.ENGINE_URL, EngineClient.JWT_SECRET));
    } catch (RuntimeException e) {
      // Failure policy: a defect stops the member. Otherwise it would wait for ever in silence.
      stop(e);
    }
  }

  private void retry(String problem, String advice) {
    report(problem, advice);
    if (!retrying) {
      retrying = true;
      retryLater(new Backoff(FIRST_RETRY_MILLIS, LONGEST_RETRY_MILLIS));
    }
  }

  private void retryLater(Backoff pauses) {
    Runnable retry =
        () -> {
          synchronize();
          retrying = trouble.isPresent() && fatal.isEmpty();
          if (retrying) {
            retryLater(pauses);
          }
        };
    var _ = thread.schedule(retry, pauses.next(), TimeUnit.MILLISECONDS);
  }

  /**
   * Marks the client as unusable until synchronization has succeeded. Call it on the worker thread.
   */
  void report(String problem) {
    report(problem, "");
  }

  private void report(String problem, String advice) {
    long now = System.nanoTime();
    if (!thread.isShutdown() && (trouble.isEmpty() || now - loggedNanos >= LOG_INTERVAL_NANOS)) {
      // The client may start after the node.
      boolean isExpected = !hasBeenUsable && now - beganNanos < LongWaitLogger.AT_START.toNanos();
      LOG.atLevel(isExpected ? Level.INFO : Level.WARN)
          .log("{}{}", problem, isExpected ? "" : advice);
      loggedNanos = now;
    }
    trouble = Optional.of(problem);
    if (usable.isDone()) {
      usable = new CompletableFuture<>();
    }
  }

  /**
   * Marks the execution client as permanently unusable, and fails {@link #ended} with {@code
   * reason}. Only the first call has an effect. Thread-safe.
   */
  synchronized void stop(RuntimeException reason) {
    if (fatal.isPresent()) {
      return;
    }
    fatal = Optional.of(reason);
    trouble = Optional.of(String.valueOf(reason.getMessage()));
    usable.completeExceptionally(reason);
    ended.completeExceptionally(reason);
  }

  Optional<String> trouble() {
    return fatal
        .map(reason -> String.valueOf(reason.getMessage()))
        .or(() -> trouble)
        .or(() ->
            attached.isDone()
                ? Optional.empty()
                : Optional.of("connecting to the execution client"));
  }

  boolean hasDiverged() {
    return fatal.filter(DivergenceException.class::isInstance).isPresent();
  }

  long failures() {
    return failures.get();
  }

  /** Returns a stage that fails when the member must stop, and completes on close. */
  CompletionStage<Void> ended() {
    return ended.minimalCompletionStage();
  }

  void onClosed() {
    ended.complete(null);
  }
}
