package io.hotshot4j.runtimesim.node;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.runtimesim.check.HeldBlocks;
import io.hotshot4j.runtimesim.check.Watch;
import java.util.List;
import java.util.stream.LongStream;

/** The conditions when a start began, which show whether a {@link Refusal} had a cause. */
final class StartConditions {
  private final Host host;
  private final Watch watch;

  /** Whether faults or a lost link may keep the peers' answers from arriving. */
  private final boolean isDisturbed;

  private final List<Peer> peers;

  private record Peer(Host host, Incarnation node, HeldBlocks atStart) {
    /** Returns whether it has run and held a block during the whole start. */
    boolean supplies(long height) {
      return node.isUp() && atStart.contains(height) && node.log().held().contains(height);
    }
  }

  StartConditions(Host host, List<Host> hosts, boolean isCutOff) {
    this.host = host;
    this.watch = host.world.watch();
    this.isDisturbed = isCutOff || !host.world.universe().faults.isHealed();
    this.peers =
        hosts.stream()
            .filter(peer -> peer.node() != null)
            .map(peer -> new Peer(peer, peer.node(), peer.node().log().held()))
            .toList();
  }

  /** Returns whether the reason that a refusal gives is true. */
  boolean cause(Refusal refusal, LogWatch log) {
    long height = host.database.height();
    long first = log.held().first();
    long last = log.held().last();
    if (height <= last && refusal != Refusal.IGNORED_SNAPSHOT && refusal != Refusal.OLD_DATABASE) {
      return false;
    }
    return switch (refusal) {
      case NO_BLOCK -> !areSupplied(height, confirming(height));
      case NO_GAP -> log.covers(last, height) && !areSupplied(last + 1, height);
      case DAMAGED_DATABASE -> !host.database.last().equals(watch.stateAfter(height));
      case DISPERSED -> host.world.genesis().availability().isDispersed();
      case NO_COMMITMENT -> host.database.last().equals(Hash.ZERO);
      case OLD_DATABASE -> height + 1 < first && first <= host.highestCopy;
      case IGNORED_SNAPSHOT -> !isSuppliedByMember(last + 1);
    };
  }

  /** A running node asks only members for blocks, and its warning says so. */
  private boolean isSuppliedByMember(long height) {
    Committee members = host.world.latest().committee();
    return !isDisturbed
        && peers.stream()
            .filter(peer -> peer.host.seatIn(members).isPresent())
            .anyMatch(member -> member.supplies(height));
  }

  /** Returns the height up to which a block is checked: the end of its epoch, if that has one. */
  private long confirming(long height) {
    EpochHistory history = watch.boundary().history();
    return history
        .end(history.at(new BlockHeight(height)).epoch())
        .map(end -> end.block().height().value())
        .orElse(height);
  }

  private boolean areSupplied(long first, long last) {
    return !isDisturbed
        && LongStream.rangeClosed(first, last)
            .allMatch(height -> peers.stream().anyMatch(peer -> peer.supplies(height)));
  }
}
