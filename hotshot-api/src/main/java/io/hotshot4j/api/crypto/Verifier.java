package io.hotshot4j.api.crypto;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import java.util.BitSet;
import java.util.List;

/**
 * Verifies signatures. Implementations are thread-safe and behave statelessly. Malformed input must
 * yield false, identically on every node, and never an exception.
 */
public interface Verifier {
  /**
   * Returns whether the key signed the statement. A signature covers all fields of the statement,
   * and is invalid if altered, truncated or extended.
   */
  boolean verify(PublicKey key, Statement statement, Signature signature);

  /** Returns a set in which bit i is set if claim i is valid. Override to verify in batches. */
  default BitSet verifyAll(List<Claim> claims) {
    BitSet valid = new BitSet(claims.size());
    for (int i = 0; i < claims.size(); i++) {
      Claim claim = claims.get(i);
      valid.set(i, verify(claim.key(), claim.statement(), claim.signature()));
    }
    return valid;
  }

  /** Returns false for malformed, non-canonical and small-order keys. Called for each member. */
  boolean isValidKey(PublicKey key);

  /**
   * Frees what is cached for a key that has left the committee. Its signatures must still verify.
   * The default does nothing.
   */
  default void forget(PublicKey key) {}

  /**
   * Returns a verifier with the same results for the keys of untrusted clients, which must not
   * displace what is cached for the members. Keep the result. The default returns this verifier.
   */
  default Verifier forClients() {
    return this;
  }
}
