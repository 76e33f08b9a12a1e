package io.hotshot4j.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotshot4j.api.types.View;
import io.hotshot4j.harness.VirtualTime;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class WarmUpPacerTest {
  private static final Optional<View> IDLE = Optional.of(new View(1));
  private final VirtualTime time = new VirtualTime(0);

  private Duration now() {
    return Duration.ofNanos(time.nanoTime());
  }

  private int run(long millisEach, Supplier<Optional<View>> view) throws Exception {
    return new WarmUpPacer(time, view).run(_ -> time.sleep(Duration.ofMillis(millisEach)));
  }

  @Test
  void aNodeThatWasBusyForLongNeedsNone() throws Exception {
    assertFalse(new WarmUpPacer(time, () -> IDLE.filter(_ -> now().toHours() >= 1)).awaitIdle());
  }

  @Test
  void itRestsForHalfOfTheTime() throws Exception {
    assertEquals(6_000, run(5, () -> IDLE));
    assertEquals(60, now().toSeconds());
  }

  @Test
  void aSlowMachineGetsFourMinutesApartFromPauses() throws Exception {
    assertEquals(240, run(500, () -> IDLE.filter(_ -> now().toMinutes() != 1)));
    assertEquals(5, now().toMinutes());
  }

  @Test
  void underLoadItSubmitsNothingAndEnds() throws Exception {
    assertEquals(0, run(5, () -> Optional.of(new View(now().toMillis() / 100))));
    assertEquals(15, now().toMinutes());
  }
}
