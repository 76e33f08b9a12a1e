package io.hotshot4j.runtimesim;

import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.runtimesim.node.World;
import java.util.List;
import java.util.Optional;

/**
 * The operator of members that came too late. The network began without them, so they cannot tell
 * themselves from wiped ones and wait for a quorum of others, which there no longer is. Their
 * operator knows that they never signed, and says so as the recovery guide describes.
 *
 * <p>Nobody is helped before the network has begun, while the others are a quorum, or once its
 * floor is passed: then a member has to come in by itself.
 */
final class LateMembers {
  private final World world;
  private final List<Host> hosts;

  LateMembers(World world, List<Host> hosts) {
    this.world = world;
    this.hosts = hosts;
  }

  /** Starts them as founders if the network has begun and cannot go on without them. */
  void admitIfNeeded() {
    List<Host> live = hosts.stream().filter(host -> !host.isDead()).toList();
    List<Host> late = live.stream().filter(this::isLockedOut).toList();
    long quorum = world.genesis().committee().quorum();
    if (stake(live) - stake(late) < quorum && live.stream().anyMatch(Host::knowsOfStart)) {
      late.forEach(Host::restartAsFounder);
    }
  }

  /** It has never signed, and waits for reports or for a view that nobody has reached. */
  private boolean isLockedOut(Host host) {
    return !world.watch().hasSigned(host.index())
        && status(host)
            .flatMap(NodeStatus::rejoining)
            .filter(way -> way.floor().filter(this::isPassed).isEmpty())
            .isPresent();
  }

  private boolean isPassed(View floor) {
    return hosts.stream()
        .flatMap(host -> status(host).stream())
        .anyMatch(status -> status.view().isAfter(floor));
  }

  private static Optional<NodeStatus> status(Host host) {
    return Optional.ofNullable(host.node()).map(node -> node.node().status());
  }

  private long stake(List<Host> members) {
    return members.stream()
        .mapToLong(host -> world.genesis().committee().member(host.index()).stake())
        .sum();
  }
}
