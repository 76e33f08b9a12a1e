package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.types.Availability;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A newcomer whose transport could not serve a member holds up the change, and says why. */
class BarredNewcomerTest {
  private static final long SEED = 4903;
  private static final String WHY = "the broker denies it";

  private final QuietNetwork network = new QuietNetwork(SEED, 3, 1, Availability.ALL, 1);

  @BeforeEach
  void start() {
    System.out.println("seed " + SEED);
    network.start(0, 1);
    network.decide(1);
  }

  @AfterEach
  void stop() {
    network.close();
  }

  @Test
  @Tag("slow")
  void theEpochEndsOnlyOnceTheProblemIsGone() {
    network.net.membershipProblems.put(1, WHY);
    network.name(network.committee(0, 1));
    network.run(Duration.ofSeconds(70));
    assertEquals(1, network.epoch(0));
    var change = network.node(0).epochStatus().change().orElseThrow();
    assertEquals(List.of(network.key(1)), change.missing());
    NodeReadiness readiness = network.node(1).readiness();
    assertFalse(readiness.isReady());
    assertTrue(readiness.detail().contains(WHY), readiness.detail());
    network.decide(0);

    network.net.membershipProblems.clear();
    assertTrue(network.runUntil(() -> network.epoch(0) == 2, Duration.ofSeconds(10)));
  }

  @Test
  @Tag("slow")
  void anAnnouncementLapsesIfTheProblemArisesLater() {
    network.name(network.committee(0, 1, 2));
    network.run(Duration.ofSeconds(10));
    network.net.membershipProblems.put(1, WHY);
    network.run(Duration.ofSeconds(160));
    network.start(2);
    network.run(Duration.ofSeconds(20));
    assertEquals(1, network.epoch(0));

    network.net.membershipProblems.clear();
    assertTrue(network.runUntil(() -> network.epoch(0) == 2, Duration.ofSeconds(10)));
  }
}
