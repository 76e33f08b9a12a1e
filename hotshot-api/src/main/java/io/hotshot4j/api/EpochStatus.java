package io.hotshot4j.api;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A node's epoch at one point in time, and the pending change of members, limits or protocol
 * version that would end that epoch.
 */
public interface EpochStatus {

  /** Returns the epoch that the node is in, with its committee, limits and protocol version. */
  Membership membership();

  /**
   * Returns the pending change of members, limits or protocol version, if any, according to the
   * application state that this node has applied. A member without a pending change of its own
   * returns a rise of the protocol version that only other members allow, if there is one.
   */
  Optional<Change> change();

  /**
   * Returns whether the network no longer needs this node: it is neither a member nor about to
   * become one, a connected quorum of the current committee has confirmed that it is up to date,
   * and that committee has certified a block. If payloads are dispersed, the current members must
   * also have taken over the payloads that this node stored as a member, whole or as shares. If the
   * chain settles on L1, they must have stored the signatures that the L1 contracts need to verify
   * it. Until then, a former member must keep running. This is the only check that an operator
   * needs.
   */
  boolean mayLeave();

  /** Returns why {@link #mayLeave} is false, as a clause for operators, or empty if it is true. */
  Optional<String> neededFor();

  /**
   * Returns the other members, of the current committee or of the next one that the application has
   * named, that this node's transport does not reach.
   */
  List<PublicKey> unreachable();

  /**
   * Returns whether this release implements the epoch's protocol version. If not, the node only
   * serves the blocks that it has.
   */
  boolean isSupported();

  /**
   * Returns how many of the blocks that this node has decided since it started, in any epoch, have
   * a commit certificate in their proof. This includes blocks fetched from peers.
   */
  long decidedByCommitVotes();

  /** A change of members, limits or protocol version that waits for the members to be ready. */
  interface Change {
    /**
     * Returns the committee that the application has chosen for the next epoch; it may be the
     * current one.
     */
    Committee committee();

    /**
     * Returns the limits that the application has chosen for the next epoch; they may be the
     * current ones.
     */
    BlockLimits limits();

    /**
     * Returns why this node is not ready for the change, as a clause for operators; empty if it is
     * ready, or if it is neither a current nor a next member.
     */
    Optional<String> obstacle();

    /**
     * Returns the highest protocol version that this node's operator allows, or that other members
     * allow if the change is pending only on them.
     */
    int protocolVersion();

    /** Returns when this node first saw that this change is pending, by its own clock. */
    Instant dueSince();

    /**
     * Returns when this node stops waiting for members of the next committee that are not ready for
     * the epoch change, by its own clock. From then on, quorums of the current and of the next
     * committee are enough. Each member measures this waiting time by itself, and starts again
     * after a restart. The time may have passed. The result is empty if all members of the next
     * committee are ready, or if the change is pending only on other members. A raise of the limits
     * waits without a timeout, so the result is also empty if nothing else changes.
     */
    Optional<Instant> patienceEnds();

    /**
     * Returns why this node neither proposes nor votes for the epoch change, and what to do; empty
     * if it is not holding the change back. It does so while the host excludes members of the
     * current or the next committee from the count, such as those that cannot sign for L1, and that
     * committee's other ready members are not a quorum.
     */
    Optional<String> heldBack();

    /**
     * Returns the members of the current and next committees that have announced that they are
     * ready for the next epoch's committee, limits and protocol version.
     */
    List<PublicKey> ready();

    /**
     * Returns the members of the current and next committees that have not announced that they are
     * ready for the next epoch's committee, limits and protocol version.
     */
    List<PublicKey> missing();
  }
}
