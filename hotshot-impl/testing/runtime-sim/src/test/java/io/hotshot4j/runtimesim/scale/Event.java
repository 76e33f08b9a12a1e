package io.hotshot4j.runtimesim.scale;

import static io.hotshot4j.sim.kit.VirtualTime.MILLI;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.sim.kit.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An ordinary event in a running network, with the longest time that it may stop decisions. They
 * can follow each other in this order.
 */
enum Event {
  ROLLING_RESTART(3_000),
  SERVER_RESTART(15_000),
  ALL_RESTARTED(15_000),
  SLOW_LINK(30_000),
  MEMBER_KILLED(3_000),
  MEMBER_REPLACED(15_000),
  QUARTER_KILLED(15_000);

  private static final int RESTARTED_MEMBERS = 20;

  final long mostGapMillis;

  Event(long mostGapMillis) {
    this.mostGapMillis = mostGapMillis;
  }

  /** Plays the event until the network has recovered, and returns its longest gap. */
  long play(LargeNetwork network, long bitsPerSecond) {
    List<RelayedNode> nodes = network.nodes;
    network.takeLongestGapMillis();
    switch (this) {
      case MEMBER_KILLED -> nodes.get(network.leaderIn(5)).kill();
      case ROLLING_RESTART -> {
        for (int i = 0; i < RESTARTED_MEMBERS; i++) {
          int next = network.leaderIn(1 + i % 5); // Each is the next to lead or to collect.
          nodes.get(next).kill();
          network.pass(700);
          nodes.set(next, nodes.get(next).successor());
          network.pass(250);
          network.awaitReadiness(5_000);
        }
      }
      case SERVER_RESTART -> network.relay.restart(2_000 * MILLI);
      case QUARTER_KILLED -> {
        List<RelayedNode> left = new ArrayList<>(nodes.subList(LargeNetwork.ENTRIES, nodes.size()));
        for (int i = 0; i < nodes.size() / 4; i++) {
          left.remove(network.dice.below(left.size())).kill();
        }
        network.decide(30);
      }
      case ALL_RESTARTED -> {
        nodes.forEach(RelayedNode::kill);
        nodes.replaceAll(RelayedNode::successor);
      }
      case MEMBER_REPLACED -> {
        network.add(LargeNetwork.key(nodes.size()));
        List<PublicKey> keys =
            nodes.stream().filter(node -> !node.isKilled).map(node -> node.key).toList();
        network.named = Optional.of(Committee.ofEqualStake(keys));
        Epoch next = network.decided.epoch().next();
        Violation.unless(
            network.runUntil(() -> network.decided.epoch().equals(next), 60_000),
            "change",
            () -> "the epoch has not ended");
      }
      case SLOW_LINK -> {
        network.relay.setRate(bitsPerSecond / 10);
        network.pass(60_000);
        network.relay.setRate(bitsPerSecond);
      }
    }
    network.decide(10);
    network.awaitReadiness(15_000);
    return network.takeLongestGapMillis();
  }
}
