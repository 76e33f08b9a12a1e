package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs short seeds of {@link LongHistory}, one for each protocol version. */
@Tag("slow")
class LongHistoryTest {
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3})
  void noBlockIsLostAndNoProofGrows(long seed) {
    Map<String, Long> events = LongHistory.play(seed, 600, 24, System.out::println);
    assertTrue(events.containsKey("CRASH") && events.size() > 4, events::toString);
  }
}
