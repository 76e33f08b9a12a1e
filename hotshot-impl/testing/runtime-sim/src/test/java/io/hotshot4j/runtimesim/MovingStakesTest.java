package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An epoch ends although the application keeps naming other committees. */
class MovingStakesTest {
  /** These members with a stake of 1,000 each, and so much more for the first of them. */
  private static Committee withReward(QuietNetwork network, long reward, int... indices) {
    List<Member> members = new ArrayList<>();
    for (int index : indices) {
      members.add(new Member(network.key(index), 1_000 + (members.isEmpty() ? reward : 0)));
    }
    return Committee.of(members);
  }

  @Test
  @Tag("slow")
  void aSilentMemberDelaysAChangeOnlyByThePatience() {
    try (var network = new QuietNetwork(1, 4, 4, Availability.ALL, 1)) {
      network.start(0, 1, 2, 3);
      network.decide(0);
      network.kill(3);
      network.name(withReward(network, 100, 3, 2, 1, 0));
      network.run(Duration.ofMinutes(9));
      assertEquals(1, network.epoch(0));
      for (int reward = 1; reward <= 4 && network.epoch(0) == 1; reward++) {
        network.name(withReward(network, reward, 0, 1, 2, 3));
        network.run(Duration.ofSeconds(30));
      }
      assertTrue(network.epoch(0) > 1, "no change in 11 minutes" + network + "\n");
    }
  }

  @Test
  void aMemberIsRemovedAlthoughEveryBlockMovesAStake() {
    try (var network = new QuietNetwork(1, 5, 5, Availability.ALL, 1)) {
      network.start(0, 1, 2, 3, 4);
      network.decide(0);
      for (int reward = 1; reward <= 40 && network.epoch(0) == 1; reward++) {
        long view = network.node(0).status().view().value();
        network.name(withReward(network, reward, 0, 1, 2, 3));
        network.submit(0);
        network.require("a view", () -> network.node(0).status().view().value() > view);
      }
      assertTrue(network.epoch(0) > 1, "no change in 40 blocks" + network + "\n");
    }
  }
}
