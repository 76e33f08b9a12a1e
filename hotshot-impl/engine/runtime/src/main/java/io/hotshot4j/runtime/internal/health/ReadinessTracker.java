package io.hotshot4j.runtime.internal.health;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeReadiness.Reason;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.runtime.internal.context.NodeEventReporter;
import io.hotshot4j.runtime.internal.context.RecoveryAdvice;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.transport.PeerId;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Determines a node's readiness. The network's height comes from verified certificates only, so no
 * member can make this node appear to be behind. Any thread.
 */
public final class ReadinessTracker {
  /** The number of failed views that a node may have missed, for example during a restart. */
  private static final long UNSEEN_FAILURES = 8;

  /**
   * A rejoining member advises its operator to run a joint recovery (a coordinated restart of the
   * chain) once nothing is decided for this long.
   */
  private static final long HALTED_NANOS = 10_000_000_000L;

  /** How long a node may wait for a certified block, without a decision, and still be ready. */
  private static final long UNSUPPLIED_NANOS = 60_000_000_000L;

  private final PeerProgressClaims positions;
  private final Supplier<BlockHeight> applied;
  private final Supplier<Optional<String>> doubt;
  private final LongSupplier nanoClock;

  // Guarded by this.
  private @Nullable ReplicaStatus replica;
  private boolean knowsCertifiedBlock;
  private long decidedNanos;
  private long lacksSinceNanos;
  private boolean hasAdvised;
  private Optional<String> recovery = Optional.empty();
  private Epoch latestEpoch = Epoch.FIRST;
  private long minHeight;
  private long requiredHeight;
  private long prunedAbove = -1;
  private StoredDataCompleteness completeness = StoredDataCompleteness.COMPLETE;

  /** Null until the node has learned how far the network is. */
  private @Nullable ApplicationLagDetector lag;

  public ReadinessTracker(
      PeerProgressClaims positions,
      Supplier<BlockHeight> applied,
      Supplier<Optional<String>> doubt,
      LongSupplier nanoClock) {
    this.positions = positions;
    this.applied = applied;
    this.doubt = doubt;
    this.nanoClock = nanoClock;
  }

  /** Records the replica's status, and whether it has the block of its highest certificate. */
  public synchronized void onReplica(ReplicaStatus status, boolean hasBlock) {
    if (replica == null || status.decided().height().isAfter(replica.decided().height())) {
      decidedNanos = nanoClock.getAsLong();
      lacksSinceNanos = decidedNanos;
      hasAdvised = false;
    }
    if (!hasBlock && !lacksCertifiedBlock()) {
      lacksSinceNanos = nanoClock.getAsLong();
    }
    replica = status;
    knowsCertifiedBlock = hasBlock;
    update();
  }

  /** Returns whether the highest certificate is for an undecided block that the node lacks. */
  private boolean lacksCertifiedBlock() {
    return replica != null
        && !knowsCertifiedBlock
        && replica.record().epoch().equals(latestEpoch)
        && replica.record().highQc().view().isAfter(replica.decided().view());
  }

  /**
   * Records the latest known epoch. The network has decided at least up to the block from which
   * that epoch starts.
   */
  public synchronized void onLatestEpoch(Membership latest) {
    latestEpoch = latest.epoch();
    minHeight = Math.max(minHeight, latest.root().height().value());
    positions.setCommittee(latest.committee());
  }

  /** The node is not ready before it has confirmed its checkpoint at this height. */
  public synchronized void require(BlockHeight checkpoint) {
    requiredHeight = checkpoint.value();
  }

  /** The node is not ready while it retrieves the payloads that it has lost with its storage. */
  public synchronized void require(StoredDataCompleteness own) {
    completeness = own;
  }

  /**
   * Records that the members have decided and pruned the blocks above this node's decided height.
   * The node cannot vote without them, so it is not ready until it passes that height.
   */
  public synchronized void onPruned(BlockHeight decided) {
    prunedAbove = decided.value();
  }

  /**
   * Records that a peer has disconnected. If no quorum is reachable any more, discards the measured
   * lag, because the network may advance unseen.
   */
  public synchronized void onAbsent(PeerId peer, boolean stillConnected) {
    positions.forget(peer);
    if (!stillConnected) {
      lag = null;
    }
  }

  /**
   * Sets the progress of a joint recovery (a coordinated restart of a halted chain), during which
   * the node is not ready.
   */
  public synchronized void setRecovery(Optional<String> progress) {
    recovery = progress;
  }

  /**
   * Returns the advice to restart all members for a coordinated recovery, once for each block at
   * which the chain halts.
   */
  public synchronized Optional<String> takeAdvice() {
    Optional<String> advice = hasAdvised ? Optional.empty() : advice();
    hasAdvised |= advice.isPresent();
    return advice;
  }

  /**
   * Returns the advice to run a joint recovery (a coordinated restart of the chain), if this member
   * is rejoining and nothing has been decided for 10 s. Returns empty if the other members have
   * less than a third of the stake (half a quorum).
   */
  private Optional<String> advice() {
    return replica != null
            && replica
                .homecoming()
                .filter(way -> way.reachable() >= Math.max(1, way.quorum() / 2))
                .isPresent()
            && !replica.record().knowsNoStart()
            && recovery.isEmpty()
            && nanoClock.getAsLong() - decidedNanos >= HALTED_NANOS
        ? Optional.of(RecoveryAdvice.advice(RecoveryAdvice.name(replica.decided())))
        : Optional.empty();
  }

