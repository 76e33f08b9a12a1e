package io.hotshot4j.api;

/**
 * How a member starts if it has no safety record, that is, no record of what it has signed. Such a
 * member must not sign in any view in which it may already have signed.
 */
public enum StartMode {
  /**
   * For the first start of a key, in a new network or a running one: a member that has no record of
   * what it has signed signs immediately. This is safe only if its key has never signed a vote,
   * proposal or timeout in this network. After a loss of storage the member could sign conflicting
   * statements, so use {@link #EXISTING} for all later starts. A key that is not in the genesis
   * signs as soon as its epoch begins.
   */
  FOUNDING,
  /**
   * The default, which finds out whether the network is new. A member with a safety record (the
   * stored record of what it has signed) resumes from it. A member with empty storage asks the
   * others for their progress. If a quorum of the genesis committee has no record either, they
   * bootstrap a new network. Otherwise it follows the network and signs only in views above those
   * that a quorum has reported.
   *
   * <p>A member that is a quorum of the genesis committee by itself first asks its peers, for at
   * most 90 seconds. If it has lost its storage and no peer answers, it starts a second chain.
   * {@link #EXISTING} prevents that.
   */
  JOINING,
  /**
   * Like {@link #JOINING}, but first discards any stored record of what the member has signed (its
   * safety record); the decided chain is kept. Use it if the storage was restored from a backup, or
   * if its record is missing or damaged. Use it for a single start, on one member at a time:
   * rejoining needs reports from a quorum of members that still have their records, so starting all
   * members this way halts the network permanently.
   */
  REJOINING,
  /**
   * For every start in a network that exists; safe to leave in a configuration. Like {@link
   * #JOINING}, but a member with empty storage never bootstraps a network or helps others to do so,
   * however long its peers are unreachable.
   */
  EXISTING
}
