package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import io.hotshot4j.core.safety.Unsigned.UnsignedVote;
import io.hotshot4j.sim.kit.Violation;
import java.util.HashMap;
import java.util.Map;

/**
 * E1, E2: an epoch has one end, and only closing blocks get votes above it. No closing block is
 * decided, and the next epoch begins on the ending block. A member signs in ascending epochs, and
 * only once the epoch's root and its own record of that epoch are durable.
 */
final class BoundaryChecker {
  static final String NAME = "E-1 boundary";

  private final Ledger ledger;
  private final Map<Epoch, Block> ends = new HashMap<>();

  /** The latest epoch in which each node has signed since it last lost its disk. */
  private final Map<Integer, Epoch> signedIn = new HashMap<>();

  BoundaryChecker(Ledger ledger) {
    this.ledger = ledger;
  }

  void onWiped(int node) {
    signedIn.remove(node);
  }

  void onEnd(int node, EpochEnd end) {
    Block known = ends.computeIfAbsent(end.epoch(), _ -> end.block());
    Violation.unless(
        known.equals(end.block()),
        NAME,
        () -> "node " + node + " ends the epoch with " + end.block() + ", another with " + known);
    Violation.unless(
        end.isLinked(),
        NAME,
        () -> "node " + node + " accepted the " + end + ", which is not final");
  }

  void onSaid(int node, Membership membership, DurableState disk, Unsigned unsigned) {
    Epoch epoch = membership.epoch();
    Epoch before = signedIn.put(node, epoch);
    Violation.unless(
        before == null || before.compareTo(epoch) <= 0,
        NAME,
        () -> "node " + node + " signed in epoch " + epoch + " after epoch " + before);
    Violation.unless(
        epoch.equals(Epoch.FIRST) || disk.isDurable(membership.root().commitment()),
        NAME,
        () -> "node " + node + " signed in epoch " + epoch + " before its root was durable");
    Violation.unless(
        unsigned instanceof UnsignedReport || disk.durableRecord().epoch().equals(epoch),
        NAME,
        () -> "node " + node + " signed in epoch " + epoch + " with the record of another");
    if (unsigned instanceof UnsignedVote vote) {
      ledger.block(vote.leaf()).ifPresent(block -> onVote(node, membership, block));
    }
  }

  private void onVote(int node, Membership membership, Block block) {
    Block parent = ledger.block(block.leaf().parent()).orElse(null);
    if (parent == null) {
      return; // CommittedChecker reports it if the block can be certified.
    }
    boolean closes = membership.isEndedBy(parent) || parent.header().isClosing();
    Violation.unless(
        block.header().isClosing() == closes
            && block.leaf().epoch().equals(membership.epoch())
            && (parent.leaf().epoch().equals(membership.epoch())
                || parent.equals(membership.root())),
        NAME,
        () -> "node " + node + " voted for " + block + ", which may not extend " + parent);
  }

  void onDecided(int node, Membership membership, Block block) {
    Block end = ends.get(membership.epoch());
    boolean belongs =
        membership.isEndedBy(block)
            ? block.equals(end)
            : end == null || end.height().isAfter(block.height());
    Violation.unless(
        belongs
            && !block.header().isClosing()
            && block.height().isAfter(membership.root().height()),
        NAME,
        () -> "node " + node + " decided " + block + ", which is not a block of " + membership);
  }
}
