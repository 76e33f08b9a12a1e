package io.hotshot4j.node.members;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import java.time.Instant;
import java.util.Optional;

/**
 * The members and the state of a membership change, after a node's latest applied block. {@link
 * io.hotshot4j.api.HotShotNode#epochStatus} reports the members that are not ready or unreachable,
 * and whether the node may leave.
 */
public interface ChangeStatus {
  /**
   * Returns why the rest of this status may be {@linkplain io.hotshot4j.api.HotShotNode#staleReason
   * out of date}, or empty if it describes the network.
   */
  Optional<String> staleReason();

  /** Returns the current epoch with its committee and limits. */
  Membership membership();

  /** Returns the current members with their addresses. */
  Roster roster();

  /** Returns the timestamp that a block would get now. */
  Instant time();

  /** Returns the sequence number of the latest approved change in a block, or 0. */
  long lastNumber();

  /**
   * Returns the hash of the epoch's latest membership change that is completely on chain. A large
   * change is spread over several block headers.
   */
  Optional<Hash> lastChange();

  /**
   * Returns the change that was submitted to this node, until decided blocks have carried it in
   * full.
   */
  Optional<Change> held();

  /**
   * Returns the next members if a change is due: approved and completely on chain, but not yet in
   * effect. They take over once they are ready. For a raise of the limits, they are the current
   * members.
   */
  Optional<Roster> due();

  /** Returns the next limits of a block, if the change that is due raises them. */
  Optional<BlockLimits> dueLimits();

  /**
   * Returns the sequence number of the change that is due: approved and completely on chain, but
   * not yet in effect.
   */
  Optional<Long> dueNumber();

  /**
   * Returns the expiry of the change that is due: approved and completely on chain, but not yet in
   * effect. Such a change can still take effect after its expiry.
   */
  Optional<Instant> dueExpiry();
}
