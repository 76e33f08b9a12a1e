package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.runtimesim.node.SimProcess;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The messages of a busy network must not keep a lagging node from the blocks that it lacks. */
@Tag("slow")
class OverloadedCatchUpTest {
  private static final int LATE = 2;

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aNodeThatCannotProcessAllMessagesStillGainsOnTheNetwork(int verifyThreads) {
    try (var network = new QuietNetwork(1, 3, 2, Availability.ALL, 1)) {
      network.options = SimProcess.OPTIONS.withVerifyThreads(verifyThreads);
      network.start(0, 1);
      decideBlocks(network, 600);
      network.start(LATE);
      network.machine(LATE).slowDown(Duration.ofMillis(150));

      decideBlocks(network, 1200);

      long lag = height(network, 0) - height(network, LATE);
      assertTrue(lag < 128, () -> "it is " + lag + " blocks behind" + network);
    }
  }

  private static long height(QuietNetwork network, int index) {
    return network.node(index).status().decidedHeight().value();
  }

  private static void decideBlocks(QuietNetwork network, int count) {
    long target = height(network, 0) + count;
    while (height(network, 0) < target) {
      network.submit(0);
      network.run(Duration.ofMillis(5));
    }
  }
}
