package io.hotshot4j.crypto;

import io.hotshot4j.api.types.Bytes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A valid public key A with a precomputed {@link PointMultiplesTable}, which makes verification
 * four to five times as fast. It pays off for members, which sign repeatedly. For public data only.
 * Thread-safe.
 *
 * <p>It accepts a signature (R, S) if R is the encoding of [S]B - [k]A. Every such signature
 * satisfies {@code doc/spec/protocol.md#ed25519-validation-rules}, but a signer can make other
 * valid ones with a component of small order. A signature that the table does not accept must
 * therefore be checked against the full rule.
 */
final class PrecomputedKeyTable {

  private final Bytes key;
  private final PointMultiplesTable ofNegative;

  /**
   * Builds a table of 246 KB for a valid key: 16 digit positions with 128 multiples of 120 bytes
   * each.
   */
  static PrecomputedKeyTable large(Bytes key) {
    return new PrecomputedKeyTable(key, 8, 2);
  }

  /**
   * Builds a table of 25 KB for a valid key: 13 digit positions with 16 multiples. It is a quarter
   * slower than a large one.
   */
  static PrecomputedKeyTable small(Bytes key) {
    return new PrecomputedKeyTable(key, 5, 4);
  }

  private PrecomputedKeyTable(Bytes key, int width, int spacing) {
    this.key = key;
    EdwardsSum point = Edwards25519.decode(Scalars.read(key.toByteArray(), 0));
    this.ofNegative = new PointMultiplesTable(point.negate(), width, spacing);
  }

  /**
   * Returns whether R is the encoding of [S]B - [k]A, which proves the signature valid. False is
   * inconclusive.
   *
   * @param signature 64 bytes
   */
  boolean accepts(Bytes message, Bytes signature) {
    EdwardsSum expected = expected(message, signature);
    return expected != null && begins(signature, expected.encoded());
  }

  /** Whether the R of a signature is this encoding. */
  static boolean begins(Bytes signature, long[] encoded) {
    return Arrays.equals(encoded, Scalars.read(signature.toByteArray(), 0));
  }

  /**
   * Returns the point [S]B - [k]A that the signature's R should encode, or null if S is out of
   * range.
   */
  @Nullable EdwardsSum expected(Bytes message, Bytes signature) {
    byte[] both = signature.toByteArray();
    long[] scalar = Scalars.read(both, 32);
    if (!Scalars.isReduced(scalar)) {
      return null;
    }
    EdwardsSum sum = new EdwardsSum().setNeutral();
    ofNegative.addTo(sum, Scalars.reduce(challenge(both, key, message)));
    Base.MULTIPLES.addTo(sum, scalar);
    return sum;
  }

  /**
   * Returns the SHA-512 hash of R, the key and the message. Reduced modulo L, it is the challenge
   * k.
   */
  static byte[] challenge(byte[] signature, Bytes key, Bytes message) {
    MessageDigest digest = sha512();
    digest.update(signature, 0, 32);
    key.updateDigest(digest);
    message.updateDigest(digest);
    return digest.digest();
  }

  static MessageDigest sha512() {
    try {
      return MessageDigest.getInstance("SHA-512");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java platform lacks SHA-512", e);
    }
  }

  /** Lazily holds the table for the base point, which takes 492 KB. */
  static final class Base {
    static final PointMultiplesTable MULTIPLES = new PointMultiplesTable(Edwards25519.base(), 8, 1);

    private Base() {}
  }
}
