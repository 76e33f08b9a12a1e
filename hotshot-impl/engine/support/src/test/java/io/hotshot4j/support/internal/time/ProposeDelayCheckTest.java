package io.hotshot4j.support.internal.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProposeDelayCheckTest {
  /** The times are in seconds. */
  @ParameterizedTest
  @CsvSource({
    "60, 0, 600, 0, max propose time and the round start delay add up to 600000 ms",
    "10, 6, 30, 0, min propose time and the round start delay add up to 6000 ms",
    "60, 0, 20, 11, at most 30000 ms",
    "60, 0, 30, 31, half of Timing.withViewTimeout",
    "60, 0, 20, 10,",
    "10, 0, 30, 0,"
  })
  void aWaitAboveHalfTheViewTimeoutIsReported(
      long timeout, long least, long most, long delay, String expected) {
    Optional<String> warning =
        ProposeDelayCheck.warning(
            Timing.defaults()
                .withViewTimeout(Duration.ofSeconds(timeout))
                .withProposeTimes(Duration.ofSeconds(least), Duration.ofSeconds(most))
                .withRoundStartDelay(Duration.ofSeconds(delay)));
    assertEquals(expected != null, warning.isPresent(), warning::toString);
    assertTrue(warning.stream().allMatch(it -> it.contains(expected)), warning::toString);
  }

  @Test
  void aSpacingThatIsCutShortIsReported() {
    Duration second = Duration.ofSeconds(1);
    Timing timing = Timing.defaults().withViewTimeout(second.multipliedBy(4));
    assertEquals(Optional.empty(), ProposeDelayCheck.warning(timing, second));
    String byTimeout =
        ProposeDelayCheck.warning(timing.withViewTimeout(second), second).orElseThrow();
    assertTrue(byTimeout.contains("a quarter of"), byTimeout);
    Timing eager = timing.withProposeTimes(Duration.ZERO, Duration.ZERO);
    assertTrue(ProposeDelayCheck.warning(eager, second).orElseThrow().contains("max propose time"));
  }

  @Test
  void aBlockPeriodTakesEffect() {
    Timing timing = Timing.defaults().withBlockPeriod(Duration.ofMinutes(5));
    assertEquals(Optional.empty(), ProposeDelayCheck.warning(timing));
  }
}
