package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Transaction;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member returns on a slow link, and its clients submit while it retrieves what it missed. */
@Tag("slow")
class ReturningMemberTest {
  private static final int RETURNING = 3;
  private static final int LATER = 40;

  @ParameterizedTest(name = "seed {0}: DA committee {1}, version {2}, {3} Mbit/s, {4} missed")
  @CsvSource({"1, 3, 3, 10, 150", "3, 4, 3, 2, 60"})
  void eachTransactionIsDecidedOnce(long seed, int keepers, int version, int megabits, int missed) {
    try (var network = new QuietNetwork(seed, 4, 4, new Availability(keepers), version)) {
      network.net.setMostLatencyNanos(keepers == 4 ? 20_000_000 : 4_000_000);
      network.start(0, 1, 2, RETURNING);
      network.decide(RETURNING);
      network.net.tap =
          (from, to, frame) ->
              from == RETURNING || to == RETURNING ? Optional.empty() : Optional.of(frame);
      QuietNetwork.Ledger ledger = network.machine(0).ledger;
      for (int i = 0; i < missed; i++) {
        var _ = network.node(i % 3).submit(Transaction.ofUtf8(i + "x".repeat(50_000)));
        network.run(Duration.ofMillis(200));
      }
      network.require("the missed blocks", () -> ledger.transactions.size() == 1 + missed);

      network.net.tap = (_, _, frame) -> Optional.of(frame);
      network.net.setBandwidth(RETURNING, megabits * 125_000L);
      for (int i = 0; i < LATER; i++) {
        network.submit(i % 2 == 0 ? RETURNING : 0);
        network.run(Duration.ofMillis(100));
      }
      int all = 1 + missed + LATER;
      network.require(
          "the return", () -> network.machine(RETURNING).ledger.transactions.size() == all);
      network.run(Duration.ofSeconds(2));

      assertEquals(
          all,
          ledger.payloads.values().stream().mapToInt(each -> each.transactions().size()).sum());
    }
  }
}
