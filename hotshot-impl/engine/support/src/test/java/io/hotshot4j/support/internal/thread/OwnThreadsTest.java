package io.hotshot4j.support.internal.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The threads that a component owns, so that it depends on no pool of the host. */
@Timeout(60)
class OwnThreadsTest {
  private static final Duration LONG = Duration.ofDays(1);

  @Test
  void aDeadlineEndsOnlyAFutureThatIsLate() {
    var threads = new DaemonThreads();
    var deadlines = new FutureTimeouts(task -> threads.add(new Thread(task)));
    var late = deadlines.orTimeout(new CompletableFuture<>(), Duration.ZERO);
    assertInstanceOf(
        TimeoutException.class, assertThrows(CompletionException.class, late::join).getCause());
    var prompt = deadlines.orTimeout(new CompletableFuture<>(), LONG);
    prompt.complete("prompt");
    assertEquals("prompt", prompt.join());

    deadlines.close();
    threads.joinAll(LONG.toNanos());
    assertTrue(deadlines.orTimeout(new CompletableFuture<>(), LONG).isCompletedExceptionally());
  }

  /** The JVM's lists of threads omit virtual ones, so the tests of close() cannot see them. */
  @Test
  void endingWaitsForVirtualThreadsUnlessItIsOneOfThem() throws Exception {
    var threads = new DaemonThreads();
    var executor = threads.virtual("own");
    Thread ending =
        executor
            .submit(() -> {
              threads.end(List.of(executor));
              return threads.ownsCurrent() ? Thread.currentThread() : null;
            })
            .get();
    assertTrue(ending.isVirtual() && executor.isShutdown());
    threads.joinAll(LONG.toNanos());
    assertFalse(ending.isAlive());
  }

  @Test
  void aParallelMapKeepsTheOrderAndTheException() {
    assertEquals(
        List.of("own 1", "own 2", "own 3"),
        Parallel.map("own", List.of(1, 2, 3), it -> Thread.currentThread().getName() + " " + it));
    assertThrows(
        NumberFormatException.class, () -> Parallel.map("own", List.of("1", "x"), Long::valueOf));
  }
}
