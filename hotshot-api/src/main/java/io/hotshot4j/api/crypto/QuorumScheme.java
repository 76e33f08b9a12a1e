package io.hotshot4j.api.crypto;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import java.util.SortedMap;

/**
 * Combines signatures on one statement into a proof, such as a signature list or an aggregate.
 * Implementations are thread-safe, behave statelessly and never throw on malformed input.
 */
public interface QuorumScheme {
  /**
   * Returns a proof that these members signed the statement. Any nonempty set of members can have a
   * proof, whatever its stake.
   *
   * @param signatures already verified signatures, by member index
   */
  Bytes assemble(
      Committee committee, Statement statement, SortedMap<Integer, Signature> signatures);

  /**
   * Returns whether every signer signed the statement. Returns false if there is no signer, if one
   * is not a member, or if the proof was assembled for other signers, altered, truncated or
   * extended. Does not check that their stake forms a quorum.
   */
  boolean verify(Committee committee, Statement statement, SignerSet signers, Bytes proof);

  /**
   * Verifies an untrusted proof. Returns true if there is at least one signer, all signers are
   * members, the proof is within {@link #maxProofLength}, and {@link #verify} succeeds.
   */
  default boolean isProven(
      Committee committee, Statement statement, SignerSet signers, Bytes proof) {
    return signers.size() > 0
        && signers.length() <= committee.size()
        && proof.length() <= maxProofLength(signers.size())
        && verify(committee, statement, signers, proof);
  }

  /**
   * Returns the maximum proof size for this many signers. Longer proofs are rejected unread. The
   * result must not decrease with more signers.
   */
  int maxProofLength(int signers);
}
