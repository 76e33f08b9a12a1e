package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.state.typed.Positive;
import io.hotshot4j.state.typed.TypedMachine;
import java.util.List;
import java.util.Optional;

/**
 * A bank without fees, so that L1 alone shows what each user is owed. A migration moves all
 * accounts out of their table and back, one in each block.
 */
class Bank implements Workload, Workload.Cash {
  private static final Bytes POISON = Bytes.ofUtf8("poison");
  private static final Counters<Account> CASH = Counters.of("cash", Account.class);
  private static final Counters<Account> MOVING = Counters.of("moving", Account.class);

  /** The blocks for which a migration leaves the table empty. */
  private static final int WAITING_BLOCKS = 5;

  sealed interface Call {}

  record Withdraw(Bytes to, @Positive long gwei) implements Call {}

  record Send(Account to, @Positive long gwei) implements Call {}

  record Machine(int machineVersion) implements TypedMachine<Call, Long> {
    @Override
    public Class<Call> callType() {
      return Call.class;
    }

    @Override
    public boolean runsL1Calls(int machineVersion, boolean byDefault) {
      return true;
    }

    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      if (message.data().equals(POISON)) {
        throw new AssertionError("a fault of the machine");
      }
      CASH.add(state, Account.recipientOf(state, message), message.gwei());
      if (isUnlucky(message.gwei())) {
        // Neither the credit nor this may survive beside the refund.
        state.withdraw(message.sender(), message.gwei());
        state.keep();
        state.charge(message.gwei() % 2 == 0 ? Long.MAX_VALUE : -1);
      }
    }

    /** Pays before it looks at the balance, so a refusal must undo the payment. */
    @Override
    public Outcome<Long> execute(Store state, Call call, Account caller, BlockInfo block) {
      long gwei =
          switch (call) {
            case Withdraw it -> {
              state.withdraw(it.to, it.gwei);
              yield it.gwei;
            }
            case Send it -> {
              CASH.add(state, it.to, it.gwei);
              yield it.gwei;
            }
          };
      return CASH.value(state, caller) < gwei
          ? Outcome.never("overdrawn")
          : Outcome.done(CASH.take(state, caller, gwei));
    }

    @Override
    public boolean migrate(Store state, BlockInfo block) {
      if (state.getLong("emptied") < state.machineVersion() && moveOne(state, CASH, MOVING)) {
        return false;
      }
      state.putLong("emptied", state.machineVersion());
      return state.add("waited " + state.machineVersion(), 1) > WAITING_BLOCKS
          && !moveOne(state, MOVING, CASH);
    }

    private static <K> boolean moveOne(Store state, Counters<K> from, Counters<K> to) {
      var next = from.scan(state).findFirst();
      next.ifPresent(it -> {
        from.delete(state, it.getKey());
        to.put(state, it.getKey(), it.getValue());
      });
      return next.isPresent();
    }
  }

  private static boolean isUnlucky(long gwei) {
    return gwei % 7 == 0;
  }

  private static Transaction encode(Call call) {
    return Transaction.of(Codec.of(Call.class).encode(call));
  }

  private static Optional<Transaction> withdrawal(Workload.Wallet account, long gwei) {
    return Optional.of(gwei)
        .filter(it -> it > 0)
        .map(it -> encode(new Withdraw(account.address(), it)));
  }

  @Override
  public StateMachine<?> machine(int version) {
    return new Machine(version);
  }

  @Override
  public int versions() {
    return 3;
  }

  @Override
  public List<String> wallets() {
    return List.of("alice", "bob");
  }

  @Override
  public boolean isEthereum(String wallet) {
    return wallet.equals("bob");
  }

  @Override
  public Bytes deposit(Workload.Wallet account) {
    return account.key().encoded();
  }

  @Override
  public Optional<Bytes> badDeposit() {
    return Optional.of(POISON);
  }

  @Override
  public Optional<Cash> cash() {
    return Optional.of(this);
  }

  @Override
  public Counters<Account> table() {
    return CASH;
  }

  @Override
  public Transaction transfer(Bytes to, long gwei) {
    return encode(new Send(new Account(to), gwei));
  }

  @Override
  public boolean refuses(long gwei) {
    return isUnlucky(gwei);
  }

  @Override
  public Optional<Transaction> call(Workload.Wallet account, int number) {
    return withdrawal(account, number / 8);
  }

  @Override
  public Optional<Transaction> exit(Workload.Wallet account, StateView state) {
    return withdrawal(account, CASH.value(state, Account.of(account.key())));
  }

  @Override
  public long remainder(StateView state) {
    return 0;
  }

  @Override
  public boolean movesFunds() {
    return false;
  }
}
