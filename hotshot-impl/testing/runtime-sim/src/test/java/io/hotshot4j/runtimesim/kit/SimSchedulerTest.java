package io.hotshot4j.runtimesim.kit;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.support.internal.thread.Mutex;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SimSchedulerTest {
  private final List<String> seen = new ArrayList<>();

  private static void run(SimScheduler.Body body) {
    SimScheduler.run(new Universe(Dice.of(1), null), Dice.of(1), body);
  }

  private static String finding(SimScheduler.Body body) {
    return assertThrows(
            Violation.class,
            () ->
                run(time -> {
                  body.run(time);
                  time.sleep(ofSeconds(1));
                }))
        .checker();
  }

  private void sleep(SimScheduler time, int seconds) {
    try {
      time.sleep(ofSeconds(seconds));
      seen.add("woke at " + time.nanoTime() / 1_000_000_000);
    } catch (InterruptedException _) {
      seen.add("interrupted");
    }
  }

  @Test
  void tasksWakeInOrderUnlessTheyAreStoppedPausedOrKilled() {
    run(time -> {
      SimScheduler paused = time.process("paused");
      SimScheduler killed = time.process("killed");
      paused.start("a", () -> sleep(time, 2));
      killed.start("b", () -> sleep(time, 2));
      killed.after(ofSeconds(2), () -> seen.add("timer"));
      time.start("c", () -> sleep(time, 3));
      var stopped = time.start("d", () -> sleep(time, 2));
      sleep(time, 1);
      paused.pause(ofSeconds(4));
      killed.kill(() -> {});
      stopped.stop();
      assertThrows(
          TimeoutException.class, () -> time.await(new CompletableFuture<>(), ofSeconds(9)));
    });
    assertEquals(List.of("woke at 1", "interrupted", "woke at 3", "woke at 5"), seen);
  }

  @Test
  void aWaitInAProcessEndsWithIt() {
    run(time -> {
      SimScheduler other = time.process("other");
      time.after(ofSeconds(1), () -> other.kill(() -> {}));
      assertThrows(SimScheduler.Gone.class, () -> other.join(new CompletableFuture<>()));
      assertEquals(ofSeconds(1).toNanos(), time.nanoTime());
    });
  }

  @Test
  void aMutexIsReentrantAndExcludesOthersWhileItsHolderWaits() {
    run(time -> {
      Mutex mutex = new Mutex(time);
      time.start("second", () -> mutex.run(() -> sleep(time, 1)));
      mutex.run(() -> mutex.run(() -> sleep(time, 5)));
      time.sleep(ofSeconds(9));
    });
    assertEquals(List.of("woke at 5", "woke at 6"), seen);
  }

  @Test
  void roundsShareOneThreadAndNoThreadOutlivesTheRun() {
    List<Thread> threads = new ArrayList<>();
    run(time -> {
      for (int i = 0; i < 5; i++) {
        time.repeat(
            "rounds",
            () -> {
              threads.add(Thread.currentThread());
              return ofSeconds(1);
            });
      }
      time.sleep(ofSeconds(9));
      assertEquals(1, threads.stream().distinct().count());
      time.start("blocked", () -> sleep(time, 100));
      time.sleep(ofSeconds(9));
    });
    assertFalse(threads.stream().anyMatch(Thread::isAlive));
    assertEquals(List.of(), seen);
  }

  @Test
  void defectsAreFindings() {
    assertEquals("exception", finding(time -> time.start("task", () -> seen.removeFirst())));
    assertEquals(
        "exception",
        finding(time ->
            new RepeatingTaskThread(time, "worker", () -> Duration.parse("?"), _ -> ofSeconds(1))
                .start()));
    assertEquals(
        "thread",
        finding(time ->
            CompletableFuture.runAsync(time::nanoTime, task -> new Thread(task).start()).join()));
    assertEquals("deadlock", finding(time -> time.join(new CompletableFuture<>())));
    assertEquals("livelock", finding(time -> time.repeat("spin", () -> Duration.ZERO)));
  }

  @Test
  void aRealWaitIsReportedWithItsStack() {
    CompletableFuture<Boolean> real = new CompletableFuture<>();
    Violation found =
        assertThrows(
            Violation.class,
            () ->
                SimScheduler.run(
                    new Universe(Dice.of(1), null),
                    Dice.of(1),
                    Duration.ofMillis(20),
                    _ -> real.join()));
    real.complete(true);
    assertEquals("deadlock", found.checker());
    assertTrue(
        Stream.of(Objects.requireNonNull(found.getCause()).getStackTrace())
            .anyMatch(it -> it.getMethodName().equals("join")));
  }
}
