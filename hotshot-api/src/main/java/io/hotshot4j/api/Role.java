package io.hotshot4j.api;

/** The role of a node in its network. */
public enum Role {
  /** Proposes and votes for blocks, and follows the chain. */
  MEMBER,
  /**
   * Follows and verifies the chain, serves blocks and forwards transactions, but does not vote or
   * propose. Includes members that may not sign yet because they lack a record of what they have
   * signed.
   */
  OBSERVER
}
