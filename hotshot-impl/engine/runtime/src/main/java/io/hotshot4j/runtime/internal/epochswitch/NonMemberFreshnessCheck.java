package io.hotshot4j.runtime.internal.epochswitch;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.health.ReadinessTracker;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.transport.PeerId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Establishes that a node outside the committee knows the state of the network, and not just that
 * of an old backup. A quorum of the members must have answered, on their current connections, that
 * they know of no later epoch. Each sends its highest certificate before its answer, and the node
 * must then apply the blocks that this makes final, because one of them may make the node a member.
 *
 * <p>A member that is rejoining, and waits for the others' reports of their highest views, may have
 * been restored from such a backup itself, so it does not {@linkplain #mayConfirm confirm}
 * anything. Members see each other's requests for reports, and therefore ask only those that have
 * sent one. On the replica thread unless stated otherwise.
 */
final class NonMemberFreshnessCheck {
  static final String UNCONFIRMED =
      "it is waiting for a quorum of the members to confirm that it is up to date (members that are"
          + " rejoining cannot do so)";

  private static final long TICK_NANOS = 100_000_000L;
  private static final long FIRST_PAUSE_NANOS = 600_000_000L;
  private static final long MAX_PAUSE_NANOS = 16_000_000_000L;

  private final NodeContext node;
  private final ReplicaLoop loop;
  private final PendingEpochChangeTracker change;

  /** The stakes of the current members. Empty if this node is one of them. */
  private final Map<PeerId, Long> stakes = new LinkedHashMap<>();

  /** The stakes of the members that have answered. */
  private final Map<PeerId, Long> answered = new HashMap<>();

  /**
   * The members that have asked for help to rejoin without a safety record, and have not confirmed
   * the latest epoch since. Their state may be an old backup. Any thread.
   */
  private final Set<PeerId> rejoining = ConcurrentHashMap.newKeySet();

  private final AtomicBoolean askingRejoining = new AtomicBoolean();

  /** The height that the network had decided once a quorum had answered, if it is known. */
  private long target = Long.MAX_VALUE;

  private long askNanos;
  private final Backoff pauses = new Backoff(FIRST_PAUSE_NANOS, MAX_PAUSE_NANOS);
  private boolean ticking;
  private volatile boolean isWanted;
  private volatile Optional<Epoch> confirmed = Optional.empty();

  NonMemberFreshnessCheck(NodeContext node, ReplicaLoop loop, PendingEpochChangeTracker change) {
    this.node = node;
    this.loop = loop;
    this.change = change;
  }

  /**
   * Returns the epoch in which a quorum has confirmed that this node is up to date, if any. In the
   * first epoch the members are not asked until this is called, so that a network that never
   * changes sends no such frames. Thread-safe.
   */
  Optional<Epoch> confirmedEpoch() {
    if (!isWanted) {
      isWanted = true;
      loop.execute(this::wake);
    }
    return confirmed;
  }

  /** Returns why the members have not confirmed this node's state, if so. Any thread. */
  Optional<String> doubt() {
    Membership current = node.epochs().current().membership();
    boolean isConfirmed =
        current.committee().indexOf(node.components().self()).isPresent()
            ? reachesRejoinedQuorum(current.committee())
            : confirmedEpoch().equals(Optional.of(current.epoch()));
    return isConfirmed ? Optional.empty() : Optional.of(UNCONFIRMED);
  }

  private boolean reachesRejoinedQuorum(Committee committee) {
    long stake = 0;
    for (Member member : committee.members()) {
      PeerId peer = member.key().toPeerId();
      if (member.key().equals(node.components().self())
          || node.net().peers().isPresent(peer) && !rejoining.contains(peer)) {
        stake += member.stake();
      }
    }
    if (stake < committee.quorum() && askingRejoining.compareAndSet(false, true)) {
      loop.execute(() -> {
        askingRejoining.set(false);
        node.epochs().current().peers().stream()
            .filter(rejoining::contains)
            .forEach(node.net().ends()::ask);
      });
    }
    return stake >= committee.quorum();
  }

  /** Returns whether this node may tell a peer that it knows of no later epoch. */
  boolean mayConfirm() {
    return loop.status().homecoming().filter(way -> way.floor().isEmpty()).isEmpty();
  }

  /**
   * Marks a peer as rejoining, because it has asked for the members' highest views, as a node
   * without a safety record does. Thread-safe.
   */
  void onReportRequest(PeerId from) {
    if (!node.net().nonMembers().appliesTo(from)) {
      rejoining.add(from);
    }
  }

  /**
   * Discards the members' confirmations that no later epoch exists and asks them again, after the
   * replica of an epoch has started.
   */
  void onEpochBegun() {
    rejoining.retainAll(Set.copyOf(node.epochs().current().peers()));
    stakes.clear();
    answered.clear();
    if (!node.isMember()) {
      for (Member member : node.epochs().current().membership().committee().members()) {
        stakes.put(member.key().toPeerId(), member.stake());
      }
    }
    askAgain();
  }

  /**
   * Discards a member's confirmation that no later epoch exists, and asks again when it connects or
   * disconnects, because this node may have missed its messages.
   */
  void onPeer(PeerId peer, boolean present) {
    if (!present) {
      rejoining.remove(peer);
    }
    if (stakes.containsKey(peer)) {
      answered.remove(peer);
      askAgain();
    }
  }

  /**
   * Counts a member's answer as a confirmation if it contains no epoch ends and names this node's
   * epoch as the latest.
   */
  void onEnds(PeerId from, EpochChangeMessage.Ends ends) {
    if (ends.pieces().isEmpty() && ends.latest().equals(node.epochs().current().epoch())) {
      rejoining.remove(from);
      Optional.ofNullable(stakes.get(from)).ifPresent(stake -> answered.put(from, stake));
    }
  }

  private void askAgain() {
    if (!hasQuorum()) {
      confirmed = Optional.empty();
      target = Long.MAX_VALUE;
    }
    askNanos = node.nanoTime();
    pauses.reset();
    wake();
  }

  private boolean hasQuorum() {
    return answered.values().stream().mapToLong(Long::longValue).sum()
        >= node.epochs().current().membership().committee().quorum();
  }

  private void wake() {
    boolean mayAsk = isWanted || !node.epochs().current().epoch().equals(Epoch.FIRST);
    if (!ticking && mayAsk && !stakes.isEmpty()) {
      ticking = true;
      loop.after(TICK_NANOS, this::tick);
    }
  }

  private void tick() {
    ticking = false;
    Epoch epoch = node.epochs().current().epoch();
    if (!epoch.equals(node.epochs().latest()) || !node.net().connection().isConnected()) {
      return; // The next epoch or the next peer starts this again.
    }
    if (!hasQuorum()) {
      ask();
    } else if (loop.knowsCertifiedBlock()) {
      target = Math.min(target, ReadinessTracker.decidedByNetwork(loop.status()));
    }
    if (change.appliedHeight() >= target) {
      loop.execute(() -> confirm(epoch));
    } else {
      wake();
    }
  }

  private void ask() {
    long now = node.nanoTime();
    if (now - askNanos >= 0) {
      askNanos = now + pauses.next();
      stakes.keySet().stream()
          .filter(peer -> node.net().peers().isPresent(peer) && !answered.containsKey(peer))
          .forEach(node.net().ends()::ask);
    }
  }

  private void confirm(Epoch epoch) {
    if (change.appliedHeight() >= target) { // Otherwise the quorum has been lost in the meantime.
      confirmed = Optional.of(epoch);
    }
  }
}
