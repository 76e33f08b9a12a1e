package io.hotshot4j.crypto;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Verifies a few Ed25519 signatures together. Each is checked with its own equation, so no result
 * depends on the others. They share the field inversion needed to encode a point, which is a fifth
 * of the work. Not thread-safe.
 */
final class Ed25519VerificationBatch {
  /**
   * The number of signatures per batch. More would save little, and a forged certificate costs one
   * batch before it is rejected.
   */
  static final int SIZE = 8;

  /** A key, message and signature to verify. They may be malformed. */
  record Signed(PublicKey key, Bytes message, Bytes signature) {}

  private record Open(int index, SignatureCachingPublicKey key, EdwardsSum expected) {}

  private Ed25519VerificationBatch() {}

  /**
   * Returns the indices of the signatures that are certainly valid. The others must be verified
   * individually.
   */
  static BitSet accepted(DecodedPublicKeyCache keys, List<Signed> batch) {
    BitSet accepted = new BitSet();
    List<Open> open = new ArrayList<>(batch.size());
    for (int i = 0; i < batch.size(); i++) {
      Signed each = batch.get(i);
      SignatureCachingPublicKey key = keys.known(each.key());
      if (key == null || each.signature().length() != Ed25519Verifier.SIGNATURE_LENGTH) {
        continue;
      }
      if (key.isRemembered(each.message(), each.signature())) {
        accepted.set(i);
        continue;
      }
      EdwardsSum expected = key.check.expected(each.message(), each.signature());
      if (expected != null) {
        open.add(new Open(i, key, expected));
      }
    }
    if (!open.isEmpty()) {
      compare(open, batch, accepted);
    }
    return accepted;
  }

  private static void compare(List<Open> open, List<Signed> batch, BitSet accepted) {
    FieldElement[] inverses =
        EdwardsSum.inverses(open.stream().map(Open::expected).toArray(EdwardsSum[]::new));
    for (int i = 0; i < inverses.length; i++) {
      Open one = open.get(i);
      Signed signed = batch.get(one.index());
      if (PrecomputedKeyTable.begins(signed.signature(), one.expected().encoded(inverses[i]))) {
        one.key().remember(signed.message(), signed.signature());
        accepted.set(one.index());
      }
    }
  }
}
