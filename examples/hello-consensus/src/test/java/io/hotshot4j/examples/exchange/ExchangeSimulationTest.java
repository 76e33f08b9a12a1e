package io.hotshot4j.examples.exchange;

import static io.hotshot4j.examples.exchange.Exchange.CASH;
import static io.hotshot4j.examples.exchange.Exchange.Side.BUY;
import static io.hotshot4j.examples.exchange.Exchange.Side.SELL;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.examples.exchange.Exchange.Call;
import io.hotshot4j.examples.exchange.Exchange.Place;
import io.hotshot4j.examples.exchange.Exchange.Side;
import io.hotshot4j.examples.exchange.Exchange.Withdraw;
import io.hotshot4j.runtimesim.app.RollupSimulation;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ExchangeSimulationTest {
  @Test
  @Tag("slow")
  void everyWalletGetsItsCashOut() {
    // snippet:simulation
    Account bank = Account.of(LocalCluster.wallet("bank").publicKey());
    var results =
        RollupSimulation.of(version -> new Exchange(bank, version))
            .versions(2)
            .wallets("bank", "alice")
            .calls(ExchangeSimulationTest::order)
            .withdrawals(ExchangeSimulationTest::leave)
            .remainder(state -> state.getLong("fees") + ExchangeTest.sum(state, CASH.reserved()))
            .seeds(19, 2)
            .run();
    // end:simulation
    System.out.println(results);
    assertTrue(results.stream().anyMatch(it -> it.counts().containsKey("withdrawals")));
    assertTrue(results.stream().anyMatch(it -> it.counts().containsKey("UPGRADE")));
  }

  private static Transaction order(RollupSimulation.Wallet wallet, int number) {
    Side side = wallet.name().equals("bank") ? SELL : BUY;
    return encode(new Place(1, side, 1 + number % 7, 5 + number % 3 * 5));
  }

  /** Withdraws all cash but the fee. The last gwei can only be spent as a fee. */
  private static Optional<Transaction> leave(RollupSimulation.Wallet wallet, StateView state) {
    long cash = CASH.available(state, Account.of(wallet.key()));
    Call call = new Withdraw(1, new Account(wallet.address()), Math.max(1, cash - 1));
    return cash == 0 ? Optional.empty() : Optional.of(encode(call));
  }

  private static Transaction encode(Call call) {
    return Transaction.of(Codec.of(Call.class).encode(call));
  }
}
