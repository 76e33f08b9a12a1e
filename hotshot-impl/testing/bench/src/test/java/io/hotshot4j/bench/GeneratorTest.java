package io.hotshot4j.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GeneratorTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 7, 20_000})
  void latencyCountsFromTheMomentATransactionBecomesDue(int rate) {
    Generator.Pace pace = new Generator.Pace(rate, false);
    for (pace.done = 0; pace.done < 3; pace.done++) {
      assertEquals(pace.done, pace.dueBy(pace.nextNanos() - 2));
      assertEquals(pace.done + 1, pace.dueBy(pace.nextNanos() + 2));
    }
  }
}