  public synchronized NodeReadiness readiness(NodeStatus status) {
    NodeReadiness answer = NodeReadiness.ignoringLag(status);
    if (answer.reason() != Reason.NOT_RUNNING && recovery.isPresent()) {
      return NodeReadiness.of(Reason.REJOINING, recovery.get());
    }
    String advice = advice().map(text -> "; " + text).orElse("");
    if (answer.reason() == Reason.REJOINING && (waitsForChain() || needsForce())) {
      String start =
          "; no peer has shown a chain yet, so start the members that have it or, "
              + NodeEventReporter.ifNew();
      return NodeReadiness.of(
          Reason.REJOINING,
          "joining: "
              + status.rejoining().orElseThrow()
              + status
                  .connectionProblem()
                  .filter(_ -> !status.connected())
                  .map(why -> "; " + why)
                  .orElse("")
              + (waitsForChain() ? start : advice)
              + (needsForce() ? "; " + NodeEventReporter.ifNoQuorum() : ""));
    }
    if (answer.reason() == Reason.REJOINING) {
      return NodeReadiness.of(Reason.REJOINING, answer.detail() + advice);
    }
    if (!answer.isReady()) {
      return answer;
    }
    if (status.decidedHeight().value() < requiredHeight) {
      return NodeReadiness.of(
          Reason.CATCHING_UP,
          "catching up: at height %s, below the checkpoint at %s (%s)"
              .formatted(status.appliedHeight(), requiredHeight, SettingName.CHECKPOINT));
    }
    if (status.decidedHeight().value() == prunedAbove) {
      return NodeReadiness.of(
          Reason.CATCHING_UP,
          ("catching up: at height %s, but no reachable member retains the next blocks; start a"
                  + " member that has them, let this node continue from a snapshot (%s), or import"
                  + " the chain. See doc/network/storage.md#pruning")
              .formatted(prunedAbove, SettingName.RETENTION));
    }
    if (lacksCertifiedBlock() && nanoClock.getAsLong() - lacksSinceNanos >= UNSUPPLIED_NANOS) {
      return NodeReadiness.of(
          Reason.CATCHING_UP,
          ("catching up: at height %s, but no peer has supplied the certified block of view %s;"
                  + " start the members that are down, and check the links to the others")
              .formatted(status.appliedHeight(), status.highQcView()));
    }
    update();
    long trailing = status.decidedHeight().value() - status.appliedHeight().value();
    if (lag == null && trailing <= ApplicationLagDetector.BEHIND_BLOCKS) {
      return NodeReadiness.of(
          Reason.PROGRESS_UNKNOWN,
          "just started or reconnected, asking the other nodes for their progress; at height "
              + status.appliedHeight());
    }
    if (lag == null || lag.isBehind()) {
      return NodeReadiness.of(
          Reason.CATCHING_UP,
          "catching up: at height "
              + status.appliedHeight()
              + " of "
              + Math.max(minHeight, status.certifiedHeight().value()));
    }
    String losses = completeness.losses().map(text -> "; " + text).orElse("");
    return doubt
        .get()
        .map(why -> NodeReadiness.of(Reason.STATE_UNCONFIRMED, why))
        .or(() ->
            completeness.progress().map(it -> NodeReadiness.of(Reason.RETRIEVING, it + losses)))
        .orElse(
            losses.isEmpty() ? answer : NodeReadiness.of(Reason.READY, answer.detail() + losses));
  }

  /**
   * Returns whether this member is waiting to join an existing chain of which no peer has reported
   * anything. Such a member must not bootstrap a network, and is recognized by having a signing
   * floor (a view up to which it must not sign) before any peer has reported.
   */
  private boolean waitsForChain() {
    ReplicaStatus status = replica;
    return status != null
        && status.record().floor().isAfter(View.GENESIS)
        && status.record().highQc().view().equals(View.GENESIS)
        && status.decided().height().equals(BlockHeight.GENESIS)
        && status
            .homecoming()
            .filter(way -> way.floor().isEmpty() && way.reported().isEmpty())
            .isPresent();
  }

  private boolean needsForce() {
    ReplicaStatus status = replica;
    return status != null
        && status.record().floor().isAfter(View.GENESIS)
        && status
            .homecoming()
            .filter(way -> way.floor().isEmpty() && way.reachable() < way.quorum())
            .isPresent();
  }

  private void update() {
    ReplicaStatus status = replica;
    if (status == null) {
      return;
    }
    long now = nanoClock.getAsLong();
    long network = Math.max(minHeight, decidedByNetwork(status));
    // Rely on this node's own position only in the latest epoch. On a new disk, it may pass
    // through an old epoch in which it was a quorum by itself.
    boolean isCurrent =
        status.homecoming().isEmpty() && status.record().epoch().equals(latestEpoch);
    if (lag == null
        && (isCurrent || positions.needsOthers())
        && knowsCertifiedBlock
        && positions.areCoveredBy(status.view(), status.certifiedHeight())) {
      lag = new ApplicationLagDetector(network, now);
    }
    if (lag != null) {
      lag.observe(applied.get().value(), network, now);
      if (!lag.isBehind() && status.homecoming().isEmpty()) {
        completeness.onCaughtUp(status);
      }
    }
  }

  /**
   * Estimates the height that the network has decided. The highest certified block is not decided
   * yet, and each failed view can leave one more block undecided. Faulty leaders cause those views,
   * so they do not count as lag.
   */
  public static long decidedByNetwork(ReplicaStatus status) {
    long decided = status.decided().height().value();
    long certified = status.certifiedHeight().value();
    long views = status.record().highQc().view().value() - status.decided().view().value();
    long failed = Math.min(views - (certified - decided), status.failedViews() + UNSEEN_FAILURES);
    return Math.max(decided, certified - 1 - Math.max(0, failed));
  }
}
