package io.hotshot4j.sim.rounds;

/**
 * The faults of one round. Sets of seats are bit masks, with seat 0 in the lowest bit.
 *
 * @param farSide the seats that are partitioned from the others; 0 for no partition
 * @param muted the seats whose votes are lost, and which receive no commit votes
 * @param hasty the seats that time out before any message of this round arrives
 * @param timeoutsLost whether all timeouts are lost
 * @param stale whether Byzantine leaders extend the certificate below the highest they know
 * @param order the seed for the order of delivery; 0 for the order of sending
 */
public record Round(
    long farSide, long muted, long hasty, boolean timeoutsLost, boolean stale, long order) {
  /** A round in which every message arrives, in order. */
  public static final Round CALM = new Round(0, 0, 0, false, false, 0);

  /** Returns a round whose only fault is a partition. */
  public static Round split(long farSide) {
    return new Round(farSide, 0, 0, false, false, 0);
  }

  boolean connects(int from, int to) {
    return (farSide >> from & 1) == (farSide >> to & 1);
  }

  boolean mutes(int seat) {
    return (muted >> seat & 1) == 1;
  }

  boolean hurries(int seat) {
    return (hasty >> seat & 1) == 1;
  }
}
