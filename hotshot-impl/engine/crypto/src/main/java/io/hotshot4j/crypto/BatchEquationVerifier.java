package io.hotshot4j.crypto;

import io.hotshot4j.api.types.Bytes;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Batch-verifies the signatures of keys that have no precomputed table, in one equation that shares
 * the point doublings.
 *
 * <p>With a factor z of 128 bits for each signature, it checks that [8] of the sum of [z]([k]A + R
 * - [S]B) is neutral. That holds if each signature satisfies the cofactored equation of {@code
 * doc/spec/protocol.md#ed25519-validation-rules}, and otherwise with a probability of 2^-128,
 * because the factors are hashes of all inputs. A failure says nothing about any one signature.
 */
final class BatchEquationVerifier {
  /** The smallest batch. Fewer signatures are verified faster individually. */
  private static final int FEWEST = 4;

  /**
   * The largest batch. More would save little, and one invalid signature wastes the work for all.
   */
  static final int MAX_SIGNATURES = 64;

  private static final int WIDTH = 4;
  private static final int ODD_MULTIPLES = 1 << (WIDTH - 2);
  private static final int FACTOR_BYTES = 16;
  private static final long[] NEUTRAL = {1, 0, 0, 0};

  /** A signature that satisfies every rule except perhaps the equation. */
  private record Part(EdwardsSum key, EdwardsSum r, byte[] challenge, byte[] s) {}

  private BatchEquationVerifier() {}

  /**
   * Returns the indices of the signatures that are certainly valid. The others must be verified
   * individually.
   *
   * @param done the signatures to leave out
   */
  static BitSet accepted(
      DecodedPublicKeyCache keys, List<Ed25519VerificationBatch.Signed> batch, BitSet done) {
    if (batch.size() - done.cardinality() < FEWEST) {
      return new BitSet();
    }
    BitSet included = new BitSet();
    List<Part> parts = new ArrayList<>();
    for (int i = done.nextClearBit(0); i < batch.size(); i = done.nextClearBit(i + 1)) {
      Part part = part(keys, batch.get(i));
      if (part != null) {
        parts.add(part);
        included.set(i);
      }
    }
    return parts.isEmpty() || holds(parts) ? included : new BitSet();
  }

  private static @Nullable Part part(
      DecodedPublicKeyCache keys, Ed25519VerificationBatch.Signed signed) {
    EdwardsSum key = keys.clients.find(signed.key());
    if (key == null || signed.signature().length() != Ed25519Verifier.SIGNATURE_LENGTH) {
      return null;
    }
    byte[] signature = signed.signature().toByteArray();
    EdwardsSum r = Edwards25519.decodeIfValid(Scalars.read(signature, 0));
    if (r == null || !Scalars.isReduced(Scalars.read(signature, 32))) {
      return null;
    }
    return new Part(
        key,
        r,
        PrecomputedKeyTable.challenge(signature, signed.key().encoded(), signed.message()),
        Arrays.copyOfRange(signature, 32, 64));
  }

  private static boolean holds(List<Part> parts) {
    MessageDigest digest = PrecomputedKeyTable.sha512();
    for (Part part : parts) {
      digest.update(part.challenge()); // The challenge covers R, the key and the message.
      digest.update(part.s());
    }
    byte[] seed = digest.digest();
    EdwardsSum[] points = new EdwardsSum[2 * parts.size()];
    byte[][] digits = new byte[points.length][];
    BigInteger ofBase = BigInteger.ZERO;
    for (int i = 0; i < parts.size(); i++) {
      Part part = parts.get(i);
      digest.update(seed);
      digest.update(Bytes.ofLong(i).toByteArray());
      BigInteger z = Scalars.number(Arrays.copyOf(digest.digest(), FACTOR_BYTES));
      points[2 * i] = part.r();
      digits[2 * i] = PointMultiplesTable.sparseDigits(Scalars.reduce(z), WIDTH);
      points[2 * i + 1] = part.key();
      digits[2 * i + 1] =
          PointMultiplesTable.sparseDigits(
              Scalars.reduce(z.multiply(Scalars.number(part.challenge()))), WIDTH);
      ofBase = ofBase.subtract(z.multiply(Scalars.number(part.s())));
    }
    EdwardsSum sum = sum(points, digits);
    PrecomputedKeyTable.Base.MULTIPLES.addTo(sum, Scalars.reduce(ofBase));
    for (int cofactor = 1; cofactor < 8; cofactor *= 2) {
      sum.twice();
    }
    return Arrays.equals(sum.encoded(), NEUTRAL);
  }

  /** Returns the sum of a multiple of each point, by the method of Straus. */
  private static EdwardsSum sum(EdwardsSum[] points, byte[][] digits) {
    EdwardsSum[] doubles = new EdwardsSum[points.length];
    for (int i = 0; i < points.length; i++) {
      doubles[i] = new EdwardsSum().set(points[i]);
      doubles[i].twice();
    }
    long[] terms = PointMultiplesTable.terms(points, doubles, ODD_MULTIPLES);
    EdwardsSum sum = new EdwardsSum().setNeutral();
    for (int place = digits[0].length - 1; place >= 0; place--) {
      sum.twice();
      for (int point = 0; point < points.length; point++) {
        int digit = digits[point][place];
        if (digit != 0) {
          int term = point * ODD_MULTIPLES + Math.abs(digit) / 2;
          sum.add(terms, term * EdwardsSum.TERM_LIMBS, digit >> 31);
        }
      }
    }
    return sum;
  }
}
