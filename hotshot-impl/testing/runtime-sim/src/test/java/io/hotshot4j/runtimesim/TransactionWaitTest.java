package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertAll;

import io.hotshot4j.sim.kit.FreshSeeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every accepted transaction is decided in time, and without faults only once. */
class TransactionWaitTest {
  @ParameterizedTest
  @Tag("slow")
  @ValueSource(longs = {7, 19, 806744091004L})
  void fixedSeeds(long seed) {
    run(seed);
  }

  @Test
  @Tag("slow")
  void freshSeeds() {
    long first = Long.getLong("traffic.first", FreshSeeds.first("traffic"));
    assertAll(
        LongStream.range(first, first + Integer.getInteger("traffic.seeds", 10))
            .mapToObj(seed -> () -> run(seed)));
  }

  private static void run(long seed) {
    TrafficPlan plan = TrafficPlan.of(seed);
    System.out.println(plan);
    System.out.println(TrafficRun.run(plan));
  }
}
