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
   * Creates a rotation. Among members of equal stake, the first turn goes to the one that follows
   * {@code start}.
   */
  CatchUpPeerRotation(Committee committee, int start) {
    this.committee = committee;
    this.turns = new int[committee.size()];
    this.current = start;
  }

  /** Returns the member whose turn it is. */
  int current() {
    return current;
  }

  /** Starts the turn of the next eligible member; returns false if no member is eligible. */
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
   * Skips the first turns of the members with larger stakes than this one. Otherwise all observers
   * would begin with the largest member.
   */
  void skipLargerThan(int member) {
    long stake = committee.member(member).stake();
    for (int i = 0; i < turns.length; i++) {
      turns[i] = (int) Math.min(turns.length, (committee.member(i).stake() - 1) / stake);
    }
  }

  /**
   * Refunds the current turn, so that it does not count against the member's turns in this cycle.
   */
  void cancel() {
    turns[current]--;
  }

  /** Returns the member with the most stake per turn, of those that have a turn left. */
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
