package io.hotshot4j.state.typed;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import java.util.Optional;

/**
 * A state machine whose calls are records. It never sees a transaction that the {@link Codec}
 * refuses. Mark each call that a later version adds with {@link Since}.
 *
 * @param <C> the type of calls, usually a sealed interface of records
 * @param <R> the type of results
 */
public interface TypedMachine<C, R> extends StateMachine<R> {
  /** Returns the type of calls, which {@link Codec#of} must support. */
  Class<C> callType();

  /**
   * Like {@link StateMachine#execute}, for a well-formed call that the caller has signed, or has
   * {@linkplain #runsL1Calls sent through L1}.
   */
  Outcome<R> execute(Store state, C call, Account caller, BlockInfo block) throws Exception;

  /** Decodes a transaction, and executes or refuses it. */
  @Override
  default Outcome<R> execute(Store state, Transaction transaction, BlockInfo block)
      throws Exception {
    C call;
    try {
      call = decode(state, transaction);
    } catch (IllegalArgumentException e) {
      return Outcome.never("malformed call: " + e.getMessage());
    }
    return execute(state, call, Account.of(block.client()), block);
  }

  /** Like {@link StateMachine#check}, for a well-formed call. The default accepts all. */
  default Admission check(StateView state, C call, Account caller) throws Exception {
    return Admission.accept();
  }

  /**
   * Decodes a transaction, and checks or refuses it. It also refuses a call that names an account
   * which nobody can control, unless the machine {@linkplain #allowsAccount allows} that.
   */
  @Override
  default Admission check(StateView state, Transaction transaction, PublicKey client)
      throws Exception {
    C call;
    try {
      call = decode(state, transaction);
    } catch (IllegalArgumentException e) {
      return Admission.refuse("malformed call: " + e.getMessage());
    }
    Admission admission = check(state, call, Account.of(client));
    if (admission.isAccepted()) {
      for (Account account : Codec.of(callType()).accountsIn(call)) {
        Optional<String> objection = state.objectionToAccount(account.bytes());
        if (objection.isPresent() && !allowsAccount(state.machineVersion(), call, account)) {
          return Admission.refuse(objection.get());
        }
      }
    }
    return admission;
  }

  /**
   * Returns whether a call may name an account that {@linkplain StateView#objectionToAccount nobody
   * can control}, for example to burn a token. The default allows none. The answer decides whether
   * a {@linkplain #runsL1Calls call from L1} fails, so change it only with a new version while
   * those run.
   */
  default boolean allowsAccount(int machineVersion, C call, Account account) {
    return false;
  }

  /**
   * Returns whether a version of this machine runs calls from L1, under state rules version 4 or
   * later. A message in namespace 0 without ether, whose data is a well-formed call, then runs as
   * that call in place of {@link #onL1Message}. Its caller is the message's sender. This is the
   * only way for a contract wallet to spend, and no node can refuse such a call.
   *
   * <p>Anyone can send one, and {@code check} does not run for it. It has the lower of the work
   * limits of a call and of a message. Any outcome but {@link Outcome#done} fails the message.
   *
   * <p>Never change the answer for a version that has been in force. To opt in from version 2,
   * return {@code byDefault || machineVersion >= 2}.
   *
   * @param byDefault whether the network's genesis has state rules version 4 or later. The machine
   *     of an older network may rely on seeing every message, so it must opt in
   */
  default boolean runsL1Calls(int machineVersion, boolean byDefault) {
    return byDefault;
  }

  private C decode(StateView state, Transaction transaction) {
    return Codec.declared(callType()).decode(transaction.bytes(), state.machineVersion());
  }
}
