package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.state.internal.exec.BlockContext;
import io.hotshot4j.state.internal.exec.BlockExecutor;
import io.hotshot4j.state.internal.exec.ExecutionVersions;
import io.hotshot4j.state.internal.exec.SpeculativeState;
import io.hotshot4j.state.internal.store.StateVersion;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.machine.StateMachine;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;

/**
 * Runs the empty blocks in which a network would switch to a machine's version and migrate, and the
 * first block after them, on a scratch state.
 */
final class TrialMigration {
  /** A migration that changes nothing in this many steps in a row counts as endless. */
  private static final int MAX_IDLE_STEPS = 1_000;

  private TrialMigration() {}

  static void run(
      StateMachine<?> machine,
      VersionedStore versions,
      Membership members,
      BiFunction<Trie, BlockContext, BlockExecutor<?>> blocks,
      LongConsumer onStep) {
    StateVersion last = versions.current();
    if (isComplete(machine, last.trie())) {
      return;
    }
    versions.flush();
    for (long step = 1, idle = 0; ; step++) {
      Trie before = versions.current().trie();
      boolean isLast = isComplete(machine, before);
      var height = new BlockHeight(last.height().value() + step);
      var context =
          new BlockContext(
              last.leaf(), height, last.millis() + step, members, members.root().view().next());
      BlockExecutor<?> block = blocks.apply(before, context);
      if (!isLast && !ExecutionVersions.of(before).isMigrating()) {
        block.switchToNextVersion();
      }
      SpeculativeState<?> after = block.finish();
      if (isLast) {
        if (!after.failedHooks().isEmpty()) {
          throw new HotShotException("after the migration, " + after.failedHooks().getFirst());
        }
        return;
      }
      idle = after.trie().commitment().equals(before.commitment()) ? idle + 1 : 0;
      if (idle == MAX_IDLE_STEPS) {
        throw new HotShotException(
            ("the migration to version %s does not end: migrate has returned false %s times without"
                    + " changing the state. Keep its position in the store")
                .formatted(after.regime().machineVersion(), idle));
      }
      if (Thread.currentThread().isInterrupted()) {
        throw new HotShotException("the migration was interrupted");
      }
      versions.amend(after.trie(), after.replaced());
      onStep.accept(step);
    }
  }

  private static boolean isComplete(StateMachine<?> machine, Trie state) {
    ExecutionVersions inForce = ExecutionVersions.of(state);
    return !inForce.isMigrating() && inForce.machineVersion() >= machine.machineVersion();
  }
}
