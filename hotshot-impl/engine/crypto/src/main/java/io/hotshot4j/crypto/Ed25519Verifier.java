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

  private final KeyCache keys;

  Ed25519Verifier(KeyCache keys) {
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
    return new Ed25519Verifier(KeyCache.forClients());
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
    KnownKey known = keys.find(key);
    return known != null && known.verify(message, signature);
  }

  @Override
  public BitSet verifyAll(List<Claim> claims) {
    List<Batch.Signed> all = new ArrayList<>(claims.size());
    for (Claim each : claims) {
      all.add(new Batch.Signed(each.key(), each.statement().encoded(), each.signature().encoded()));
    }
    return valid(all, false);
  }

  @Override
  public boolean verifyAll(List<PublicKey> signers, Bytes message, List<Bytes> signatures) {
    List<Batch.Signed> all = new ArrayList<>(signers.size());
    for (int i = 0; i < signers.size(); i++) {
      all.add(new Batch.Signed(signers.get(i), message, signatures.get(i)));
    }
    return valid(all, true).cardinality() == all.size();
  }

  /**
   * Returns the indices of the valid signatures. If {@code untilInvalid}, stops at the first
   * invalid one.
   */
  BitSet valid(List<Batch.Signed> all, boolean untilInvalid) {
    BitSet valid = new BitSet(all.size());
    // Clients use the larger batches of CombinedCheck, because most sign too rarely to have a
    // table.
    int size = keys.isForClients ? CombinedCheck.MAX_SIGNATURES : Batch.SIZE;
    for (int from = 0; from < all.size(); from += size) {
      List<Batch.Signed> batch = all.subList(from, Math.min(all.size(), from + size));
      BitSet accepted = Batch.accepted(keys, batch);
      if (keys.isForClients) {
        accepted.or(CombinedCheck.accepted(keys, batch, accepted));
      }
      for (int i = 0; i < batch.size(); i++) {
        Batch.Signed each = batch.get(i);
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
