package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Availability;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Four members and an observer. The seed is 1. */
class UnreachableMembersTest {
  @Test
  @Tag("slow")
  void anObserverDoesNotHideAMissingMember() {
    try (QuietNetwork network = new QuietNetwork(1, 5, 4, Availability.ALL, 1)) {
      network.start(0, 1, 2, 3, 4);
      network.decide(0);
      assertEquals(Set.of(), network.node(0).unreachableMembers());
      network.kill(3);
      network.run(Duration.ofSeconds(5));
      var missing = Set.of(network.genesis.committee().member(3).key());
      assertEquals(missing, network.node(0).unreachableMembers());
      assertEquals(missing, network.node(4).unreachableMembers());
    }
  }
}
