package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.internal.UnspendableAccounts;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.TypedMachine;
import java.util.Optional;

/** Runs the messages from L1 that are calls of a typed machine, under state rules version 4. */
public final class L1Calls<C, R> {
  /**
   * The only namespace with calls. A contract that relays other people's data uses another one, so
   * that they cannot spend from its account.
   */
  private static final long NAMESPACE = 0;

  private final TypedMachine<C, R> machine;
  private final Codec<C> codec;
  private final int version;

  private L1Calls(TypedMachine<C, R> machine, int version) {
    this.machine = machine;
    this.codec = Codec.of(machine.callType());
    this.version = version;
  }

  /** Returns whether a version of a machine runs calls from L1, once the state rules have them. */
  public static boolean areEnabled(StateMachine<?> machine, int version, Genesis genesis) {
    return machine instanceof TypedMachine<?, ?> typed
        && typed.runsL1Calls(version, ExecutionVersions.of(genesis).hasFourthRules());
  }

  /** Returns the runner of a message that is a call, or empty if it is for {@code onL1Message}. */
  static <R> Optional<L1Calls<?, R>> of(
      L1Message message, StateMachine<R> machine, ExecutionVersions regime, BlockContext block) {
    if (regime.hasFourthRules()
        && message.gwei() == 0
        && message.namespace() == NAMESPACE
        && machine instanceof TypedMachine<?, R> typed
        && areEnabled(machine, regime.machineVersion(), block.epoch().genesis())) {
      L1Calls<?, R> calls = new L1Calls<>(typed, regime.machineVersion());
      return calls.isCall(message, block) ? Optional.of(calls) : Optional.empty();
    }
    return Optional.empty();
  }

  private boolean isCall(L1Message message, BlockContext block) {
    try {
      codec.decode(message.data(), version);
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    } catch (Error e) {
      // Failure policy: a record's constructor has thrown. It does so again in execute, which fails
      // the call, so that no sender can hold up the queue with it.
      NodeLocalFailure.throwIfCauseOf(e, "L1 message " + message.index(), block.height());
      return true;
    }
  }

  /**
   * Executes the call. No client and no admission check has seen it, so this refuses the accounts
   * that nobody can control.
   */
  Outcome<R> execute(WritableStore store, L1Message message, BlockInfo block) throws Exception {
    C call = codec.decode(message.data(), version);
    var bridge = L1ProgressTable.position(store.overlay).map(L1Position::inbox);
    for (Account account : codec.accountsIn(call)) {
      Optional<String> objection =
          UnspendableAccounts.objectionTo(account.bytes(), bridge, Ed25519.verifier());
      if (objection.isPresent() && !machine.allowsAccount(version, call, account)) {
        return Outcome.never(objection.get());
      }
    }
    return machine.execute(store, Transaction.of(message.data()), block);
  }
}
