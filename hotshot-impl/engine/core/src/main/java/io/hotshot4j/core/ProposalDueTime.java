package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.BlockPacing;
import io.hotshot4j.core.pacemaker.ProposeTiming;
import java.util.OptionalLong;

/**
 * Computes when the leader of the current view proposes, and when the other members expect its
 * proposal.
 */
final class ProposalDueTime {
  /**
   * The minimum duration of an idle view, even if a member asks for a block. This limits the rate
   * of empty blocks. It does not apply after a failed view, when the timeout may be shorter.
   */
  private static final long SHORTEST_IDLE_NANOS = 250_000_000L;

  /**
   * The tolerance for a leader with a slow clock: its proposal may be late by the block period
   * divided by this.
   */
  private static final int DRIFT_DIVISOR = 20;

  private final ReplicaState state;
  private final AdaptiveTimeoutRule rule;
  private final ProposeTiming timing;
  private final BlockPacing pacing;
  private final BlockRateLimiter rate;

  /** The number of pending transactions that count towards the minimum that triggers a proposal. */
  private int pending;

  private long pendingSinceNanos;

  /** When the proposal is due because another member has shown that it expects one. */
  private OptionalLong demandedNanos = OptionalLong.empty();

  /**
   * Whether the others may consider this member an unresponsive leader, after a restart or a missed
   * proposal, although it has seen no view fail. It then proposes without waiting.
   */
  private boolean mayLookSilent;

  /** When the latest proposal's leader began to build it, by this member's estimate. */
  private OptionalLong begunNanos = OptionalLong.empty();

  ProposalDueTime(ReplicaState state, AdaptiveTimeoutRule rule, BlockPacing pacing) {
    this.state = state;
    this.rule = rule;
    this.timing = new ProposeTiming(state.config.timing());
    this.pacing = pacing;
    this.rate = new BlockRateLimiter(pacing.spacing(), state.config.timing());
    this.mayLookSilent = state.record.highQc().view().isAfter(View.GENESIS);
  }

  void onViewEntered() {
    rate.start(state.now);
    demandedNanos = OptionalLong.empty();
  }

  /**
   * Records a proposal whose leader has built for about {@code buildNanos}. Its start is taken to
   * be a block period after the previous one if that is plausible, so that the delays of messages
   * do not lengthen the period.
   */
  void onProposal(long buildNanos) {
    long planned = begunNanos.isPresent() ? periodEndNanos() : state.now - buildNanos;
    long earliest = state.now - buildNanos - rule.overdueNanos() / 4;
    begunNanos = OptionalLong.of(Math.min(state.now, Math.max(planned, earliest)));
  }

  private long periodEndNanos() {
    return begunNanos.orElseThrow() + state.config.timing().roundStartDelay().toNanos();
  }

  void onPoolChanged(int transactions) {
    if (!hasEnough()) {
      pendingSinceNanos = state.now;
    }
    pending = transactions;
  }

  /**
   * Records that another member has expected a proposal since the given time. Returns false, and
   * changes nothing, if such a demand is already recorded for this view.
   */
  boolean demand(long nanos) {
    if (demandedNanos.isPresent()) {
      return false;
    }
    long idle = state.pacemaker.failedViews() > 0 ? 0 : SHORTEST_IDLE_NANOS;
    demandedNanos = OptionalLong.of(Math.max(nanos, state.pacemaker.enteredNanos() + idle));
    return true;
  }

  /**
   * Records that this member missed its turn to propose. That is harmless in a committee of one.
   */
  void onMissedTurn() {
    mayLookSilent |= state.committee.size() > 1;
  }

  void onCertified(View view) {
    mayLookSilent &= !state.leads(view);
    if (state.tree.block(state.record.highQc().leaf()).filter(this::isLarge).isPresent()) {
      rate.onLargeBlock(state.now);
    } else {
      rate.onBlock(state.now);
    }
  }

  int pending() {
    return pending;
  }

  /** Returns when this member, which leads the current view, proposes. That may be in the past. */
  long proposeNanos() {
    long entered = state.pacemaker.enteredNanos();
    if (mayLookSilent || rule.hasFailed(state.leader())) {
      return entered; // Proposes at once, because the others may time out early on this leader.
    }
    long due = hasUndecidedTransactions() ? childNanos() : timing.dueNanos(entered, pending, false);
    if (hasEnough() && !state.view().follows(state.record.highQc().view())) {
      due = entered; // The view before has failed: transactions have waited long enough.
    } else if (!hasEnough() && needsTrailingBlock()) {
      due = Math.min(due, entered + SHORTEST_IDLE_NANOS);
    }
    return Math.min(spaced(due), demandedNanos.orElse(Long.MAX_VALUE));
  }

