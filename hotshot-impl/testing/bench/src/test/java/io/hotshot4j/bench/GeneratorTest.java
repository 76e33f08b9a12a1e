package io.hotshot4j.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GeneratorTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 7, 20_000})
  void latencyCountsFromTheMomentATransactionBecomesDue(int rate) {
    Generator.Timetable timetable = new Generator.Timetable(rate, false);
    for (timetable.done = 0; timetable.done < 3; timetable.done++) {
      assertEquals(timetable.done, timetable.dueBy(timetable.nextNanos() - 2));
      assertEquals(timetable.done + 1, timetable.dueBy(timetable.nextNanos() + 2));
    }
  }
}
