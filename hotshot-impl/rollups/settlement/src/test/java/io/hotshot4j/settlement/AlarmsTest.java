package io.hotshot4j.settlement;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.settlement.EthereumStatus.Cause;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AlarmsTest {
  private long seconds;
  private final Alarms alarms = new Alarms(() -> Duration.ofSeconds(seconds).toNanos());

  private boolean isRaised(long at, boolean isPresent) {
    seconds = at;
    alarms.observe(
        Cause.PAYER_LOW, Optional.of("low").filter(_ -> isPresent), Duration.ofSeconds(10));
    return alarms.raised().containsKey(Cause.PAYER_LOW);
  }

  @Test
  void aProblemMustLastWithoutABreakAndEndsAtOnce() {
    assertFalse(isRaised(0, true));
    assertFalse(isRaised(5, false));
    assertFalse(isRaised(20, true));
    assertFalse(isRaised(29, true));
    assertTrue(isRaised(30, true));
    assertFalse(isRaised(30, false));
  }
}
