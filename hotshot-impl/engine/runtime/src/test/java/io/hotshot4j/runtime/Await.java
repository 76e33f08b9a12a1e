package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.fail;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waiting for what must happen. */
final class Await {
  private static final Duration DEADLINE = Duration.ofSeconds(30);

  private Await() {}

  /** Returns as soon as the condition holds; fails with a description after a deadline. */
  static void until(Supplier<String> what, BooleanSupplier condition) {
    until(what, Duration.ZERO, condition);
  }

  /** Waits for something that the product may postpone by up to {@code delay}. */
  static void until(Supplier<String> what, Duration delay, BooleanSupplier condition) {
    Duration limit = DEADLINE.plus(delay);
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        fail("not within " + limit + ": " + what.get());
      }
      LockSupport.parkNanos(1_000_000L);
    }
  }

  static void until(String what, BooleanSupplier condition) {
    until(() -> what, condition);
  }
}
