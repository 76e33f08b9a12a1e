package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.l1.internal.EndSigning;
import io.hotshot4j.state.internal.exec.Declaration;
import io.hotshot4j.state.internal.exec.FailedMigration;
import io.hotshot4j.state.internal.exec.JvmFailure;
import io.hotshot4j.state.internal.exec.Layer;
import io.hotshot4j.state.internal.exec.Refusal;
import io.hotshot4j.state.internal.exec.Slot;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.support.internal.text.Setting;
import io.hotshot4j.support.internal.warmup.NodeLog;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Proposes the switch to later state rules, and reports what they would refuse and why a migration
 * fails. This affects no block's validity. Any thread may call the public methods.
 */
public final class Switches {
  private static final NodeLog LOG = new NodeLog(Switches.class);

  /** A member may consent and then not vote, so most of a leader's turns stay free for calls. */
  private static final long ROUNDS_BETWEEN_ATTEMPTS = 4;

  private final Map<Refusal, Long> counts = new EnumMap<>(Refusal.class);
  private final AtomicLong tolerated = new AtomicLong();
  private volatile int approvedRules;
  private volatile EndSigning ends = () -> false;
  private volatile boolean isDue;
  private volatile Optional<String> failure = Optional.empty();
  private BlockHeight failedHeight = BlockHeight.GENESIS;
  private long nextAttemptHeight;

  Switches() {}

  /** Delays switches while an end lacks its signatures, because they stop leavers of release 4. */
  public void awaitEnds(EndSigning signing) {
    ends = signing;
  }

  /** Returns whether this node must neither declare anything nor propose a switch now. */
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

  /** Returns how many operations that later rules refuse this run has applied. */
  public long tolerated() {
    return tolerated.get();
  }

  /** Returns why the migration cannot continue, if so. */
  public Optional<String> failure() {
    return failure;
  }

  /** Returns the rules to which this node's block switches, if it does. */
  OptionalInt offer(Slot slot, Trie parent, BuildContext limits) {
    int rules = approvedRules;
    if (limits.maxTransactions() == 0 || !mayPropose(rules, slot, parent)) {
      return OptionalInt.empty();
    }
    nextAttemptHeight =
        slot.height().value() + ROUNDS_BETWEEN_ATTEMPTS * slot.epoch().committee().size();
    return OptionalInt.of(rules);
  }

  private boolean mayPropose(int rules, Slot slot, Trie state) {
    return rules > 0
        && !mustWait()
        && slot.height().value() >= nextAttemptHeight
        && Declaration.allowRules(rules, state, slot.millis(), slot.epoch().committee());
  }

  /** Takes the reason for which this node could not execute a block. */
  void onFailed(BlockHeight height, Exception thrown) {
    Throwable cause = thrown instanceof JvmFailure ? thrown.getCause() : thrown;
    if (cause instanceof FailedMigration) {
      failedHeight = height;
      failure = Optional.ofNullable(cause.getMessage());
    }
  }

  /** Takes a decided block, before its state is stored. */
  void onDecided(Layer<?> layer) {
    BlockHeight height = layer.slot().height();
    if (!failedHeight.isAfter(height)) {
      failure = Optional.empty();
    }
    isDue = mayPropose(approvedRules, layer.slot(), layer.trie());
    layer.tolerated().forEach((what, times) -> report(what, times, height));
  }

  /** Logs each kind again only when its count reaches the next power of two. */
  private void report(Refusal what, long times, BlockHeight height) {
    tolerated.addAndGet(times);
    long count = counts.merge(what, times, Long::sum);
    if (Long.highestOneBit(count) > count - times) {
      LOG.get()
          .warn(
              "state rules version 3 would refuse {} (at height {}, {} so far); switch with {}",
              what,
              height,
              count,
              Setting.APPROVE_RULES.with(3));
    }
  }
}
