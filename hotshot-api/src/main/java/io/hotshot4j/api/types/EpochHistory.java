package io.hotshot4j.api.types;

import java.util.List;
import java.util.Optional;

/**
 * The epochs of a network that are known to have begun, from the first to the latest. The history
 * only grows. A node that is catching up may know epochs whose blocks it has not decided yet.
 * Thread-safe.
 */
public interface EpochHistory extends ProposerSchedule {

  /** Returns the latest known epoch. */
  Membership latest();

  /** Returns the membership of an epoch, or empty if the epoch is not known. */
  Optional<Membership> membership(Epoch epoch);

  /**
   * Returns the epoch of the block at a height. For a height at or above the first block of the
   * latest known epoch, the result is that epoch.
   */
  Membership at(BlockHeight height);

  /**
   * Returns the last block of an epoch with its finality proof, or empty if the epoch is not known
   * to have ended.
   */
  Optional<EpochEnd> end(Epoch epoch);

  /**
   * Returns up to {@code most} consecutive epoch ends (each an epoch's last block and its proof),
   * starting with that of epoch {@code from}.
   */
  List<EpochEnd> ends(Epoch from, int most);

  /**
   * Returns why a proof does not show that its subject (the first leaf of its path) is final, or
   * empty if it does. The certificate must be from the committee of the subject's epoch. If that
   * epoch has ended, the subject must not be above the epoch's last block, so a former committee
   * cannot extend its chain.
   */
  Optional<String> objectionTo(CommitProof proof);

  /**
   * Returns why a block may not carry a certificate, or empty if a quorum of the block's epoch has
   * signed it for the block's parent, or for the parent of that. The result is the same on every
   * node.
   *
   * @throws IllegalStateException as {@link #missedLeaders} does
   */
  default Optional<String> objectionTo(QuorumCertificate certificate, Leaf block) {
    throw new IllegalStateException(getClass().getName() + " does not know blocks");
  }

  /**
   * Returns the {@linkplain Membership#missedLeaders leaders that missed their views} between a
   * block and its parent. The result is the same on every node, also after a restart or a snapshot.
   *
   * @param block the leaf of a block that the application is validating or applying
   * @throws IllegalStateException if the parent is not known. Let it propagate out of the
   *     application's callback: other nodes do have an answer, so a fallback value would diverge
   *     from theirs
   */
  default List<Proposer> missedLeaders(Leaf block) {
    throw new IllegalStateException(getClass().getName() + " does not know blocks");
  }
}
