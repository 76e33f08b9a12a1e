package io.hotshot4j.state.internal.backend;

import static io.hotshot4j.state.internal.backend.Updates.assertAt;
import static io.hotshot4j.state.internal.backend.Updates.assertFails;
import static io.hotshot4j.state.internal.backend.Updates.step;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Outages and failovers, in virtual time. */
class RetryingBackendTest implements BackendOutageRetrier.Waiter {
  private static final long HOUR = 3_600_000;

  private StateBackend server = new MemoryBackend();
  private long millis;
  private long downUntil;
  private long overAt = Long.MAX_VALUE;
  private long timeout = BackendOutageRetrier.UNLIMITED;
  private boolean losesAnswer;
  private boolean isCorrupt;
  private int restarts;
  private Runnable inPause = () -> {};
  private final BackendOutageRetrier outage =
      new BackendOutageRetrier(
          () -> millis * 1_000_000,
          pause -> {
            millis += pause;
            inPause.run();
          });
  private final RetryingBackend.Shared shared =
      new RetryingBackend.Shared(new Remote(), outage, Bytes::toLong);

  private final class Remote implements StateBackend {
    private StateBackend reach() throws IOException {
      if (millis < downUntil) {
        throw new IOException("connection refused");
      }
      return server;
    }

    @Override
    public Optional<Bytes> head() throws IOException {
      return reach().head();
    }

    @Override
    public Map<Long, Bytes> read(List<Long> ids) throws IOException {
      if (isCorrupt) {
        throw new NonRetryableException("malformed");
      }
      return reach().read(ids);
    }

    @Override
    public void write(Update update) throws IOException {
      reach().write(update);
      if (losesAnswer) {
        downUntil = millis + HOUR;
        throw new IOException("connection reset");
      }
    }
  }

  @Override
  public boolean isOver() {
    return millis >= overAt;
  }

  @Override
  public long timeoutNanos() {
    return timeout;
  }

  private RetryingBackend newRun() {
    overAt = Long.MAX_VALUE;
    return new RetryingBackend(
        shared,
        this,
        () -> {
          restarts++;
          overAt = millis + 1_000;
        });
  }

  private RetryingBackend at(int steps) throws IOException {
    RetryingBackend backend = newRun();
    assertEquals(Optional.empty(), backend.head());
    backend.onOpened();
    for (int i = 1; i <= steps; i++) {
      backend.write(step(i));
    }
    return backend;
  }

  private static StateBackend serverAt(int steps) throws IOException {
    StateBackend other = new MemoryBackend();
    for (int i = 1; i <= steps; i++) {
      other.write(step(i));
    }
    return other;
  }

  @Test
  void onlyTheFirstStartDoesNotWait() throws IOException {
    downUntil = HOUR;
    assertFails("refused", newRun()::head);
    millis = HOUR;
    at(1);
    downUntil = 2 * HOUR;
    assertAt(1, newRun());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWriteOutlastsAnOutageAndIsAppliedOnce(boolean hasCommitted) throws IOException {
    StateBackend backend = at(1);
    losesAnswer = hasCommitted;
    downUntil = hasCommitted ? 0 : HOUR;
    inPause =
        () -> {
          assertEquals(millis > 0, outage.reason(Duration.ZERO).isPresent());
          assertEquals(millis >= 5_000, outage.reason(Duration.ofSeconds(5)).isPresent());
        };
    backend.write(step(2));
    assertTrue(millis >= HOUR);
    assertAt(2, backend);
    assertEquals(Optional.empty(), outage.reason(Duration.ZERO));
    assertEquals(0, restarts);
  }

  @Test
  void theWaitEndsWithTheRunOrTheCallersTimeout() throws IOException {
    StateBackend backend = at(1);
    downUntil = HOUR;
    inPause = () -> assertEquals(Optional.empty(), outage.reason(Duration.ZERO));
    timeout = 0;
    assertFails("refused", () -> backend.read(List.of(1L)));
    assertEquals(10, millis);
    timeout = Duration.ofSeconds(3).toNanos();
    assertFails("refused", () -> backend.read(List.of(1L)));
    assertEquals(3, millis / 1_000);
    inPause = () -> {};
    timeout = BackendOutageRetrier.UNLIMITED;
    overAt = 10_000;
    assertFails("refused", () -> backend.read(List.of(1L)));
    assertEquals(10, millis / 1_000);
    assertEquals(Optional.empty(), outage.reason(Duration.ZERO));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void lostUpdatesReplaceTheRunEvenWhileAStandbyCatchesUp(boolean writes) throws IOException {
    StateBackend backend = at(3);
    server = serverAt(1);
    assertFails(
        "lost updates", writes ? () -> backend.write(step(4)) : () -> backend.read(List.of(99L)));
    assertEquals(1, restarts);
    StateBackend next = newRun();
    assertAt(1, next);
    server = serverAt(3);
    assertFails("lost updates", () -> next.write(step(2)));
    assertEquals(2, restarts);
  }

  @Test
  void aWriteThatOutlastedTheLastCloseOnlyReplacesTheRun() throws IOException {
    server = serverAt(1);
    RetryingBackend backend = newRun();
    assertEquals(Updates.head(1), backend.head());
    backend.onOpened();
    server.write(step(2));
    assertFails("lost updates", () -> backend.read(List.of(1L)));
    assertEquals(1, restarts);
    StateBackend next = newRun();
    assertAt(2, next);
    server.write(step(3));
    assertFails("another node", () -> next.read(List.of(2L)));
  }

  @Test
  void aSecondWriterAndCorruptionAreNotWaitedFor() throws IOException {
    StateBackend backend = at(1);
    assertEquals(Map.of(), backend.read(List.of(99L)));
    isCorrupt = true;
    assertFails("malformed", () -> backend.read(List.of(1L)));
    server.write(step(2));
    assertFails("another node", () -> backend.write(step(2)));
    assertEquals(Updates.head(2), backend.head());
    overAt = HOUR;
    assertFails("another node", () -> backend.write(step(2)));
    assertEquals(List.of(0L, 0), List.of(millis, restarts));
  }
}