  /**
   * Returns the proposal time {@code due}, postponed as far as the limit on the block rate
   * requires. A block with many transactions is exempt.
   */
  private long spaced(long due) {
    boolean isExempt =
        pacing.spacing().isZero() || BlockPacing.isLarge(state.membership.limits(), pending, 0);
    return isExempt ? due : Math.max(due, rate.nextNanos());
  }

  private boolean isLarge(Block block) {
    return BlockPacing.isLarge(
        state.membership.limits(),
        block.header().transactionCount(),
        block.header().payloadLength());
  }

  /**
   * Returns whether the last decided block has transactions, and the configuration requires a
   * further (trailing) block after such a block. The leader delays it like an idle block, so that
   * no empty block is needed if more transactions arrive.
   */
  boolean needsTrailingBlock() {
    return pacing.trailingBlock() && state.tree.decided().header().transactionCount() > 0;
  }

  /**
   * Returns when a proposal that becomes due now may be built, after the configured {@code
   * roundStartDelay}. A block period counts from the start of the previous block, so it includes
   * the work. Voters still allow a whole period, which leaders of earlier releases need.
   */
  long delayedUntilNanos() {
    long until = timing.delayedUntilNanos(state.pacemaker.enteredNanos(), state.now);
    return hasBlockPeriod() && begunNanos.isPresent() ? Math.min(until, periodEndNanos()) : until;
  }

  /**
   * Returns when this replica expects the leader's proposal, or empty if the leader may stay idle.
   * A proposal is expected if the leader has failed before, the epoch is closing, transactions are
   * waiting here, a block with transactions needs a configured follow-up block, blocks have a fixed
   * period, or another member has demanded one. A demand counts only if no other reason applies.
   * Otherwise a member that times out at once could shorten the wait that the timing settings give
   * a leader.
   */
  OptionalLong dueNanos() {
    long entered = state.pacemaker.enteredNanos();
    long due;
    if (rule.hasFailed(state.leader()) || state.ending.isClosing()) {
      due = entered;
    } else if (hasUndecidedTransactions()) {
      due = spaced(childNanos());
    } else if (hasEnough()) {
      due = spaced(Math.max(timing.dueNanos(entered, pending, false), pendingSinceNanos));
    } else if (needsTrailingBlock()) {
      due = spaced(entered + SHORTEST_IDLE_NANOS);
    } else if (hasBlockPeriod()) {
      due = spaced(entered);
    } else if (demandedNanos.isPresent()) {
      due = demandedNanos.getAsLong();
    } else {
      return OptionalLong.empty();
    }
    long delayed = Math.max(due, timing.delayedUntilNanos(entered, due));
    return OptionalLong.of(delayed + (hasBlockPeriod() ? (delayed - entered) / DRIFT_DIVISOR : 0));
  }

  /**
   * Returns when the next block is due if its ancestors contain undecided transactions. While
   * commit votes decide blocks promptly, a block whose only purpose is to decide those ancestors
   * waits until the commit votes are overdue.
   */
  private long childNanos() {
    long due = timing.dueNanos(state.pacemaker.enteredNanos(), pending, true);
    boolean awaitsCommitVotes =
        !hasEnough()
            && state.commitNanos < rule.overdueNanos()
            && state.view().follows(state.record.highQc().view());
    return awaitsCommitVotes ? due + rule.overdueNanos() : due;
  }

  /**
   * Returns whether blocks are proposed at a fixed period, even without transactions: {@code
   * roundStartDelay} is set and {@code maxProposeTime} is zero.
   */
  private boolean hasBlockPeriod() {
    return state.config.timing().maxProposeTime().isZero()
        && !state.config.timing().roundStartDelay().isZero();
  }

  private boolean hasEnough() {
    return pending >= state.config.timing().minTransactions();
  }

  boolean hasUndecidedTransactions() {
    return state.tree.hasUndecidedTransactions(state.record.highQc().leaf());
  }
}
