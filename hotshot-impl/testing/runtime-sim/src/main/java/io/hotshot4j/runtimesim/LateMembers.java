package io.hotshot4j.runtimesim;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtimesim.check.Watch;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.runtimesim.node.Incarnation;
import io.hotshot4j.runtimesim.node.World;
import java.util.List;
import java.util.Optional;

/**
 * The operator of members that came too late. The epoch began without them, so they cannot tell
 * themselves from wiped ones and wait for a quorum of others, which there no longer is. Their
 * operator knows that they never signed, and says so as the recovery guide describes.
 *
 * <p>Nobody is helped before the network has begun, while the others are a quorum, or once its
 * floor is passed: then a member has to come in by itself.
 */
final class LateMembers {
  private final World world;
  private final List<Host> hosts;
  private boolean beyondHelp;

  LateMembers(World world, List<Host> hosts) {
    this.world = world;
    this.hosts = hosts;
  }

  /** Starts them as founders if the network has begun and cannot go on without them. */
  void admitIfNeeded() {
    Membership latest = world.latest();
    List<Host> live =
        hosts.stream()
            .filter(host -> !host.isDead() && host.seatIn(latest.committee()).isPresent())
            .toList();
    List<Host> away = live.stream().filter(host -> isLockedOut(latest, host)).toList();
    if (stake(latest, live) - stake(latest, away) < latest.committee().quorum()
        && live.stream().anyMatch(Host::knowsOfStart)) {
      List<Host> signers =
          away.stream().filter(host -> world.watch().hasSigned(host.index())).toList();
      beyondHelp = stake(latest, live) - stake(latest, signers) < latest.committee().quorum();
      for (Host host : away) {
        if (!signers.contains(host)) {
          world.universe().note("late members marked as new");
          host.restartAsFounder();
        }
      }
    }
  }

  /**
   * Whether a third of the stake is dead, or has signed before and has no usable record. That is
   * more than the protocol tolerates, and no operator may vouch for such members.
   */
  boolean isBeyondHelp() {
    return beyondHelp;
  }

  /**
   * It waits for reports or for a view that nobody has reached. Unless it was wiped, that is a
   * fault of the node if it was ready for this epoch, or has signed and has a usable record whose
   * floor lets it sign in this epoch's first view.
   */
  private boolean isLockedOut(Membership latest, Host host) {
    Watch watch = world.watch();
    int node = host.index();
    boolean shouldSign =
        watch.boundary().wasReady(node)
            || watch.hasSigned(node)
                && host.hasUsableRecord()
                && !isFromTheClosingViews(latest, host);
    return (watch.isWiped(node) || !shouldSign)
        && status(latest, host)
            .flatMap(NodeStatus::rejoining)
            .filter(way -> way.floor().filter(floor -> isPassed(latest, floor)).isEmpty())
            .isPresent();
  }

  /** It got its floor after the ending block was voted for, so it was not ready for this epoch. */
  private static boolean isFromTheClosingViews(Membership latest, Host host) {
    return !latest.epoch().equals(Epoch.FIRST)
        && status(latest, host)
            .flatMap(NodeStatus::rejoining)
            .flatMap(way -> way.floor())
            .filter(latest.root().view().next()::equals)
            .isPresent();
  }

  private boolean isPassed(Membership latest, View floor) {
    return hosts.stream()
        .flatMap(host -> status(latest, host).stream())
        .anyMatch(status -> status.view().isAfter(floor));
  }

  private static Optional<NodeStatus> status(Membership latest, Host host) {
    return Optional.ofNullable(host.node())
        .map(Incarnation::node)
        .filter(node -> node.epochStatus().membership().equals(latest))
        .map(HotShotNode::status);
  }

  private long stake(Membership latest, List<Host> members) {
    return members.stream()
        .mapToLong(host ->
            latest.committee().member(host.seatIn(latest.committee()).orElseThrow()).stake())
        .sum();
  }
}
