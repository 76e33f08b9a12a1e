package io.hotshot4j.runtimesim;

import io.hotshot4j.core.rules.Thresholds;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.runtimesim.node.Incarnation;
import io.hotshot4j.runtimesim.node.World;
import java.util.List;

/**
 * The operator of members that came too late. The network began without them, so they cannot tell
 * themselves from wiped ones and wait for a quorum of others, which there no longer is. Their
 * operator knows that they never signed, and says so as the recovery guide describes.
 *
 * <p>Nobody is helped in any other case: a member that could come in by itself has to.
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
    List<Host> late = live.stream().filter(this::waitsForItsFirstSignature).toList();
    long quorum = Thresholds.of(world.genesis().committee()).quorum();
    if (stake(live) - stake(late) < quorum && live.stream().anyMatch(Host::knowsOfStart)) {
      late.forEach(Host::restartAsFounder);
    }
  }

  private boolean waitsForItsFirstSignature(Host host) {
    Incarnation node = host.node();
    return node != null
        && node.node().status().rejoining().isPresent()
        && !world.watch().hasSigned(host.index());
  }

  private long stake(List<Host> members) {
    return members.stream()
        .mapToLong(host -> world.genesis().committee().member(host.index()).stake())
        .sum();
  }
}
