package io.hotshot4j.support.internal.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class LongWaitLoggerTest {
  private final List<String> lines = new ArrayList<>();
  private long seconds;
  private final LongWaitLogger log =
      new LongWaitLogger(
          () -> TimeUnit.SECONDS.toNanos(seconds),
          text -> lines.add(seconds + " INFO " + text),
          text -> lines.add(seconds + " WARN " + text));

  private void waitUntil(long end, LongFunction<String> cause) {
    for (; seconds < end; seconds++) {
      log.warn(cause.apply(seconds));
    }
  }

  @Test
  void warnsOnceAfterAMinuteAtTheStart() {
    waitUntil(600, now -> "down for " + now);
    assertEquals(List.of("0 INFO down for 0", "60 WARN down for 60"), lines);
  }

  @Test
  void warnsSoonerOnceTheNodeHasWorked() {
    assertFalse(log.end());
    waitUntil(20, _ -> "down");
    assertTrue(log.end());
    waitUntil(25, _ -> "down");
    assertEquals(List.of("0 INFO down", "10 WARN down", "20 INFO down"), lines);
  }

  @Test
  void logsANewCauseButDoesNotFlood() {
    waitUntil(70, _ -> "down");
    waitUntil(80, now -> now % 2 == 0 ? "refused" : "reset");
    assertEquals(List.of("0 INFO down", "60 WARN down", "70 WARN refused", "75 WARN reset"), lines);
  }
}
