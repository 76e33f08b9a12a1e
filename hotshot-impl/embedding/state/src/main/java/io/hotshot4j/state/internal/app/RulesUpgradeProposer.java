package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.l1.internal.EndSigning;
import io.hotshot4j.state.internal.exec.BlockContext;
import io.hotshot4j.state.internal.exec.FailedMigration;
import io.hotshot4j.state.internal.exec.ForbiddenOperation;
import io.hotshot4j.state.internal.exec.MemberDeclaration;
import io.hotshot4j.state.internal.exec.NodeLocalFailure;
import io.hotshot4j.state.internal.exec.SpeculativeState;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Proposes the switch to later state rules, and reports what they would refuse and why a migration
 * fails. This affects no block's validity. Any thread may call the public methods.
 */
public final class RulesUpgradeProposer {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(RulesUpgradeProposer.class);

  /**
   * The number of leader rotations between this node's attempts to propose the switch. A member may
   * consent and then not vote, so most of a leader's turns must stay free for calls.
   */
  private static final long ROUNDS_BETWEEN_ATTEMPTS = 4;

  private final Map<ForbiddenOperation, Long> counts = new EnumMap<>(ForbiddenOperation.class);
  private final AtomicLong tolerated = new AtomicLong();
  private volatile int approvedRules;
  private volatile EndSigning ends = () -> false;
  private volatile boolean isDue;
  private volatile Optional<String> failure = Optional.empty();
  private BlockHeight failedHeight = BlockHeight.GENESIS;
  private long nextAttemptHeight;

  RulesUpgradeProposer() {}

  /**
   * Makes switches wait while signatures on an epoch's end are still being collected. A switch
   * would stop departing members that run release 4 before they have signed.
   */
  public void awaitEnds(EndSigning signing) {
    ends = signing;
  }

  /**
   * Returns whether signatures on an epoch's end are still being collected. While they are, this
   * node must neither submit declarations (such as approvals) nor propose a switch.
   */
  public boolean mustWait() {
    return ends.isCollecting();
  }

  /** Notes the operator's consent, without which this node proposes no switch. */
  public void approve(int rules) {
    approvedRules = rules;
  }

  /** Returns the rules to which the operator has consented, or 0. */
  public int approvedRules() {
    return approvedRules;
  }

  /** Returns whether this node waits for its turn to propose the switch. */
  public boolean isDue() {
    return isDue;
  }

  /**
   * Returns the number of operations applied since the node's start that the current state rules
   * tolerate and later rules would refuse.
   */
  public long tolerated() {
    return tolerated.get();
  }

  /** Returns why the migration cannot continue, if so. */
  public Optional<String> failure() {
    return failure;
  }

  /** Returns the rules to which this node's block switches, if it does. */
  OptionalInt offer(BlockContext blockContext, Trie parent, BuildContext limits) {
    int rules = approvedRules;
    if (limits.maxTransactions() == 0 || !mayPropose(rules, blockContext, parent)) {
      return OptionalInt.empty();
    }
    nextAttemptHeight =
        blockContext.height().value()
            + ROUNDS_BETWEEN_ATTEMPTS * blockContext.epoch().committee().size();
    return OptionalInt.of(rules);
  }

  private boolean mayPropose(int rules, BlockContext blockContext, Trie state) {
    return rules > 0
        && !mustWait()
        && blockContext.height().value() >= nextAttemptHeight
        && MemberDeclaration.allowRules(
            rules, state, blockContext.millis(), blockContext.epoch().committee());
  }

  /**
   * Records the exception with which a block's execution failed, if a failed migration caused it.
   */
  void onFailed(BlockHeight height, Exception thrown) {
    Throwable cause = thrown instanceof NodeLocalFailure ? thrown.getCause() : thrown;
    if (cause instanceof FailedMigration) {
      failedHeight = height;
      failure = Optional.ofNullable(cause.getMessage());
    }
  }

  /**
   * Updates the status of the switch and the migration from a decided block, and logs the block's
   * operations that later rules would refuse. Called before the block's state is stored.
   */
  void onDecided(SpeculativeState<?> layer) {
    BlockHeight height = layer.slot().height();
    if (!failedHeight.isAfter(height)) {
      failure = Optional.empty();
    }
    isDue = mayPropose(approvedRules, layer.slot(), layer.trie());
    layer.tolerated().forEach((what, times) -> report(what, times, height));
  }

  /**
   * Counts operations that later rules would refuse, and logs a warning whenever the count of their
   * kind reaches the next power of two.
   */
  private void report(ForbiddenOperation what, long times, BlockHeight height) {
    tolerated.addAndGet(times);
    long count = counts.merge(what, times, Long::sum);
    if (Long.highestOneBit(count) > count - times) {
      LOG.get()
          .warn(
              "state rules version 3 would refuse {} (at height {}, {} so far); switch with {}",
              what,
              height,
              count,
              StateSettingNames.APPROVE_RULES.with(3));
    }
  }
}
