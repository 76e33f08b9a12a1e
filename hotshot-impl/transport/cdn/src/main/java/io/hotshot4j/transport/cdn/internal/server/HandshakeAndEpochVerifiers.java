package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.SignatureList;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import java.util.Optional;
import java.util.SortedMap;

/**
 * How the server verifies what clients claim.
 *
 * @param verifier for handshakes
 * @param quorums for the ends of epochs
 * @param checkpoint the hash of a block that ended an epoch; no chain without it is followed
 */
public record HandshakeAndEpochVerifiers(
    Verifier verifier, QuorumScheme quorums, Optional<Hash> checkpoint) {
  /**
   * Returns the settings for a network whose certificates are lists of signatures, without a
   * checkpoint.
   */
  public static HandshakeAndEpochVerifiers of(Verifier verifier) {
    return new HandshakeAndEpochVerifiers(
        verifier, new SignatureListScheme(verifier), Optional.empty());
  }

  /** A {@link SignatureList} of whatever signature length the verifier accepts. */
  private record SignatureListScheme(Verifier verifier) implements QuorumScheme {
    @Override
    public Bytes assemble(
        Committee committee, Statement statement, SortedMap<Integer, Signature> signatures) {
      throw new UnsupportedOperationException("the CDN server makes no certificates");
    }

    @Override
    public boolean verify(
        Committee committee, Statement statement, SignerSet signers, Bytes proof) {
      int length = proof.length() / Math.max(1, signers.size());
      SignatureList.Check check =
          (key, _, signature) -> verifier.verify(key, statement, new Signature(signature));
      return length > 0
          && new SignatureList(length, check).verify(committee, statement, signers, proof);
    }

    @Override
    public int maxProofLength(int signers) {
      return Signature.MAX_LENGTH * signers;
    }
  }
}
