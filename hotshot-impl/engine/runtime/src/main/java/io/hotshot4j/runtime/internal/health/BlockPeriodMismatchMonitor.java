package io.hotshot4j.runtime.internal.health;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.runtime.internal.context.NodeContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports that this member loses its turns as leader because its block period is longer than the
 * others'. Runs on the replica thread, except for {@link #explain}.
 */
public final class BlockPeriodMismatchMonitor {
  private static final long LOG_NANOS = 60_000_000_000L;

  private final NodeContext node;

  /** This member's block period, or 0 without one. */
  private final long periodMillis;

  private @Nullable Proposal last;
  private long lastNanos;

  /** The longest gap between proposals of consecutive views since this member's last turn. */
  private long gapMillis;

  private int lostTurns;
  private long nextLogNanos = Long.MIN_VALUE;
  private volatile Optional<String> reason = Optional.empty();

  public BlockPeriodMismatchMonitor(NodeContext node) {
    this.node = node;
    Timing timing = node.components().options().timing();
    periodMillis = timing.maxProposeTime().isZero() ? timing.roundStartDelay().toMillis() : 0;
  }

  /** Measures the other leaders' period, and checks whether a proposal skips this member's turn. */
  public void onProposal(Proposal next) {
    Proposal previous = last;
    if (periodMillis == 0 || previous != null && next.view().equals(previous.view())) {
      return;
    }
    long now = node.nanoTime();
    if (previous != null && next.view().follows(previous.view())) {
      // Takes the larger measure: a backlog shortens the one, and differing clocks the other.
      long stamps =
          next.block().header().timestampMillis() - previous.block().header().timestampMillis();
      gapMillis = Math.max(gapMillis, Math.max((now - lastNanos) / 1_000_000, stamps));
    }
    last = next;
    lastNanos = now;
    Membership epoch = node.epochs().current().membership();
    int self = node.epochs().current().assignment().self();
    View parent = next.justify().view();
    if (self < 0 || epoch.leader(parent).index() == self) {
      onTurn(false);
    } else if (gapMillis > 0
        && epoch.missedLeaders(parent, next.view()).stream().anyMatch(it -> it.index() == self)) {
      onTurn(gapMillis < periodMillis - periodMillis / 20); // Voters allow 5% more than theirs.
    }
  }

  /** Reports the cause from the second lost turn in a row, because one may be chance. */
  private void onTurn(boolean isLostToPeriod) {
    lostTurns = isLostToPeriod ? Math.min(2, lostTurns + 1) : 0;
    reason =
        lostTurns < 2
            ? Optional.empty()
            : Optional.of(
                ("loses its turns as leader because its block period is %d ms, while the others"
                        + " propose about every %d ms; give all members the same block period")
                    .formatted(periodMillis, gapMillis));
    gapMillis = 0;
    if (reason.isPresent() && node.nanoTime() >= nextLogNanos) {
      nextLogNanos = node.nanoTime() + LOG_NANOS;
      node.reporter().trouble(reason.get());
    }
  }

  /** Appends the cause to a readiness detail, without changing whether the node is ready. */
  public NodeReadiness explain(NodeReadiness readiness) {
    return reason
        .map(why -> NodeReadiness.of(readiness.reason(), readiness.detail() + "; " + why))
        .orElse(readiness);
  }
}
