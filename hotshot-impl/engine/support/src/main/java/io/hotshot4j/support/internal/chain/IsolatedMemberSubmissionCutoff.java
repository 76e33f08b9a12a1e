package io.hotshot4j.support.internal.chain;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.PublicKey;

/**
 * Decides when a member that has not reached the others must refuse transactions. The others may
 * have removed it from the committee, and accept a removed member's transactions for only 10
 * minutes.
 */
public final class IsolatedMemberSubmissionCutoff {
  /** The message for clients. */
  public static final String REFUSAL =
      "this node has no block of the last 5 minutes and has not reached the members, who may have"
          + " replaced it; try again when it is ready, or submit to another member";

  /**
   * The maximum age of the last decided block at which a member that is out of contact still
   * accepts transactions. The others may have removed it after that block, and take a removed
   * member's transactions for only 10 minutes, so at least 5 remain for forwarding them.
   */
  private static final long LONGEST_MILLIS = 300_000;

  private IsolatedMemberSubmissionCutoff() {}

  /**
   * Returns whether this member has been out of contact for too long to accept transactions. The
   * others may have removed it from the committee, and take a removed member's transactions for
   * only 10 minutes. Always false for a member that is in every quorum, because it takes part in
   * its own removal.
   *
   * @param last the last decided block, or the genesis block
   * @param hasNewKey whether the key has never signed, so that the network may be new
   */
  public static boolean isTooLong(
      PublicKey key, Committee latest, Block last, boolean hasNewKey, long nowMillis) {
    boolean isOld =
        last.height().equals(BlockHeight.GENESIS)
            ? !hasNewKey
            : nowMillis - last.header().timestampMillis() > LONGEST_MILLIS;
    return isOld && latest.indexOf(key).stream().anyMatch(self -> !latest.isInEveryQuorum(self));
  }
}
