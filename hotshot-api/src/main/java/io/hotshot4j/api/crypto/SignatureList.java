package io.hotshot4j.api.crypto;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * A quorum scheme whose proof is the concatenation of the signatures in ascending order of member
 * index. Works with any signature scheme that has fixed-length signatures.
 */
public final class SignatureList implements QuorumScheme {
  private final int signatureLength;
  private final Check check;

  /** Verifies signatures on raw messages. Malformed input yields false. */
  @FunctionalInterface
  public interface Check {
    /** Returns whether the key signed the message. The signature has the configured length. */
    boolean verify(PublicKey key, Bytes message, Bytes signature);

    /** Returns whether each key made the signature at its index. Override to verify in batches. */
    default boolean verifyAll(List<PublicKey> keys, Bytes message, List<Bytes> signatures) {
      for (int i = 0; i < keys.size(); i++) {
        if (!verify(keys.get(i), message, signatures.get(i))) {
          return false;
        }
      }
      return true;
    }
  }

  /** Creates a scheme for signatures of this length in bytes, verified by the given check. */
  public SignatureList(int signatureLength, Check check) {
    this.signatureLength = signatureLength;
    this.check = check;
  }

  @Override
  public Bytes assemble(
      Committee committee, Statement statement, SortedMap<Integer, Signature> signatures) {
    byte[] proof = new byte[maxProofLength(signatures.size())];
    int position = 0;
    for (Map.Entry<Integer, Signature> entry : signatures.entrySet()) {
      Bytes signature = entry.getValue().encoded();
      if (signature.length() != signatureLength) {
        throw new IllegalArgumentException(
            "the signature of member "
                + entry.getKey()
                + " has "
                + signature.length()
                + " bytes instead of "
                + signatureLength);
      }
      signature.copyTo(proof, position);
      position += signatureLength;
    }
    return Bytes.wrap(proof);
  }

  @Override
  public boolean verify(Committee committee, Statement statement, SignerSet signers, Bytes proof) {
    // Rejects an empty signer set explicitly, because the check of all signatures below would be
    // vacuously true.
    if (signers.length() == 0
        || signers.length() > committee.size()
        || proof.length() != maxProofLength(signers.size())) {
      return false;
    }
    List<PublicKey> keys = new ArrayList<>(signers.size());
    List<Bytes> signatures = new ArrayList<>(signers.size());
    for (int index : signers.indices()) {
      signatures.add(proof.slice(keys.size() * signatureLength, signatureLength));
      keys.add(committee.member(index).key());
    }
    return check.verifyAll(keys, statement.encoded(), signatures);
  }

  @Override
  public int maxProofLength(int signers) {
    return Math.multiplyExact(signatureLength, signers);
  }
}
