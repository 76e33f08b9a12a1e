package io.hotshot4j.support.internal.time;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;

/** Implements {@link Scheduler#SYSTEM}. */
final class SystemScheduler implements Scheduler {
  private final boolean isDaemon;
  private final InstantSource clock;

  SystemScheduler(boolean isDaemon, InstantSource clock) {
    this.clock = clock;
    this.isDaemon = isDaemon;
  }

  @Override
  public Scheduler daemons() {
    return new SystemScheduler(true, clock);
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public long currentTimeMillis() {
    return clock.millis();
  }

  @Override
  public RandomGenerator random() {
    return ThreadLocalRandom.current();
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    Thread.sleep(Math.max(0, time.toMillis()));
  }

  @Override
  public <T> T await(Future<T> result, Duration limit)
      throws InterruptedException, ExecutionException, TimeoutException {
    return result.get(limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public Task start(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(isDaemon || thread.isDaemon());
    thread.start();
    return () -> {
      thread.interrupt();
      try {
        thread.join();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    };
  }
}
