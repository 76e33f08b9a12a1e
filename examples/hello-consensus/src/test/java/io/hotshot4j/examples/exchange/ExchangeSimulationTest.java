package io.hotshot4j.examples.exchange;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.app.RollupSimulation;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.machine.StateView;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ExchangeSimulationTest {
  @Test
  @Tag("slow")
  void everyWalletGetsItsCashOut() {
    // snippet:simulation
    PublicKey bank = LocalCluster.wallet("bank").publicKey();
    var results =
        RollupSimulation.of(version -> new Exchange(bank, 0, version))
            .versions(2)
            .wallets("bank", "alice")
            .calls(ExchangeSimulationTest::order)
            .withdrawals(ExchangeSimulationTest::leave)
            .remainder(state -> state.getLong("cash/fees") + state.getLong("cash/book"))
            .seeds(19, 2)
            .run();
    // end:simulation
    System.out.println(results);
    assertTrue(results.stream().anyMatch(it -> it.counts().containsKey("withdrawals")));
    assertTrue(results.stream().anyMatch(it -> it.counts().containsKey("UPGRADE")));
  }

  private static Transaction order(RollupSimulation.Wallet wallet, int number) {
    String side = wallet.name().equals("bank") ? "sell" : "buy";
    return Transaction.ofUtf8("1 %s %s at %s".formatted(side, 1 + number % 7, 5 + number % 3 * 5));
  }

  /** Withdraws all cash but the fee. The last gwei can only be spent as a fee. */
  private static Optional<Transaction> leave(RollupSimulation.Wallet wallet, StateView state) {
    long cash = state.getLong("cash/" + wallet.key());
    String call = "1 withdraw " + Math.max(1, cash - 1) + " to 0x" + wallet.address().toHex();
    return cash == 0 ? Optional.empty() : Optional.of(Transaction.ofUtf8(call));
  }
}
