package io.hotshot4j.api.types;

/**
 * A member (validator) of a committee.
 *
 * @param key its public signing key
 * @param stake its voting weight, at least 1
 */
public record Member(PublicKey key, long stake) {
  /** Checks the stake. */
  public Member {
    if (stake < 1) {
      throw new IllegalArgumentException("the stake of " + key + " must be at least 1: " + stake);
    }
  }
}
