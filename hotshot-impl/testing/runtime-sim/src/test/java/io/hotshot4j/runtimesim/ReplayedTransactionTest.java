package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Transaction;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A transaction that was decided long ago is submitted to an observer with retrieval off. */
class ReplayedTransactionTest {
  private static final long SEED = 1;
  private static final int OBSERVER = 2;

  @Test
  @Tag("slow")
  void theObserverFindsItInAnOldBlockAndStillGetsANewOneDecided() {
    System.out.println("seed " + SEED);
    try (var network = new QuietNetwork(SEED, 3, 2, new Availability(1), 1)) {
      network.start(0, 1);
      network.options = NodeOptions.defaults().withRetrieval(false);
      network.start(OBSERVER);
      Transaction old = Transaction.ofUtf8(network.decide(0));
      while (network.machine(OBSERVER).ledger.blocks.size() < 300) {
        network.decide(0);
      }
      network.kill(OBSERVER);
      network.start(OBSERVER);

      var _ = network.node(OBSERVER).submit(old);
      String fresh = network.submit(OBSERVER);
      assertEquals(2, network.node(OBSERVER).status().poolTransactions());
      assertTrue(
          network.runUntil(
              () -> network.node(OBSERVER).status().poolTransactions() == 0, Duration.ofMinutes(2)),
          network::toString);

      network.run(Duration.ofSeconds(5));
      var ledger = network.machine(0).ledger;
      assertTrue(ledger.transactions.contains(fresh));
      assertEquals(
          1, ledger.payloads.values().stream().filter(p -> p.transactions().contains(old)).count());
    }
  }
}
