package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import java.util.List;
import java.util.Optional;

/** A state machine, and how its users use it. */
public interface Workload {
  /** A user's name, key on the rollup, and address on L1. */
  record Wallet(String name, PublicKey key, Bytes address) {}

  /** The ether of a typed machine that credits the recipient of a deposit, and has transfers. */
  interface Cash {
    /** Returns the table of balances. */
    Counters<Account> table();

    /** Returns the call that moves funds to an account. */
    Transaction transfer(Bytes to, long gwei);

    /** Returns whether the machine fails a deposit of this amount. */
    boolean refuses(long gwei);
  }

  /** Returns the code of the release that has this version of the machine. */
  StateMachine<?> machine(int version);

  /** Returns the latest version. */
  int versions();

  List<String> wallets();

  /** Returns whether a wallet signs its calls, which must then be text, with its account on L1. */
  default boolean isEthereum(String wallet) {
    return false;
  }

  /** Returns the data of a deposit that credits the account. */
  Bytes deposit(Wallet account);

  /**
   * Returns the data of a deposit on which the machine throws an {@link Error}, if there is any.
   */
  default Optional<Bytes> badDeposit() {
    return Optional.empty();
  }

  /** Returns the machine's ether, if contract wallets can use it. */
  default Optional<Cash> cash() {
    return Optional.empty();
  }

  /** Returns any call, given a random number that is not negative. */
  Optional<Transaction> call(Wallet account, int number);

  /** Returns the next call towards withdrawing everything, or empty if nothing is left. */
  Optional<Transaction> exit(Wallet account, StateView state);

  /** Returns the gwei that the machine's own books still show when all users have left. */
  long remainder(StateView state);

  /** Returns whether users pay fees or each other, so that they get more or less than they gave. */
  boolean movesFunds();
}
