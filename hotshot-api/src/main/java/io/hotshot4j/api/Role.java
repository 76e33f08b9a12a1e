package io.hotshot4j.api;

/** The role of a node in its network. */
public enum Role {
  /** Proposes and votes for blocks, and follows the chain. */
  MEMBER,
  /** Follows, verifies, serves and forwards, but does not sign. Includes rejoining members. */
  OBSERVER
}
