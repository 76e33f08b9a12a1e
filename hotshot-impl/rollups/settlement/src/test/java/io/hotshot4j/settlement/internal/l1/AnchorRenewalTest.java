package io.hotshot4j.settlement.internal.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class AnchorRenewalTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private static ExitTerms exit(Duration delay) {
    return new ExitTerms(delay, Bytes.ofUtf8("cash/"));
  }

  @Test
  void theLongestDelayRenewsAsOftenAsTheShortest() {
    for (int days : new int[] {14, 180}) {
      assertEquals(HOUR, AnchorRenewal.period(exit(Duration.ofDays(days)), true));
      assertEquals(Duration.ofHours(6), AnchorRenewal.period(exit(Duration.ofDays(days)), false));
    }
    assertEquals(Duration.ofSeconds(75), AnchorRenewal.period(exit(HOUR), false));
  }

  @Test
  void aStateIsDueIfItGainsAWholePeriod() {
    AnchorRenewal renewal = new AnchorRenewal(HOUR, 1_000, 100_000);
    assertFalse(renewal.isDue(4_599_999));
    assertTrue(renewal.isDue(4_600_000));
  }

  @Test
  void aClockThatIsAheadOfL1GainsNothing() {
    AnchorRenewal renewal = new AnchorRenewal(HOUR, 1_000, 4_599);
    assertFalse(renewal.isDue(100_000_000));
    assertTrue(renewal.later().isDue(100_000_000), "an idle writer must read L1 again");
  }
}
