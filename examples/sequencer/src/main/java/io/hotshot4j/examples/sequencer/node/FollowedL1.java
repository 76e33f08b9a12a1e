package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.settlement.StakeStatus;
import io.hotshot4j.settlement.StakedMembers;
import java.util.Optional;

/**
 * A node's follower of L1, if it has one, and the position that its execution reports. Thread-safe.
 */
final class FollowedL1 implements L1Source {
  private volatile Optional<L1Follower> follower = Optional.empty();
  private volatile Optional<StakedMembers> stakes = Optional.empty();
  private volatile Optional<L1Position> position = Optional.empty();

  /** Sets the follower, before the first run. */
  void use(L1Follower given) {
    follower = Optional.of(given);
  }

  Optional<L1Follower> follower() {
    return follower;
  }

  /** Creates the extension that follows the stake table, if the node has one. Call it once. */
  Optional<StakedMembers> followStakes(L1Settings l1, Members members) {
    stakes =
        l1.stakeTable()
            .map(
                table ->
                    StakedMembers.builder(
                            table.toString(), l1.provider(), members, follower.orElseThrow())
                        .pollInterval(l1.stakePoll())
                        .build());
    return stakes;
  }

  Optional<StakeStatus> stakeStatus() {
    return stakes.map(StakedMembers::status);
  }

  Optional<L1Position> position() {
    return position;
  }

  @Override
  public Optional<L1Entry> entry(Optional<L1Position> parent, Committee committee) {
    return follower.flatMap(it -> it.entry(parent, committee));
  }

  @Override
  public void onDecided(Optional<L1Position> decided) {
    position = decided;
    follower.ifPresent(it -> it.onDecided(decided));
  }
}
