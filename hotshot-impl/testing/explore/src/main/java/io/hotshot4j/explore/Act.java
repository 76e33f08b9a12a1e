package io.hotshot4j.explore;

/** One thing an honest member can be brought to do, packed into a long. */
final class Act {
  /** Votes for a leaf: its proposal, with or without a timeout certificate, is delivered. */
  static final int VOTE = 0;

  /** Gives up the view it is in. */
  static final int TIMEOUT = 1;

  /** Is shown the certificate of a leaf and gives up the view after it. */
  static final int TIMEOUT_AFTER_QC = 2;

  /** Is shown a timeout certificate and gives up the view after it. */
  static final int TIMEOUT_AFTER_TC = 3;

  /** Is shown timeouts of one honest and the Byzantine member, and gives up with them. */
  static final int JOIN = 4;

  /** Comes back and says again what it said. */
  static final int RESTATE = 5;

  /** Crashes and comes back. */
  static final int CRASH = 6;

  /** Loses its disk, hears a report, or comes back by reports; {@code view} says which. */
  static final int RECOVERY = 7;

  /** Has the block of a leaf and casts a commit vote for it. */
  static final int COMMIT = 8;

  /** The same after it is shown the leaf's certificate. */
  static final int COMMIT_AFTER_QC = 9;

  /** The disk is lost. */
  static final int WIPE = 0;

  /** Another member's report arrives; {@code other} says whose. */
  static final int REPORT = 1;

  /** A quorum of reports is there. Across a boundary, {@code other} has the reporters. */
  static final int RETURN = 2;

  /** Nobody knows of a start of the network. */
  static final int FOUND = 3;

  /** Flag: the act belongs to the second epoch. */
  static final long SECOND_EPOCH = 1L << 60;

  /** Flag: the timeout certificate that comes with the proposal is from the first epoch. */
  static final long OLD_TC = 1L << 61;

  private Act() {}

  /**
   * Packs one.
   *
   * @param kind which
   * @param view of the vote or timeout
   * @param other the view of the honest timeout of a join
   * @param slot which leaf of its view is voted for
   * @param leaf voted for, certified, or highest of the timeouts
   * @param tcLeaf highest of the timeout certificate that comes with a proposal, plus one
   * @param learnt a certificate that comes before, plus one
   */
  static long of(int kind, int view, int other, int slot, int leaf, int tcLeaf, int learnt) {
    return kind
        | (long) view << 4
        | (long) other << 8
        | (long) slot << 62
        | (long) leaf << 12
        | (long) tcLeaf << 28
        | (long) learnt << 44;
  }

  /**
   * Returns the same act after learning the certificate of a leaf. It must have learnt none yet.
   */
  static long withLearnt(long act, int leaf) {
    return act | of(0, 0, 0, 0, 0, 0, leaf + 1);
  }

  static int kind(long act) {
    return (int) (act & 15);
  }

  static int epoch(long act) {
    return (act & SECOND_EPOCH) == 0 ? 1 : 2;
  }

  /** Returns whether the act is a vote or a timeout. */
  static boolean signs(long act) {
    return kind(act) <= JOIN;
  }

  /** Returns whether the act is a commit vote. */
  static boolean commits(long act) {
    return kind(act) >= COMMIT;
  }

  /** Returns the leaf whose block and ancestors a member needs for the act, or else the root. */
  static int needs(long act, Leaves leaves, int root) {
    return commits(act) ? leaf(act) : kind(act) == VOTE ? leaves.parent(leaf(act)) : root;
  }

  static int view(long act) {
    return (int) (act >>> 4 & 15);
  }

  static int other(long act) {
    return (int) (act >>> 8 & 15);
  }

  static int slot(long act) {
    return (int) (act >>> 62 & 1);
  }

  static int leaf(long act) {
    return (int) (act >>> 12 & 0xffff);
  }

  static int tcLeaf(long act) {
    return (int) (act >>> 28 & 0xffff);
  }

  static int learnt(long act) {
    return (int) (act >>> 44 & 0xffff);
  }

  /** Returns the same act with another leaf. */
  static long withLeaf(long act, int leaf) {
    return act & ~(0xffffL << 12) | (long) leaf << 12;
  }
}
