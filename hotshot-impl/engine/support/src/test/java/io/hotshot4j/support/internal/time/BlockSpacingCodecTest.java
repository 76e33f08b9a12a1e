package io.hotshot4j.support.internal.time;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.Timing;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BlockSpacingCodecTest {
  @ParameterizedTest
  @CsvSource({
    "PT0S, PT30S, PT0S",
    "PT0.000001S, PT30S, PT0.000001S",
    "PT0.055S, PT30S, PT0.055S",
    "PT1S, PT30S, PT1S",
    "PT0.055S, PT0.005S, PT0.005S",
    "PT0.055S, PT0S, PT0S"
  })
  void aSpacingIsCarriedUpToTheMaximumProposeTime(Duration given, Duration most, Duration carried) {
    Timing plain = Timing.defaults().withProposeTimes(Duration.ZERO, most);
    Timing spaced = BlockSpacingCodec.of(plain, given);
    assertEquals(carried, BlockSpacingCodec.spacing(spaced));
    assertEquals(plain, BlockSpacingCodec.withoutSpacing(spaced));
  }

  /** The default of earlier releases, the wait of an EVM node, and a spacing out of range. */
  @ParameterizedTest
  @ValueSource(strings = {"PT0S", "PT0.055S", "PT1S", "PT0.000000001S", "PT1.999999999S"})
  void anyOtherMinimumKeepsItsMeaning(Duration least) {
    Timing timing = Timing.defaults().withProposeTimes(least, Duration.ofSeconds(30));
    assertEquals(Duration.ZERO, BlockSpacingCodec.spacing(timing));
    assertEquals(timing, BlockSpacingCodec.withoutSpacing(timing));
  }
}
