package io.hotshot4j.crypto;

import static io.hotshot4j.fuzz.Laws.require;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.bouncycastle.math.ec.rfc8032.Ed25519.PublicPoint;

/**
 * B-20: signatures as only the holder of a key can make them, the odd ones included. A verifier
 * with a {@link PrecomputedKeyTable} says to each what BouncyCastle says alone.
 *
 * <p>An input says what is odd, which point of small order R has as a part, the nonce in 32 bytes,
 * and the message.
 */
public final class KeyTableFuzz {
  /** S with the order added. */
  private static final int S_ABOVE = 1;

  /** R with the other sign of x. */
  private static final int R_SIGN = 2;

  /** R with p added to y, where y is so small that it fits. */
  private static final int R_ABOVE = 3;

  private static final int HEAD = 2 + 32;
  private static final BigInteger P = BigInteger.TWO.pow(255).subtract(BigInteger.valueOf(19));
  private static final BigInteger L =
      BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));

  private static final KeyPair PAIR = Ed25519.insecureKeyPair(1);
  private static final Bytes KEY = PAIR.publicKey().encoded();
  private static final BigInteger SECRET = secret();
  private static final PublicPoint POINT =
      org.bouncycastle.math.ec.rfc8032.Ed25519.validatePublicKeyFullExport(KEY.toByteArray(), 0);
  private static final PrecomputedKeyTable TABLE = PrecomputedKeyTable.large(KEY);
  private static final SingleKeyVerifier CHECK = withTable();

  private static final PointMultiplesTable OF_BASE =
      new PointMultiplesTable(Edwards25519.base(), 4, 1);
  private static final PointMultiplesTable OF_ORDER_EIGHT =
      new PointMultiplesTable(
          Edwards25519.decode(
              Scalars.read(
                  Bytes.ofHex("26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05")
                      .toByteArray(),
                  0)),
          4,
          1);

  private static final Ed25519Verifier VERIFIER = new Ed25519Verifier(new DecodedPublicKeyCache());

  private KeyTableFuzz() {}

  /** Behind a valid signature that is not remembered, whose answer it must not change. */
  private static boolean inABatch(Bytes message, Bytes signature) {
    Ed25519VerificationBatch.Signed good =
        new Ed25519VerificationBatch.Signed(
            PAIR.publicKey(), signature, PAIR.sign(signature).encoded());
    BitSet valid =
        VERIFIER.valid(
            List.of(
                good, new Ed25519VerificationBatch.Signed(PAIR.publicKey(), message, signature)),
            false);
    require(valid.get(0), "a neighbour is blamed");
    return valid.get(1);
  }

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    judge(data, CHECK);
    judge(data, KeyTableFuzz::inABatch);
    if (data.length >= HEAD && data[0] == 0 && (data[1] & 7) == 0) {
      require(TABLE.accepts(message(data), signature(data)), "a usual signature takes long");
    }
  }

  /** Fails if a verifier of the key says anything else than BouncyCastle. */
  static void judge(byte[] data, BiPredicate<Bytes, Bytes> verifier) {
    if (data.length < HEAD) {
      return;
    }
    Bytes message = message(data);
    Bytes signature = signature(data);
    boolean isValid = isValid(message, signature);
    require(
        verifier.test(message, signature) == isValid,
        "BouncyCastle says " + isValid + " to the signature " + signature.toHex());
  }

  static boolean isValid(Bytes message, Bytes signature) {
    return org.bouncycastle.math.ec.rfc8032.Ed25519.verify(
        signature.toByteArray(), 0, POINT, message.toByteArray(), 0, message.length());
  }

  private static Bytes message(byte[] data) {
    return Bytes.wrap(Arrays.copyOfRange(data, HEAD, data.length));
  }

  private static Bytes signature(byte[] data) {
    int odd = data[0] & 0xff;
    BigInteger nonce = number(Arrays.copyOfRange(data, 2, HEAD)).mod(L);
    EdwardsSum sum = new EdwardsSum().setNeutral();
    OF_BASE.addTo(sum, Scalars.read(littleEndian(nonce), 0));
    OF_ORDER_EIGHT.addTo(sum, new long[] {data[1] & 7, 0, 0, 0});
    long[] words = sum.encoded();
    byte[] point = new byte[32];
    for (int i = 0; i < point.length; i++) {
      point[i] = (byte) (words[i / 8] >>> 8 * (i % 8));
    }
    BigInteger y = number(point);
    if (odd == R_SIGN) {
      point[31] ^= (byte) 0x80;
    } else if (odd == R_ABOVE && y.bitLength() < 5) {
      point = littleEndian(y.add(P));
    }
    BigInteger challenge = number(sha512(Bytes.wrap(point), KEY, message(data)));
    BigInteger scalar = nonce.add(challenge.multiply(SECRET)).mod(L);
    byte[] signature = Arrays.copyOf(point, 64);
    System.arraycopy(littleEndian(odd == S_ABOVE ? scalar.add(L) : scalar), 0, signature, 32, 32);
    if (odd > R_ABOVE) {
      signature[odd / 4] ^= (byte) (1 << odd % 8);
    }
    return Bytes.wrap(signature);
  }

  private static SingleKeyVerifier withTable() {
    SingleKeyVerifier check =
        new SingleKeyVerifier(KEY, POINT, key -> Optional.of(PrecomputedKeyTable.small(key)));
    for (int i = 0; i < SingleKeyVerifier.TABLE_AFTER; i++) {
      require(check.test(KEY, PAIR.sign(KEY).encoded()), "a signature is not valid");
    }
    return check;
  }

  /** As RFC 8032 makes it of the seed. */
  private static BigInteger secret() {
    byte[] hash = Arrays.copyOf(sha512(Bytes.wrap(PAIR.copyOfSeed())), 32);
    hash[0] &= (byte) 0xf8;
    hash[31] = (byte) (hash[31] & 0x7f | 0x40);
    return number(hash);
  }

  private static byte[] sha512(Bytes... parts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-512");
      for (Bytes part : parts) {
        part.updateDigest(digest);
      }
      return digest.digest();
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  static BigInteger number(byte[] littleEndian) {
    return new BigInteger(1, reversed(littleEndian));
  }

  static byte[] littleEndian(BigInteger number) {
    byte[] bytes = new byte[32];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = number.shiftRight(8 * i).byteValue();
    }
    return bytes;
  }

  private static byte[] reversed(byte[] bytes) {
    byte[] reversed = new byte[bytes.length];
    for (int i = 0; i < bytes.length; i++) {
      reversed[i] = bytes[bytes.length - 1 - i];
    }
    return reversed;
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    Map<String, byte[]> seeds = new LinkedHashMap<>();
    seeds.put("usual", seed(0, 0, 12345));
    seeds.put("small-part", seed(0, 3, 12345));
    seeds.put("small-order", seed(0, 1, 0));
    seeds.put("scalar-above", seed(S_ABOVE, 0, 12345));
    seeds.put("other-sign", seed(R_SIGN, 0, 12345));
    seeds.put("zero-with-sign", seed(R_SIGN, 0, 0));
    seeds.put("point-above", seed(R_ABOVE, 0, 0));
    seeds.put("flipped", seed(200, 0, 12345));
    return seeds;
  }

  private static byte[] seed(int odd, int smallPart, int nonce) {
    return new CanonicalWriter(64)
        .u8(odd)
        .u8(smallPart)
        .raw(Bytes.wrap(littleEndian(BigInteger.valueOf(nonce))))
        .raw(Bytes.ofUtf8("a message"))
        .toBytes()
        .toByteArray();
  }
}
