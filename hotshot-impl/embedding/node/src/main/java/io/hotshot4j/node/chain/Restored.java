package io.hotshot4j.node.chain;

import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import java.util.Optional;

/** The result of a restore. */
public interface Restored {
  /** Returns the restored blocks. */
  ChainReport chain();

  /** Returns the epoch that follows the last block. */
  Membership present();

  /** Returns the public key of the node that was backed up, if the backup names it. */
  Optional<PublicKey> member();

  /** Returns whether the home has a private key now: its own, or the one in the backup. */
  boolean hasKey();

  /**
   * Returns whether this node is in every quorum of the epoch that follows the last block. It then
   * cannot rejoin normally, because the other members alone are not a quorum. Prefer a joint
   * recovery (from the remaining members' records of what they have signed) or a recovery from
   * backups to {@link io.hotshot4j.runtime.NextStart#forceRejoin}; see doc/embedding/recovery.md.
   */
  boolean needsForce();
}
