package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.node.Preparation;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All members are forced to rejoin from old copies, while an observer has later blocks. */
@Tag("slow")
class NewerObserverTest {
  private static final long SEED = Long.getLong("observer.seed", 7);

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 240", "2, 12", "3, 1", "3, 12"})
  void theMembersContinueTheObserversChain(int members, int later) {
    System.out.println("seed " + SEED);
    try (QuietNetwork network = new QuietNetwork(SEED, members + 1, members, Availability.ALL, 1)) {
      int observer = members;
      int[] forced = IntStream.range(0, members).toArray();
      forceFromOldCopies(network, members, later);

      String after = network.submit(0);
      QuietNetwork.Ledger seen = network.machine(observer).ledger;
      assertTrue(
          network.runUntil(() -> seen.transactions.contains(after), Duration.ofMinutes(1)),
          network::toString);
      network.run(Duration.ofSeconds(10));
      for (int member : forced) {
        assertEquals(seen.transactions, network.machine(member).ledger.transactions);
        assertNull(network.machine(member).failure);
      }
    }
  }

  @Test
  void aMemberThatCrashesAfterItsFirstFetchedBlockCanBeForcedAgainWithoutTheObserver() {
    System.out.println("seed " + SEED);
    try (QuietNetwork network = new QuietNetwork(SEED, 2, 1, Availability.ALL, 1)) {
      forceFromOldCopies(network, 1, 150);
      QuietNetwork.Machine member = network.machine(0);
      network.require("a fetched block", () -> member.ledger.transactions.size() > 1);
      network.kill(0, 1);
      network.start(0);
      network.decide(0);
    }
  }

  @Test
  void aFetchThatACrashInterruptsIsResumed() {
    System.out.println("seed " + SEED);
    try (QuietNetwork network = new QuietNetwork(SEED, 2, 1, Availability.ALL, 1)) {
      forceFromOldCopies(network, 1, 150);
      network.require(
          "the top block", () -> network.node(0).status().certifiedHeight().value() > 150);
      network.run(Duration.ofMillis(100));
      assertTrue(network.node(0).status().decidedHeight().value() < 150, network::toString);
      network.kill(0);
      network.start(0);
      network.decide(1);
      network.run(Duration.ofSeconds(1));
      assertEquals(network.machine(1).ledger.transactions, network.machine(0).ledger.transactions);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aSilentObserverDelaysTheFirstVoteByTwoSeconds(int members) {
    System.out.println("seed " + SEED);
    try (QuietNetwork network = new QuietNetwork(SEED, members + 1, members, Availability.ALL, 1)) {
      forceFromOldCopies(network, members, 0);
      network.machine(members).freeze();
      long start = network.millis();

      network.decide(0);

      long waited = network.millis() - start;
      assertTrue(waited > 1_500 && waited < 2_300, "decided after " + waited + " ms");
    }
  }

  /** The node after the members is the observer. It sees this many later transactions. */
  private static void forceFromOldCopies(QuietNetwork network, int members, int later) {
    int observer = members;
    int[] forced = IntStream.range(0, members).toArray();
    network.preparation = Preparation.MARK;
    network.start(IntStream.rangeClosed(0, observer).toArray());
    network.decide(0);
    network.run(Duration.ofSeconds(1));
    List<Platter> copies =
        IntStream.of(forced).mapToObj(i -> network.machine(i).copyDisk()).toList();
    for (int block = 0; block < later; block++) {
      network.decide(observer);
    }
    for (int member : forced) {
      network.machine(member).replaceDisk(copies.get(member));
      network.machine(member).isForced = true;
      network.machine(member).start();
    }
    network.require(
        "the start", () -> IntStream.of(forced).allMatch(i -> network.machine(i).node != null));
  }
}
