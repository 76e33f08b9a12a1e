package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Hash;

/**
 * Records whether validation has changed the state commitment, separately for blocks with and
 * without transactions. A leader uses this to avoid validating a block before it proposes it where
 * that could not change the header. Written on the application lane, read on any thread.
 */
final class CommitmentChangePredictor {
  /**
   * Whether blocks of one kind (empty or not) have changed the state commitment since startup. A
   * value is only ever replaced by a later constant.
   */
  private enum Seen {
    NOTHING,
    NO_CHANGE,
    CHANGE,
    /** A change that the header did not declare: it had the parent's commitment. */
    UNDECLARED_CHANGE
  }

  private volatile Seen empty = Seen.NOTHING;
  private volatile Seen filled = Seen.NOTHING;

  /** Records the commitments before and after a block that the application has accepted. */
  void onAccepted(BlockHeader header, Hash before, Hash after) {
    Seen change = header.stateCommitment().equals(before) ? Seen.UNDECLARED_CHANGE : Seen.CHANGE;
    Seen now = after.equals(before) ? Seen.NO_CHANGE : change;
    if (now.compareTo(seen(header)) <= 0) {
      return;
    }
    if (header.payloadLength() == 0) {
      empty = now;
    } else {
      filled = now;
    }
  }

  /**
   * Whether a block of this header's kind (empty or not) may change the state whose commitment is
   * {@code before}. Until validation shows otherwise, a zero commitment is taken to mean that the
   * application has no state.
   */
  boolean mayChange(BlockHeader header, Hash before) {
    Seen seen = seen(header);
    return seen == Seen.NOTHING ? !before.equals(Hash.ZERO) : seen != Seen.NO_CHANGE;
  }

  /**
   * Returns whether a header that carried its parent's state commitment has turned out to be wrong
   * before, in a block of the same kind (with or without transactions).
   */
  boolean needsCorrection(BlockHeader header) {
    return seen(header) == Seen.UNDECLARED_CHANGE;
  }

  private Seen seen(BlockHeader header) {
    return header.payloadLength() == 0 ? empty : filled;
  }
}
