package io.hotshot4j.explore;

/**
 * The state of one honest node across a boundary, packed into a long: its durable record, and the
 * last statement that it has ever signed in each epoch. The node itself never sees the latter.
 *
 * <p>Statements are ordered by <i>rank</i>: twice their view, plus one for a timeout.
 */
final class NodeBits {
  /** The record of a node that has none. */
  static final long NO_RECORD = 0;

  /** The rank above which nothing is signed within any bounds. */
  static final int LAST_RANK = 15;

  /** The number of low bits that hold the record. */
  static final int RECORD_BITS = 36;

  private static final int VIEW = 0;
  private static final int RANK = 4;
  private static final int FLOOR = 8;
  private static final int EPOCH = 12;
  private static final int LOCK = 16;
  private static final int OLD_TIMEOUT = 32;
  private static final int SIGNED = RECORD_BITS;

  private NodeBits() {}

  /**
   * Packs a record.
   *
   * @param view the view in which the node resumes
   * @param rank its last statement in that view, or 0
   * @param lock the leaf of its highest quorum certificate
   */
  static long of(int epoch, int view, int rank, int lock, int floor) {
    return (long) view << VIEW
        | (long) rank << RANK
        | (long) floor << FLOOR
        | (long) epoch << EPOCH
        | (long) lock << LOCK;
  }

  static int voteRank(int view) {
    return 2 * view;
  }

  static int timeoutRank(int view) {
    return 2 * view + 1;
  }

  /** Returns the rank of a vote or timeout. */
  static int rankOf(long act) {
    return Act.kind(act) == Act.VOTE ? voteRank(Act.view(act)) : timeoutRank(Act.view(act));
  }

  /** Returns the epoch of the record, or 0 if there is none. */
  static int epoch(long node) {
    return MemberBits.get(node, EPOCH);
  }

  static int view(long node) {
    return MemberBits.get(node, VIEW);
  }

  static int rank(long node) {
    return MemberBits.get(node, RANK);
  }

  static int floor(long node) {
    return MemberBits.get(node, FLOOR);
  }

  static int lock(long node) {
    return (int) (node >>> LOCK & 0xffff);
  }

  /** Returns the view of the last timeout if it is below the current view and C1 needs it, or 0. */
  static int oldTimeout(long node) {
    return MemberBits.get(node, OLD_TIMEOUT);
  }

  static long withOldTimeout(long node, int view) {
    return MemberBits.set(node, OLD_TIMEOUT, view);
  }

  /** Returns the highest rank that the record rules out. */
  static int covered(long node) {
    return Math.max(rank(node), timeoutRank(Math.max(floor(node), view(node) - 1)));
  }

  /** Returns the record alone. */
  static long record(long node) {
    return node & ((1L << RECORD_BITS) - 1);
  }

  static long withRecord(long node, long record) {
    return node ^ record(node) | record;
  }

  /** Returns the rank of the last statement signed in an epoch, with any record. */
  static int signed(long node, int epoch) {
    return MemberBits.get(node, SIGNED + 4 * (epoch - 1));
  }

  static long withSigned(long node, int epoch, int rank) {
    return MemberBits.set(node, SIGNED + 4 * (epoch - 1), rank);
  }
}
