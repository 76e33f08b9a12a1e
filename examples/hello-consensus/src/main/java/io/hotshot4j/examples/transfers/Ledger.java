package io.hotshot4j.examples.transfers;

import io.hotshot4j.server.RollupProgram;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.state.typed.Positive;
import io.hotshot4j.state.typed.TypedMachine;

/** Moves coins between accounts. At first, the treasury has them all. */
public record Ledger(Account treasury) implements TypedMachine<Ledger.Transfer, Long> {
  static final Counters<Account> COINS = Counters.of("coins", Account.class);

  record Transfer(Account to, @Positive long amount) {}

  @Override
  public Class<Transfer> callType() {
    return Transfer.class;
  }

  @Override
  public void genesis(Store state) {
    COINS.add(state, treasury, 1_000_000);
  }

  @Override
  public Admission check(StateView state, Transfer call, Account caller) {
    boolean canPay = COINS.value(state, caller) >= call.amount;
    return canPay ? Admission.accept() : Admission.refuse("too few coins");
  }

  @Override
  public Outcome<Long> execute(Store state, Transfer call, Account caller, BlockInfo block) {
    COINS.move(state, caller, call.to, call.amount); // Throws if the caller has too few.
    return Outcome.done(COINS.value(state, caller));
  }

  public static void main(String[] args) {
    var treasury = Account.parse("0x70997970c51812dc3a010c7d01b50e0d17dc79c8"); // A test account.
    RollupProgram.of(new Ledger(treasury)).name("ledger").withoutL1().expose(COINS).run(args);
  }
}
