package io.hotshot4j.program.internal.http;

import io.javalin.http.Handler;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits how many HTTP responses hold large data, such as a block's whole payload, in memory at
 * once. Other requests wait, and while they do, clients that read slowly are disconnected.
 */
public final class Throttle {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

  private final Semaphore permits;
  private final Duration timeout;

  public Throttle(int atOnce) {
    this(atOnce, DEFAULT_TIMEOUT);
  }

  public Throttle(int atOnce, Duration timeout) {
    this.permits = new Semaphore(atOnce, true);
    this.timeout = timeout;
  }

  private void acquire() throws InterruptedException {
    if (!permits.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
      throw ApiError.unavailable(
          "busy", "too many large requests are in progress; try again later");
    }
  }

  /**
   * Runs a memory-intensive read that writes no response, and returns its result. It waits for a
   * permit and holds it meanwhile, as a large response does.
   */
  public <T> T call(Supplier<T> read) {
    try {
      acquire();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw ApiError.unavailable("not_running", "the node is shutting down");
    }
    try {
      return read.get();
    } finally {
      permits.release();
    }
  }

  public Handler around(Handler handler) {
    return context -> {
      acquire();
      ReadingPace pace = ReadingPace.of(context, permits::hasQueuedThreads);
      try {
        handler.handle(context);
      } finally {
        pace.close();
        permits.release();
      }
    };
  }
}
