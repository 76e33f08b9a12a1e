package io.hotshot4j.explore;

import io.hotshot4j.sim.kit.FakeCrypto;

/**
 * One state of the whole network: what was signed and sent, ever, and the honest members. Sent
 * messages stay: delay, loss, duplication and reordering are all in what is delivered when.
 *
 * <p>Cells, as shorts: for each view two leaves (number plus one) with their honest voters by bit;
 * for each view the certificate view that each honest member signed in its timeout, plus one; the
 * honest members, four shorts each; the leaf that has {@link Commits}, and whether they decide it.
 * {@link Ledger} describes how two epochs use the cells.
 */
final class State {
  /** Leaves that may be voted for in one view: with four members a third cannot be certified. */
  static final int SLOTS = 2;

  /** Voters of a certified leaf, once it does not matter who they were. */
  static final int CERTIFIED = 8;

  final int views;
  final int members;
  final short[] cells;

  /** Creates a state in which every cell is zero. */
  State(int views, int members) {
    this.views = views;
    this.members = members;
    cells = new short[(2 * SLOTS + Evidence.HONEST) * views + 4 * members + 2];
  }

  /** Returns room for a state of one epoch that is about to be filled in. */
  static State blank(int views) {
    return new State(views, Evidence.HONEST);
  }

  /** Returns room for another state of the same size. */
  State blank() {
    return new State(views, members);
  }

  void set(State other) {
    System.arraycopy(other.cells, 0, cells, 0, cells.length);
  }

  private int slot(int view, int slot) {
    return 2 * (SLOTS * (view - 1) + slot);
  }

  private int timeouts(int view) {
    return 2 * SLOTS * views + Evidence.HONEST * (view - 1);
  }

  private int members(int member) {
    return (2 * SLOTS + Evidence.HONEST) * views + 4 * member;
  }

  /** The leaf there plus one, or 0. */
  int leaf(int view, int slot) {
    return cells[slot(view, slot)] & 0xffff;
  }

  int voters(int view, int slot) {
    return cells[slot(view, slot) + 1];
  }

  void setSlot(int view, int slot, int leafPlusOne, int voters) {
    cells[slot(view, slot)] = (short) leafPlusOne;
    cells[slot(view, slot) + 1] = (short) voters;
  }

  /** Returns the lock in a member's timeout of a view, plus one; 0 if it has not. */
  int timeout(int view, int member) {
    return cells[timeouts(view) + member];
  }

  void setTimeout(int view, int member, int highPlusOne) {
    cells[timeouts(view) + member] = (short) highPlusOne;
  }

  long member(int member) {
    return word(members(member));
  }

  /** Reads four cells as one number. */
  private long word(int at) {
    return (cells[at] & 0xffffL)
        | (cells[at + 1] & 0xffffL) << 16
        | (cells[at + 2] & 0xffffL) << 32
        | (cells[at + 3] & 0xffffL) << 48;
  }

  void setMember(int member, long bits) {
    int at = members(member);
    cells[at] = (short) bits;
    cells[at + 1] = (short) (bits >>> 16);
    cells[at + 2] = (short) (bits >>> 32);
    cells[at + 3] = (short) (bits >>> 48);
  }

  int field(int member, int field) {
    return MemberBits.get(member(member), field);
  }

  /** The leaf whose commit votes are counted, or the genesis leaf before the first one. */
  int commitLeaf() {
    return cells[cells.length - 2] & 0xffff;
  }

  boolean hasCommitCertificate() {
    return cells[cells.length - 1] != 0;
  }

  void setCommits(int leaf, boolean certified) {
    cells[cells.length - 2] = (short) leaf;
    cells[cells.length - 1] = (short) (certified ? 1 : 0);
  }

  long fingerprint() {
    long hash = 0x243f6a8885a308d3L;
    int i = 0;
    for (; i + 3 < cells.length; i += 4) {

      hash = FakeCrypto.mix(hash ^ word(i)) + hash * 0x9e3779b97f4a7c15L;
    }
    for (; i < cells.length; i++) {
      hash = FakeCrypto.mix(hash ^ cells[i]) + hash * 0x9e3779b97f4a7c15L;
    }
    return FakeCrypto.mix(hash);
  }
}
