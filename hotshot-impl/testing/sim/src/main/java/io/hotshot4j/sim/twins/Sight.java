package io.hotshot4j.sim.twins;

/** Situations that generated scenarios must cover for a test to be meaningful. */
public enum Sight {
  /** The two seats of a twin proposed different blocks in one view. */
  EQUIVOCATING_LEADER,
  /** Two blocks of one view had the votes of two members each. */
  TWO_CERTIFICATES_ATTEMPTED,
  /** A seat on the near side of a partition decided. */
  COMMIT_ON_NEAR_SIDE,
  /** A seat on the far side of a partition decided. */
  COMMIT_ON_FAR_SIDE,
  /** A view ended with a timeout certificate. */
  VIEW_SKIPPED,
  /** An honest member received a proposal whose justification is below its lock. */
  LOCK_CONFLICT
}
