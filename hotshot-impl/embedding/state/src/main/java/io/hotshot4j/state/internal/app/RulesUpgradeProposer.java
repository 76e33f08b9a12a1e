package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.l1.internal.EndSigning;
import io.hotshot4j.state.internal.exec.BlockContext;
import io.hotshot4j.state.internal.exec.MemberUpgradeOrSkipConsent;
import io.hotshot4j.state.internal.exec.MigrationFailedException;
import io.hotshot4j.state.internal.exec.NodeLocalFailure;
import io.hotshot4j.state.internal.exec.OperationRefusedByRules3;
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
   * The number of leader rotations between this node's attempts to propose a block that upgrades
   * the state rules. That block has no client calls, and may fail because a member consents and
   * then does not vote, so most proposals must stay free for calls.
   */
  private static final long ROUNDS_BETWEEN_ATTEMPTS = 4;

  private final Map<OperationRefusedByRules3, Long> counts =
      new EnumMap<>(OperationRefusedByRules3.class);
  private final AtomicLong tolerated = new AtomicLong();
  private volatile int approvedRules;
  private volatile EndSigning ends = () -> false;
  private volatile boolean isDue;
  private volatile Optional<String> failure = Optional.empty();
  private BlockHeight failedHeight = BlockHeight.GENESIS;
  private long nextAttemptHeight;

  RulesUpgradeProposer() {}

  /**
   * Makes upgrades of the state rules wait while the signatures that L1 needs on an epoch's last
   * block are being collected. An upgrade would stop departing members that lack the new rules
   * before they have signed.
   */
  public void awaitEnds(EndSigning signing) {
    ends = signing;
  }

  /**
   * Returns whether the signatures that L1 needs on an epoch's last block are still being
   * collected. While they are, this node must neither submit its on-chain declarations (such as
   * approvals of upgrades) nor propose an upgrade of the state rules.
   */
  public boolean mustWait() {
    return ends.isCollecting();
  }

  /**
   * Records the operator's consent to this version of the state rules. Without it, this node does
   * not propose the upgrade.
   */
  public void approve(int rules) {
    approvedRules = rules;
  }

  /** Returns the rules to which the operator has consented, or 0. */
  public int approvedRules() {
    return approvedRules;
  }

  /**
   * Returns whether this node is ready to propose the approved upgrade of the state rules, and only
   * waits to become the leader.
   */
  public boolean isDue() {
    return isDue;
  }

  /**
   * Returns the number of operations applied since the engine last started that the current state
   * rules tolerate and later rules would refuse.
   */
  public long tolerated() {
    return tolerated.get();
  }

  /** Returns why the migration cannot continue, if so. */
  public Optional<String> failure() {
    return failure;
  }

  /**
   * Returns the version of the state rules to which the block being built should upgrade, or empty
   * for an ordinary block. Returning a version starts the pause before the next attempt.
   */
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
        && MemberUpgradeOrSkipConsent.allowRules(
            rules, state, blockContext.millis(), blockContext.epoch().committee());
  }

  /**
   * Records the exception with which a block's execution failed, if a failed migration caused it.
   */
  void onFailed(BlockHeight height, Exception thrown) {
    Throwable cause = thrown instanceof NodeLocalFailure ? thrown.getCause() : thrown;
    if (cause instanceof MigrationFailedException) {
      failedHeight = height;
      failure = Optional.ofNullable(cause.getMessage());
    }
  }

  /**
   * Updates the status of the rules upgrade and the state migration from a decided block, and logs
   * the block's operations that later rules would refuse. Called before the block's state is
   * stored.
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
  private void report(OperationRefusedByRules3 what, long times, BlockHeight height) {
    tolerated.addAndGet(times);
    long count = counts.merge(what, times, Long::sum);
    if (Long.highestOneBit(count) > count - times) {
      LOG.get()
          .warn(
              "state rules version 3 would refuse {} (at height {}, {} so far); switch with {}",
              what,
              height,
              count,
              StateAdviceNames.APPROVE_RULES.with(3));
    }
  }
}
