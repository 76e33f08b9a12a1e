package io.hotshot4j.runtimesim.linear;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;

/**
 * The state machine under test. It also counts how often each operation has taken effect. Version 2
 * has other keys, so a call that ran under the wrong version, or before its key moved, would show.
 */
record Registers(Committee next, int machineVersion, Runnable onPostponed)
    implements StateMachine<Long> {
  static final int MIGRATION_BLOCKS = 6;
  static final Transaction APPROVE = Transaction.ofUtf8("approve");
  static final Transaction RAISE = Transaction.ofUtf8("raise");
  static final BlockLimits SMALL_LIMITS = new BlockLimits(1_024, 3);
  static final BlockLimits RAISED_LIMITS = new BlockLimits(8_192, 20);

  static Transaction encode(Operation call) {
    return Transaction.ofUtf8(
        call.kind + " " + call.key + " " + call.argument + " " + call.expected + " " + call.start);
  }

  static long value(StateView state, int key) {
    return read(state, "value/" + key);
  }

  static long runs(StateView state, Operation call) {
    return read(state, "runs/" + call.start);
  }

  /** A query may see the middle of the migration. */
  private static long read(StateView state, String key) {
    return state.getLong((state.get("1/" + key).isPresent() ? "1/" : "2/") + key);
  }

  @Override
  public boolean migrate(Store state, BlockInfo block) {
    for (var entry : state.scan("1/").limit(16).toList()) {
      state.put("2" + entry.getKey().utf8().substring(1), entry.getValue());
      state.delete(entry.getKey());
    }
    return state.add("steps", 1) >= MIGRATION_BLOCKS && state.scan("1/").findAny().isEmpty();
  }

  @Override
  public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
    if (transaction.equals(APPROVE)) {
      return Outcome.done(state.approveCommittee(next) ? 1L : 0L);
    }
    if (transaction.equals(RAISE)) {
      return Outcome.done(state.approveLimits(RAISED_LIMITS) ? 1L : 0L);
    }
    String[] words = transaction.bytes().utf8().split(" ");
    Operation.Kind kind = Operation.Kind.valueOf(words[0]);
    String key = state.machineVersion() + "/value/" + words[1];
    long before = state.getLong(key);
    // Writes come first, so that the library has to discard them.
    boolean adds = kind == Operation.Kind.ADD || kind == Operation.Kind.ADD_WHEN_EVEN;
    state.putLong(key, Long.parseLong(words[2]) + (adds ? before : 0));
    state.add(state.machineVersion() + "/runs/" + words[4], 1);
    return switch (kind) {
      case PUT, ADD -> Outcome.done(before);
      case COMPARE_AND_SET ->
          before == Long.parseLong(words[3]) ? Outcome.done(before) : Outcome.never("it differs");
      case ADD_WHEN_EVEN -> before % 2 == 0 ? Outcome.done(before) : postpone();
      case READ, THROW -> throw new IllegalArgumentException("cannot " + kind);
    };
  }

  private Outcome<Long> postpone() {
    onPostponed.run();
    return Outcome.later();
  }
}
