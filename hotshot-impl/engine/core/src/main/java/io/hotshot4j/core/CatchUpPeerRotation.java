package io.hotshot4j.core;

import io.hotshot4j.api.types.Committee;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.function.IntPredicate;

/**
 * The order in which members are asked for ranges. In one cycle a member has its stake divided by
 * the average stake, rounded up, as its number of turns. A cycle of n members therefore has fewer
 * than 2n turns, and members with more than two thirds of the stake have more than 2n/3 of them.
 */
final class CatchUpPeerRotation {
  private final Committee committee;
  private final int[] turns;
  private int current;

  /**
   * Creates a rotation. Among members of equal stake, the one that follows index {@code start} is
   * asked for blocks first.
   */
  CatchUpPeerRotation(Committee committee, int start) {
    this.committee = committee;
    this.turns = new int[committee.size()];
    this.current = start;
  }

  /** Returns the index of the member that is currently asked for blocks. */
  int current() {
    return current;
  }

  /** Selects the next eligible member to ask for blocks; returns false if none is eligible. */
  boolean advance(IntPredicate eligible) {
    OptionalInt next = next(eligible);
    if (next.isEmpty()) {
      Arrays.fill(turns, 0);
      next = next(eligible);
    }
    if (next.isPresent()) {
      current = next.getAsInt();
      turns[current]++;
    }
    return next.isPresent();
  }

  /**
   * Advances the rotation to the point at which members with this member's stake are first asked
   * for blocks. Otherwise all observers would begin with the member that has the most stake.
   */
  void skipLargerThan(int member) {
    long stake = committee.member(member).stake();
    for (int i = 0; i < turns.length; i++) {
      turns[i] = (int) Math.min(turns.length, (committee.member(i).stake() - 1) / stake);
    }
  }

  /**
   * Stops counting the current member's selection against the number of times that it may be asked
   * for blocks in this cycle.
   */
  void cancel() {
    turns[current]--;
  }

  /**
   * Returns the eligible member to ask for blocks next: the one with the highest stake / (times
   * selected + 1), among those that have not used up their stake-weighted share of this cycle.
   */
  private OptionalInt next(IntPredicate eligible) {
    OptionalInt best = OptionalInt.empty();
    double most = 0;
    for (int i = 1; i <= turns.length; i++) {
      int member = (current + i) % turns.length;
      double stake = (double) committee.member(member).stake();
      boolean hasTurnLeft = turns[member] * (double) committee.totalStake() < turns.length * stake;
      if (hasTurnLeft && stake / (turns[member] + 1) > most && eligible.test(member)) {
        most = stake / (turns[member] + 1);
        best = OptionalInt.of(member);
      }
    }
    return best;
  }
}
