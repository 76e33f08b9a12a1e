package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.runtimesim.QuietNetwork.Ledger;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every member is on the DA committee, and a payload often arrives after its proposal. */
class DuplicatesWithAllPayloadsTest {
  private static final int TRANSACTIONS = 400;

  @ParameterizedTest(name = "{0} members, seed {1}")
  @Tag("slow")
  @CsvSource({"4, 2"})
  void eachTransactionIsDecidedOnce(int members, long seed) {
    try (var network = new QuietNetwork(seed, members, members, new Availability(members), 1)) {
      network.start(IntStream.range(0, members).toArray());
      network.decide(0);
      for (int i = 1; i < TRANSACTIONS; i++) {
        network.submit(i % members);
        network.run(Duration.ofMillis(20));
      }
      network.run(Duration.ofSeconds(10));

      Ledger ledger = network.machine(0).ledger;
      assertEquals(TRANSACTIONS, ledger.transactions.size());
      assertEquals(
          TRANSACTIONS,
          ledger.payloads.values().stream().mapToInt(each -> each.transactions().size()).sum());
    }
  }
}
