package io.hotshot4j.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.support.internal.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class VirtualTimeTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final VirtualTime time = new VirtualTime(1);
  private final List<String> events = new ArrayList<>();

  private Scheduler.Task after(Duration delay, Runnable action) {
    return time.start(
        "task",
        () -> {
          try {
            time.sleep(delay);
            action.run();
          } catch (InterruptedException _) {
            events.add("interrupted");
          }
        });
  }

  @Test
  void tasksRunByTimeAndThenInTheOrderOfTheirSleeps() throws InterruptedException {
    long began = time.currentTimeMillis();
    for (String name : List.of("2a", "1b", "2c", "2d", "2e", "1f")) {
      after(
          Duration.ofHours(name.charAt(0) - '0'),
          () -> events.add(name + time.nanoTime() / HOUR.toNanos()));
    }
    assertEquals(List.of(), events);
    time.sleep(Duration.ofDays(1));
    assertEquals(List.of("1b1", "1f1", "2a2", "2c2", "2d2", "2e2"), events);
    assertEquals(86_400_000, time.currentTimeMillis() - began);
  }

  @Test
  void stoppingInterruptsATaskAndTakesNoTime() throws InterruptedException {
    Scheduler.Task sleeping = after(HOUR, () -> events.add("ran"));
    time.sleep(Duration.ZERO);
    after(HOUR, () -> events.add("ran")).stop();
    sleeping.stop();
    sleeping.stop();
    assertEquals(List.of("interrupted", "interrupted"), events);
    assertEquals(0, time.nanoTime());
  }

  @Test
  void aWaitEndsWithItsLimitOrItsResult() throws Exception {
    CompletableFuture<String> result = new CompletableFuture<>();
    after(Duration.ofSeconds(3), () -> result.complete("done"));
    assertThrows(TimeoutException.class, () -> time.await(result, Duration.ofSeconds(1)));
    assertEquals(1_000_000_000L, time.nanoTime());
    assertEquals("done", time.await(result, HOUR));
    assertEquals(3_000_000_000L, time.nanoTime());
  }

  @Test
  void aTasksExceptionFailsTheTest() {
    RuntimeException defect = new IllegalStateException();
    after(
        Duration.ZERO,
        () -> {
          throw defect;
        });
    assertSame(defect, assertThrows(AssertionError.class, () -> time.sleep(HOUR)).getCause());
  }

  @Test
  void theSeedDecidesTheRandomNumbers() {
    long drawn = time.random().nextLong();
    assertEquals(drawn, new VirtualTime(1).random().nextLong());
    assertNotEquals(drawn, new VirtualTime(2).random().nextLong());
  }
}
