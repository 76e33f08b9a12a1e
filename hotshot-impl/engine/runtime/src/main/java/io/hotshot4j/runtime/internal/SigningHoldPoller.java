package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.SigningHold;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.context.ViewsAbandonedByRecovery;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.start.ForcedRejoin;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the replica from signing after startup, and polls the embedding program's {@link
 * SigningHold} until that allows it.
 */
final class SigningHoldPoller {
  private static final long TICK_NANOS = 200_000_000L;

  private final ReplicaLoop loop;
  private final boolean isFromBackups;
  private volatile Optional<String> reason;

  /** Must be created before the replica starts. */
  SigningHoldPoller(NodeContext node, CompositionRoot.Base base, Optional<SigningHold> hold) {
    loop = base.loop;
    BlockHeight decided = base.log.last().height();
    isFromBackups =
        ViewsAbandonedByRecovery.of(base.guard.record(), base.log.last(), Optional.empty())
                .isPresent()
            || node.start()
                .recovery()
                .filter(plan -> plan.isFromBackups() && !decided.isAfter(plan.height()))
                .isPresent();
    reason = hold.flatMap(it -> it.atStart(isFromBackups || isForced(node, base.guard), decided));
    if (reason.isPresent()) {
      loop.hold();
      loop.execute(() -> poll(hold.orElseThrow()));
    } else if (isFromBackups) {
      node.reporter()
          .warn(
              "this node knows no contract, so it does not check that the restored chain has all settled blocks");
    }
  }

  /**
   * Returns whether the member has not voted since a forced rejoin, in which it replaced a lost
   * safety record without asking a quorum and set a signing floor far above all used views. This is
   * inferred from the record itself, so no crash can lose the fact while keeping the floor. A
   * member that is in every quorum cannot get a floor from the others, and no block above its floor
   * is certified until it votes. A floor from an earlier epoch is at most one view above this
   * epoch's start, and so does not count.
   */
  private static boolean isForced(NodeContext node, SafetyGuard guard) {
    SafetyRecord record = guard.record();
    Committee committee = node.epochs().current().membership().committee();
    return guard.hasRecord()
        && committee.indexOf(node.components().self()).stream().anyMatch(committee::isInEveryQuorum)
        && record.lastVote().isEmpty()
        && record.floor().isAfter(record.highQc().view().next())
        && (ForcedRejoin.mayHaveSet(record.floor()) || node.start().forcesRejoin());
  }

  private void poll(SigningHold hold) {
    // Passes no undecided blocks to the check after a recovery from backups, which abandons them.
    Optional<String> now = hold.reason(isFromBackups ? List.of() : loop.lockedBlocks());
    if (now.isPresent()) {
      loop.after(TICK_NANOS, () -> poll(hold));
    } else {
      loop.release();
    }
    reason = now;
  }

  /** Returns why the node is still kept from signing, or empty if it is not. Any thread. */
  Optional<String> reason() {
    return reason;
  }
}
