package io.hotshot4j.api;

/**
 * How a member starts if it has no safety record, that is, no record of what it has signed. Such a
 * member must not sign in any view in which it may already have signed.
 */
public enum StartMode {
  /**
   * A member with empty storage signs immediately. This is safe only if its key has never signed a
   * vote, proposal or timeout in this network: after a loss of storage, the member could sign
   * conflicting statements. {@link #JOINING} has no such precondition. A key that is not in the
   * genesis signs as soon as its epoch begins, if its storage has no record.
   */
  FOUNDING,
  /**
   * The default, suitable for every start. A member with a safety record resumes from it. A member
   * with empty storage asks the others for their progress. If a quorum has no record either, they
   * bootstrap a new network. Otherwise it follows the network and signs only in views above those
   * that a quorum has reported.
   */
  JOINING,
  /**
   * Like {@link #JOINING}, but first discards any stored safety record; the decided chain is kept.
   * Use it if the storage was restored from a backup, or if its record is missing or damaged. Use
   * it for a single start, on one member at a time: rejoining needs reports from a quorum of
   * members that still have their records, so starting all members this way halts the network
   * permanently.
   */
  REJOINING
}
