package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.loop.Timers;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Piece;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Detects that a member which is a quorum of the genesis committee by itself has bootstrapped the
 * network a second time, as it can after losing its storage. Only its own key can sign an end of
 * the first epoch, so an end that is not in its chain proves a second chain. On any other node this
 * class does nothing, so that member's key cannot stop other nodes. Runs on the replica thread.
 */
public final class SecondBootstrapDetector {
  private static final int MAX_ASKED = 64;
  private static final int ATTEMPTS = 5;
  private static final long REPEAT_NANOS = 1_000_000_000L;

  private final NodeContext node;
  private final Timers timers;
  private final SafetyGuard guard;
  private final Membership first;
  private final boolean isAlone;

  /**
   * The peers that have been asked for the last block of their first epoch, with its proof. Only
   * one answer from each is verified.
   */
  private final Set<PeerId> asked = new HashSet<>();

  public SecondBootstrapDetector(NodeContext node, SafetyGuard guard, Timers timers) {
    this.node = node;
    this.timers = timers;
    this.guard = guard;
    this.first = Membership.of(node.components().genesis());
    this.isAlone = decidesAlone(node.components(), first);
  }

  /** Returns whether this node is a quorum of an epoch by itself. */
  static boolean decidesAlone(NodeComponents components, Membership membership) {
    Committee committee = membership.committee();
    return committee.indexOf(components.self()).stream()
        .anyMatch(self -> committee.member(self).stake() >= committee.quorum());
  }

  /**
   * Checks that the block that ends the replica's epoch is in this node's chain, before the replica
   * learns of that end. A member that is a quorum of the genesis by itself has stored every
   * certified block of the first epoch, because it has voted for it.
   *
   * @param isKnown whether the replica has the block with a commitment
   * @throws HotShotException if this node is on a second chain
   */
  public void requireEndInChain(EpochEnd end, Predicate<Hash> isKnown) {
    if (isAlone && guard.maySignIn(Epoch.FIRST) && !isKnown.test(end.block().commitment())) {
      throw secondChain(end);
    }
  }

  /**
   * Asks a newly connected peer for the last block of its first epoch, or forgets a disconnected
   * one. Every peer is asked, even one in this node's epoch, because two conflicting chains may
   * have reached the same epoch.
   */
  public void onPeer(PeerId peer, boolean present) {
    if (!present) {
      asked.remove(peer);
    } else {
      ask(peer);
    }
  }

  private void ask(PeerId peer) {
    if (ownEnd().isPresent() && asked.size() < MAX_ASKED && asked.add(peer)) {
      ask(peer, ATTEMPTS);
    }
  }

  private void ask(PeerId peer, int attempts) {
    if (attempts == 0) {
      asked.remove(peer);
    } else if (asked.contains(peer)) {
      node.net().ends().askFromFirst(peer);
      timers.set(node.nanoTime() + REPEAT_NANOS, () -> ask(peer, attempts - 1));
    }
  }

  /**
   * Compares a peer's end of the first epoch with this node's, if it has one. A conflicting end is
   * stored, so that the node does not start on this storage again.
   *
   * @throws HotShotException if this node is on a second chain
   */
  public void compareFirstEnds(PeerId from, EpochChangeMessage.Ends ends) {
    Optional<EpochEnd> other =
        ends.pieces().stream()
            .findFirst()
            .flatMap(Piece::whole)
            .filter(end -> end.epoch().equals(Epoch.FIRST) && asked.remove(from))
            .filter(end -> ownEnd().filter(own -> !own.block().equals(end.block())).isPresent())
            .filter(end -> node.epochs().proves(first, end));
    if (other.isPresent()) {
      HotShotException stop = secondChain(other.get());
      try {
        node.epochs().keepConflicting(other.get());
      } catch (IOException e) {
        stop.addSuppressed(e);
      }
      throw stop;
    }
    if (ends.latest().compareTo(node.epochs().latest()) > 0
        && !node.net().peers().isPresent(from)) {
      // Asks for the end of the peer's first epoch. The peer claims a later epoch but is connected
      // only to exchange epoch ends, and its later ones may belong to another chain.
      ask(from);
    }
  }

  /**
   * Returns the last block of this node's first epoch with its proof, for comparison with the
   * peers'. Returns empty unless this node is a quorum of the genesis by itself and has a safety
   * record, or if other members have confirmed its chain by helping it rejoin.
   */
  private Optional<EpochEnd> ownEnd() {
    return isAlone && guard.hasRecord() && !hasRejoinedThroughReports()
        ? node.epochs().history().end(Epoch.FIRST)
        : Optional.empty();
  }

  /**
   * Returns whether this member has rejoined normally, using the other members' reports of their
   * latest views. Any rejoin leaves a signing floor (the view up to which it never signs) above
   * view 1, among the views of the epoch in which it took place. If the member is in every quorum
   * of that epoch, no quorum of others can have reported, so the rejoin was forced.
   */
  private boolean hasRejoinedThroughReports() {
    View floor = guard.record().floor();
    if (!floor.isAfter(View.GENESIS.next())) {
      return false;
    }
    Membership then = first;
    // Finds the epoch in which the signing floor was set. A safety record enters the next epoch
    // with a floor at most one view above the old epoch's last block, so a higher floor was set
    // later.
    while (then.epoch().compareTo(guard.record().epoch()) < 0
        && then.epoch().compareTo(node.epochs().latest()) < 0
        && floor.isAfter(node.epochs().endView(then.epoch()).next())) {
      then = node.epochs().history().membership(then.epoch().next()).orElseThrow();
    }
    Committee committee = then.committee();
    return committee.indexOf(node.components().self()).stream()
        .noneMatch(committee::isInEveryQuorum);
  }

  static HotShotException secondChain(EpochEnd end) {
    return new HotShotException(
        "This node is on a second chain. Its key has ended the first epoch with "
            + end.block()
            + ", which is not in this storage. The node was probably started on empty or restored"
            + " storage while its peers were unreachable. No other member is at fault. Move its"
            + " storage and application state away, keep its key"
            + ", and start it again. Transactions that it has confirmed since that start are not in"
            + " the network's chain, so submit them again");
  }
}
