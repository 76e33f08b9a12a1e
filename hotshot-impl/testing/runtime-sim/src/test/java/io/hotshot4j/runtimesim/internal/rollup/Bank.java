package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import java.util.List;
import java.util.Optional;

/**
 * A bank without fees or transfers, so that L1 alone shows what each user is owed. Every version
 * keeps the accounts under other keys, and its migration moves one in each block.
 */
class Bank implements Workload {
  private static final Bytes POISON = Bytes.ofUtf8("poison");

  record Machine(int machineVersion) implements StateMachine<Long> {
    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      if (message.data().equals(POISON)) {
        throw new AssertionError("a fault of the machine");
      }
      state.add(key(state, new PublicKey(message.data())), message.gwei());
      if (message.gwei() % 7 == 0) {
        // Neither the credit nor this may survive beside the refund.
        state.withdraw(message.sender(), message.gwei());
        state.keep();
        state.charge(message.gwei() % 2 == 0 ? Long.MAX_VALUE : -1);
      }
    }

    /** Pays before it looks at the balance, so a refusal must undo the withdrawal. */
    @Override
    public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
      String[] words = call.utf8().split(" ");
      long gwei = Long.parseLong(words[0]);
      long index = state.withdraw(Bytes.ofHex(words[1]), gwei);
      return state.add(key(state, block.client()), -gwei) < 0
          ? Outcome.never("overdrawn")
          : Outcome.done(index);
    }

    @Override
    public boolean migrate(Store state, BlockInfo block) {
      var next = state.scan((state.machineVersion() - 1) + "/").findFirst();
      next.ifPresent(it -> {
        state.delete(it.getKey());
        state.put(state.machineVersion() + it.getKey().utf8().substring(1), it.getValue());
      });
      return next.isEmpty();
    }
  }

  private static String key(StateView state, PublicKey owner) {
    return state.machineVersion() + "/" + owner;
  }

  private static Optional<Transaction> withdrawal(Workload.Account account, long gwei) {
    return Optional.of(Transaction.ofUtf8(gwei + " " + account.address().toHex()))
        .filter(_ -> gwei > 0);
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
  public Bytes deposit(Workload.Account account) {
    return account.key().encoded();
  }

  @Override
  public Optional<Bytes> badDeposit() {
    return Optional.of(POISON);
  }

  @Override
  public Optional<Transaction> call(Workload.Account account, int number) {
    return withdrawal(account, number / 8);
  }

  @Override
  public Optional<Transaction> exit(Workload.Account account, StateView state) {
    return withdrawal(account, state.getLong(key(state, account.key())));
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
