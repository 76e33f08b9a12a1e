package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Transaction;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The DA committee has lost its quorum, the members have not, and a transaction is pending. */
class DeadKeeperTest {
  @ParameterizedTest(name = "seed {0}: {1} members, DA committee {2}, {3} dead for {4} s")
  @CsvSource({"1, 7, 4, 2, 30, 1", "2, 4, 3, 1, 30, 2", "3, 4, 1, 1, 300, 1"})
  void theOthersReplaceTheDeadMembers(
      long seed, int members, int keepers, int dead, int seconds, int version) {
    try (var network =
        new QuietNetwork(seed, members, members, new Availability(keepers), version)) {
      int last = members - 1;
      String pending = loseQuorum(network, members, dead);
      network.run(Duration.ofSeconds(seconds));
      network.name(network.committee(IntStream.range(dead, members).toArray()));

      assertTrue(
          network.runUntil(() -> network.epoch(last) == 2, Duration.ofMinutes(5)),
          network::toString);
      assertDecidedSoon(network, last, pending);
    }
  }

  @ParameterizedTest(name = "seed {0}: {1} members, DA committee {2}, {3} dead for {4} s")
  @CsvSource({"1, 7, 4, 2, 60", "2, 4, 3, 1, 120"})
  void transactionsAreDecidedAgainOnceTheMembersAreBack(
      long seed, int members, int keepers, int dead, int seconds) {
    try (var network = new QuietNetwork(seed, members, members, new Availability(keepers), 1)) {
      int last = members - 1;
      String pending = loseQuorum(network, members, dead);
      int before = network.machine(last).ledger.blocks.size();
      network.run(Duration.ofSeconds(seconds));
      assertTrue(network.machine(last).ledger.blocks.size() > before, "headers are decided");

      network.start(IntStream.range(0, dead).toArray());
      assertDecidedSoon(network, last, pending);
    }
  }

  /** Leaders try a large payload for longer before they propose empty blocks. */
  @ParameterizedTest(name = "seed {0}: DA committee {1}")
  @CsvSource({"1, 1", "2, 3"})
  @Tag("slow")
  void largeTransactionsDoNotPreventTheChange(long seed, int keepers) {
    try (var network = new QuietNetwork(seed, 4, 4, new Availability(keepers), 1)) {
      loseQuorum(network, 4, 1);
      String large = "large".repeat(100_000);
      var _ = network.node(3).submit(Transaction.ofUtf8(large));
      network.run(Duration.ofSeconds(30));
      network.name(network.committee(1, 2, 3));

      assertTrue(
          network.runUntil(() -> network.epoch(3) == 2, Duration.ofMinutes(5)), network::toString);
      assertDecidedSoon(network, 3, large);
    }
  }

  /** The change is due before the failure, but the newcomer starts only afterwards. */
  @ParameterizedTest(name = "seed {0}, version {1}")
  @CsvSource({"1, 1", "2, 2", "3, 3"})
  void anApplicationThatNeverBuildsAnEmptyBlockDoesNotPreventTheChange(long seed, int version) {
    try (var network = new QuietNetwork(seed, 5, 4, new Availability(1), version)) {
      network.addsTransaction = true;
      network.start(0, 1, 2, 3);
      network.name(network.committee(1, 2, 3, 4));
      network.decide(3);
      network.kill(0);
      String pending = network.submit(3);
      network.run(Duration.ofSeconds(10));
      network.start(4);

      assertTrue(
          network.runUntil(() -> network.epoch(3) == 2, Duration.ofMinutes(5)), network::toString);
      assertDecidedSoon(network, 3, pending);
    }
  }

  /** Kills the first members, and returns a transaction that the last one accepts afterwards. */
  private static String loseQuorum(QuietNetwork network, int members, int dead) {
    network.start(IntStream.range(0, members).toArray());
    network.decide(members - 1);
    network.run(Duration.ofSeconds(5));
    network.kill(IntStream.range(0, dead).toArray());
    return network.submit(members - 1);
  }

  private static void assertDecidedSoon(QuietNetwork network, int node, String transaction) {
    assertTrue(
        network.runUntil(
            () -> network.machine(node).ledger.transactions.contains(transaction),
            Duration.ofSeconds(15)),
        network::toString);
  }
}
