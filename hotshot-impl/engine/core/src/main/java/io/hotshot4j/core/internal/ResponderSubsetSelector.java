package io.hotshot4j.core.internal;

/**
 * Selects the few members of a large committee that do a task which any member could do, such as
 * sending certificates to a peer. If all did it for each other, the bytes would grow with the cube
 * of the committee. Further attempts select further members, and in the end each one.
 */
public final class ResponderSubsetSelector {
  /** The size of the largest committee in which every member does every task. */
  public static final int SMALL_COMMITTEE = 16;

  /**
   * The number of members selected for the first attempt at a task that any member could do, such
   * as answering a lagging peer.
   */
  public static final int FIRST = 3;

  /** The number of members that are selected for every retry of a task that any member could do. */
  public static final int REGULAR = 7;

  /**
   * The number of extra members, different each time, that are selected for a task from its third
   * attempt on.
   */
  private static final int ROTATING = 8;

  private ResponderSubsetSelector() {}

  /**
   * Returns whether a member is selected for a task that any member could do, such as answering a
   * lagging peer. In a small committee, every node is.
   *
   * @param member an index in the committee, or -1 for another node
   * @param task identifies the task, so that different tasks go to different members
   * @param attempt 0 for the first attempt
   */
  public static boolean include(int members, int member, long task, int attempt) {
    return members <= SMALL_COMMITTEE
        || member >= 0
            && (rank(members, member, task) < (attempt == 0 ? FIRST : REGULAR)
                || isRotatedIn(members, member, task, attempt));
  }

  /**
   * Returns whether a member is among the extra members, different each time, that are selected for
   * a task from its third attempt on.
   */
  public static boolean isRotatedIn(int members, int member, long task, int attempt) {
    long first = REGULAR + ROTATING * (attempt - 2L);
    return attempt >= 2 && Math.floorMod(rank(members, member, task) - first, members) < ROTATING;
  }

  private static int rank(int members, int member, long task) {
    return Math.floorMod(member - scramble(task), members);
  }

  /** Maps neighbouring numbers to unrelated ones from 0 to 2^31 - 1, the same on every node. */
  public static int scramble(long number) {
    long mixed = (number + 1) * 0x9E3779B97F4A7C15L;
    return (int) ((mixed ^ mixed >>> 32) * 0x9E3779B97F4A7C15L >>> 33);
  }
}
