package io.hotshot4j.runtimesim.linear;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;

/** The state machine under test. It also counts how often each operation has taken effect. */
record Registers(Committee next) implements StateMachine<Long> {
  static final Transaction APPROVE = Transaction.ofUtf8("approve");

  static Transaction encode(Operation call) {
    return Transaction.ofUtf8(
        call.kind + " " + call.key + " " + call.argument + " " + call.expected + " " + call.start);
  }

  static long value(StateView state, int key) {
    return state.getLong("value/" + key);
  }

  static long runs(StateView state, Operation call) {
    return state.getLong("runs/" + call.start);
  }

  @Override
  public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
    if (transaction.equals(APPROVE)) {
      return Outcome.done(state.approveCommittee(next) ? 1L : 0L);
    }
    String[] words = transaction.bytes().utf8().split(" ");
    Operation.Kind kind = Operation.Kind.valueOf(words[0]);
    String key = "value/" + words[1];
    long before = state.getLong(key);
    // Writes come first, so that the library has to discard them.
    boolean adds = kind == Operation.Kind.ADD || kind == Operation.Kind.ADD_WHEN_EVEN;
    state.putLong(key, Long.parseLong(words[2]) + (adds ? before : 0));
    state.add("runs/" + words[4], 1);
    return switch (kind) {
      case PUT, ADD -> Outcome.done(before);
      case COMPARE_AND_SET ->
          before == Long.parseLong(words[3]) ? Outcome.done(before) : Outcome.never("it differs");
      case ADD_WHEN_EVEN -> before % 2 == 0 ? Outcome.done(before) : Outcome.later();
      case READ, THROW -> throw new IllegalArgumentException("cannot " + kind);
    };
  }
}
