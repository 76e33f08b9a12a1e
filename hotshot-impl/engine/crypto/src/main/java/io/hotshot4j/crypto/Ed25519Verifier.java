package io.hotshot4j.crypto;

import io.hotshot4j.api.crypto.Claim;
import io.hotshot4j.api.crypto.SignatureList;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** Verifies Ed25519 signatures strictly. A malformed key or signature yields false. */
final class Ed25519Verifier implements Verifier, SignatureList.Check {
  static final int SIGNATURE_LENGTH = Ed25519.SIGNATURE_SIZE;

  private final DecodedPublicKeyCache keys;

  Ed25519Verifier(DecodedPublicKeyCache keys) {
    this.keys = keys;
  }

  @Override
  public boolean verify(PublicKey key, Statement statement, Signature signature) {
    return verify(key, statement.encoded(), signature.encoded());
  }

  @Override
  public void forget(PublicKey key) {
    keys.forget(key);
  }

  @Override
  public Ed25519Verifier forClients() {
    return new Ed25519Verifier(DecodedPublicKeyCache.forClients());
  }

  @Override
  public boolean isValidKey(PublicKey key) {
    return keys.find(key) != null;
  }

  @Override
  public boolean verify(PublicKey key, Bytes message, Bytes signature) {
    if (signature.length() != SIGNATURE_LENGTH) {
      return false;
    }
    SignatureCachingPublicKey known = keys.find(key);
    return known != null && known.verify(message, signature);
  }

  @Override
  public BitSet verifyAll(List<Claim> claims) {
    List<Ed25519VerificationBatch.Signed> all = new ArrayList<>(claims.size());
    for (Claim each : claims) {
      all.add(
          new Ed25519VerificationBatch.Signed(
              each.key(), each.statement().encoded(), each.signature().encoded()));
    }
    return valid(all, false);
  }

  @Override
  public boolean verifyAll(List<PublicKey> signers, Bytes message, List<Bytes> signatures) {
    List<Ed25519VerificationBatch.Signed> all = new ArrayList<>(signers.size());
    for (int i = 0; i < signers.size(); i++) {
      all.add(new Ed25519VerificationBatch.Signed(signers.get(i), message, signatures.get(i)));
    }
    return valid(all, true).cardinality() == all.size();
  }

  /**
   * Returns the indices of the valid signatures. If {@code untilInvalid}, stops at the first
   * invalid one.
   */
  BitSet valid(List<Ed25519VerificationBatch.Signed> all, boolean untilInvalid) {
    BitSet valid = new BitSet(all.size());
    // Clients' signatures use the larger batches of BatchEquationVerifier, because most clients
    // sign too rarely for their key to get a precomputed table.
    int size =
        keys.isForClients ? BatchEquationVerifier.MAX_SIGNATURES : Ed25519VerificationBatch.SIZE;
    for (int from = 0; from < all.size(); from += size) {
      List<Ed25519VerificationBatch.Signed> batch =
          all.subList(from, Math.min(all.size(), from + size));
      BitSet accepted = Ed25519VerificationBatch.accepted(keys, batch);
      if (keys.isForClients) {
        accepted.or(BatchEquationVerifier.accepted(keys, batch, accepted));
      }
      for (int i = 0; i < batch.size(); i++) {
        Ed25519VerificationBatch.Signed each = batch.get(i);
        if (accepted.get(i) || verify(each.key(), each.message(), each.signature())) {
          valid.set(from + i);
        } else if (untilInvalid) {
          return valid;
        }
      }
    }
    return valid;
  }
}
