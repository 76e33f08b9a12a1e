package io.hotshot4j.api.types;

import java.util.Arrays;

/**
 * Members take turns as leader in proportion to their stake. A decision needs two consecutive views
 * with honest leaders, so faulty members with little stake must not lead every other view.
 */
final class StakeWeightedRoundRobin implements ProposerSchedule {
  private final Epoch epoch;
  private final Proposer[] members;
  private final boolean equalStakes;

  /** The combined stake of each member and those before it. */
  private final long[] ends;

  StakeWeightedRoundRobin(Epoch epoch, Committee committee) {
    this.epoch = epoch;
    members = new Proposer[committee.size()];
    ends = new long[committee.size()];
    long end = 0;
    for (int i = 0; i < members.length; i++) {
      members[i] = new Proposer(i, committee.member(i).key());
      end += committee.member(i).stake();
      ends[i] = end;
    }
    long first = committee.member(0).stake();
    equalStakes = committee.members().stream().allMatch(member -> member.stake() == first);
  }

  @Override
  public Proposer leader(Epoch of, View view) {
    if (of.value() != epoch.value()) {
      throw new IllegalArgumentException(
          "the schedule covers only epoch " + epoch + ", not epoch " + of);
    }
    return members[equalStakes ? (int) (view.value() % members.length) : memberAt(point(view))];
  }

  /**
   * Maps a view to a number below the total stake; the member whose stake interval contains it is
   * the leader. Uses multiples of the golden ratio, which spread so evenly that every interval gets
   * its share of views, and of pairs of views.
   */
  private long point(View view) {
    long fraction = view.value() * 0x9E3779B97F4A7C15L;
    return Math.multiplyHigh(fraction >>> 1, 2 * ends[ends.length - 1]);
  }

  private int memberAt(long point) {
    int found = Arrays.binarySearch(ends, point);
    return found >= 0 ? found + 1 : -found - 1;
  }
}
