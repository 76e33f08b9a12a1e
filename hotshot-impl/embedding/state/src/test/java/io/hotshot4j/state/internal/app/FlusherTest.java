package io.hotshot4j.state.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.state.internal.store.BackendBatchSettings;
import io.hotshot4j.state.internal.store.Flusher;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.support.internal.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * When flushes are written. The rest of the node runs, in ticks of 100 ms, while their thread
 * waits.
 */
class FlusherTest implements Scheduler {
  private final Driver node = new Driver(0);
  private final VersionedStore versions = node.application.decided().versions();
  private final List<Throwable> failures = new ArrayList<>();

  /** The first tick at which each height was stored. */
  private final Map<Long, Integer> stored = new TreeMap<>();

  private Runnable thread = () -> {};
  private IntConsumer onTick = _ -> {};
  private BackendBatchSettings batching = BackendBatchSettings.of(50_000);
  private int tick;
  private boolean isInterrupted;

  private void run(int ticks, IntConsumer script) {
    Flusher flusher = Flusher.start(versions, batching, this, failures::add);
    onTick =
        now -> {
          if (now < ticks) {
            script.accept(now);
          } else if (now == ticks) {
            flusher.close();
          }
        };
    thread.run();
  }

  @Test
  void steadyBlocksAreWrittenEveryFiveSecondsAndAtTheClose() {
    run(120, _ -> node.next());
    assertEquals(Map.of(0L, 0, 51L, 51, 102L, 102), stored);
    assertEquals(120, versions.storedHeight().value());
  }

  @ParameterizedTest
  @CsvSource({"32,51", "64,101", "96,151", "1024,151"})
  void largerFlushesAreRarer(long mebibytes, long firstHeight) {
    batching = BackendBatchSettings.of(mebibytes << 20);
    run(160, _ -> node.next());
    assertEquals(firstHeight, List.copyOf(stored.keySet()).get(1));
  }

  @Test
  void aSmallBlockIsWrittenAfterASecondAndALargeOneAtOnce() {
    run(
        60,
        now -> {
          if (now == 9 || now == 39) {
            node.next(node.request("fill a " + (now == 9 ? 1 : 50_000)));
          }
        });
    assertEquals(Map.of(0L, 0, 1L, 20, 2L, 40), stored);
  }

  @Test
  void slowBlocksWithManyChangesShareAFlush() {
    run(
        58,
        now -> {
          if (now % 20 == 0) {
            node.next(node.request("fill a " + (10_000 + now)));
          }
        });
    assertEquals(Map.of(0L, 0, 3L, 51), stored);
  }

  @Test
  void aThreadThatOutlastsTheCloseIsInterruptedByAnother() {
    Flusher.start(versions, BackendBatchSettings.SMALL, this, failures::add).close();
    assertFalse(isInterrupted);
    thread.run();
    assertTrue(isInterrupted);
  }

  @Test
  void aFailureIsReported() {
    node.backend.writesLeft = 0;
    run(120, _ -> node.next());
    Driver.mentions(failures, "disk full");
  }

  @Test
  void aRestoreIsRepeatedAfterTheFlushBeforeItHasFailed() {
    versions.writeBehind(BackendBatchSettings.SMALL, () -> {});
    Driver source = new Driver(1);
    node.decide(source.next(source.request("add a 1")));
    source.next(source.request("add a 1"));
    node.backend.writesLeft = 0;
    Driver.failure(node.restore(source), "disk full");
    Driver.join(node.restore(source));
    assertEquals(2, node.get("a"));
  }

  @ParameterizedTest
  @CsvSource({"0,true,0", "0,false,1", "1,true,1"})
  void aFailedRestoreStopsTheNodeIfItsOutcomeIsUnknown(
      int writes, boolean isHeadReadable, int stops) {
    Driver source = new Driver(1);
    source.next(source.request("add a 1"));
    Runnable failure =
        () -> {
          throw new IllegalStateException("the pool is closed");
        };
    node.backend.writesLeft = writes;
    node.backend.afterWrite = failure;
    node.backend.onHead = isHeadReadable ? () -> {} : failure;
    run(
        5,
        now -> {
          if (now == 0) {
            Driver.failure(node.restore(source), "cannot write");
          }
        });
    assertEquals(stops, failures.size(), failures::toString);
  }

  @Override
  public <T> T await(Future<T> result, Duration limit)
      throws InterruptedException, ExecutionException, TimeoutException {
    stored.putIfAbsent(versions.storedHeight().value(), tick);
    for (long left = limit.toMillis(); !result.isDone(); left -= 100) {
      if (left <= 0) {
        throw new TimeoutException();
      }
      onTick.accept(tick++);
    }
    return result.get();
  }

  @Override
  public Task start(String name, Runnable task) {
    thread = task;
    return () -> isInterrupted = true;
  }

  @Override
  public long nanoTime() {
    return 1_000_000 * currentTimeMillis();
  }

  @Override
  public long currentTimeMillis() {
    return 100L * tick;
  }

  @Override
  public RandomGenerator random() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void sleep(Duration time) {
    throw new UnsupportedOperationException();
  }
}
