package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.safety.Unsigned.UnsignedCommitVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedDaVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedProposal;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import io.hotshot4j.core.safety.Unsigned.UnsignedTimeout;
import io.hotshot4j.core.safety.Unsigned.UnsignedVote;
import io.hotshot4j.sim.kit.Violation;
import java.util.Arrays;

/**
 * I-8, I-4: a statement is durable before it is sent, a block is durable before the vote for it,
 * and a block that was reported as decided survives every crash.
 */
public final class DurabilityChecker {
  private static final String NAME = "I-8 durability";

  private final long[] reported;
  private final View[] lock;

  /** The epoch of each lock. */
  private final Epoch[] epoch;

  public DurabilityChecker(int nodes) {
    reported = new long[nodes];
    lock = new View[nodes];
    Arrays.fill(lock, View.GENESIS);
    epoch = new Epoch[nodes];
    Arrays.fill(epoch, Epoch.FIRST);
  }

  /** Checks a statement that a node is about to send. */
  public void onSaid(int node, DurableState disk, Unsigned statement) {
    SafetyRecord durable = disk.durableRecord();
    View recorded;
    switch (statement) {
      case UnsignedVote vote -> {
        recorded = durable.lastVotedView();
        Violation.unless(
            disk.isDurable(vote.leaf()),
            NAME,
            () -> "node " + node + " voted in view " + vote.view() + " for a non-durable block");
      }
      case UnsignedTimeout _ -> recorded = durable.lastTimeoutView();
      case UnsignedDaVote _ -> recorded = durable.lastDaVotedView();
      case UnsignedProposal _ -> recorded = durable.lastProposedView();
      case UnsignedReport _ -> throw new AssertionError(statement);
      case UnsignedCommitVote _ -> {
        recorded = durable.highQc().view(); // The lock is the record of a commit vote (C2).
      }
    }
    Violation.unless(
        !statement.view().isAfter(recorded),
        NAME,
        () -> "node " + node + " sent a statement that is not durable: " + statement);
    if (!durable.epoch().equals(epoch[node])) {
      epoch[node] = durable.epoch();
      lock[node] = View.GENESIS;
    }
    lock[node] = View.max(lock[node], durable.highQc().view());
  }

  /** Checks a block that a node has reported to its application as decided. */
  public void onReported(int node, BlockHeight height, Hash leaf, DurableState disk) {
    Violation.unless(
        disk.isDurable(leaf),
        NAME,
        () -> "node " + node + " reported a non-durable block at height " + height);
    reported[node] = Math.max(reported[node], height.value());
  }

  /** Resets the expectations for a node whose disk was wiped. */
  public void onWiped(int node) {
    reported[node] = 0;
    epoch[node] = Epoch.FIRST;
    lock[node] = View.GENESIS;
  }

  /** Checks the state that a restarted node recovered from its disk. */
  public void onRecovered(int node, DurableState disk, SafetyRecord used) {
    Violation.unless(
        disk.decidedBlocks() >= reported[node],
        NAME,
        () ->
            "node %s reported height %s but recovered only %s blocks"
                .formatted(node, reported[node], disk.decidedBlocks()));
    int later = used.epoch().compareTo(epoch[node]);
    Violation.unless(
        later > 0 || later == 0 && !lock[node].isAfter(used.highQc().view()),
        NAME,
        () ->
            "node %s was locked on view %s of epoch %s but recovered %s"
                .formatted(node, lock[node], epoch[node], used.highQc()));
  }
}
