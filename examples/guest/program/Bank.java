import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.server.RollupProgram;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;

/** Credits deposits, and pays an account's whole balance back at any call. */
final class Bank implements StateMachine<Long> {
  private static final Counters<Account> CASH = Counters.of("cash", Account.class);

  public static void main(String[] args) {
    RollupProgram.of(new Bank()).name("bank").balances(CASH).expose(CASH).run(args);
  }

  @Override
  public void onL1Message(Store state, L1Message deposit, BlockInfo block) {
    CASH.add(state, Account.recipientOf(state, deposit), deposit.gwei());
  }

  @Override
  public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
    Account caller = Account.of(block.client());
    long gwei = CASH.value(state, caller);
    CASH.delete(state, caller);
    return Outcome.done(state.withdraw(caller.bytes(), gwei));
  }
}
