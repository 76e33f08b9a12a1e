package io.hotshot4j.crypto;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.PublicKey;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.bouncycastle.math.ec.rfc8032.Ed25519.PublicPoint;

/**
 * A verifier that has seen anything before says what BouncyCastle says to each signature alone. If
 * it did not once, members would differ on a certificate. A failure names its seed.
 */
class DifferentialTest {
  /** More than is remembered of a key. */
  private static final int STEPS = 60;

  private static final EdwardsPoint EIGHT = EdwardsPoint.orderEight();

  private static final List<KeyPair> PAIRS =
      IntStream.rangeClosed(1, 3).mapToObj(Ed25519::insecureKeyPair).toList();

  private static final List<Bytes> MESSAGES =
      List.of(
          Bytes.EMPTY,
          Bytes.ofUtf8("a message"),
          Bytes.ofUtf8("another one"),
          Bytes.wrap(new byte[SignatureCachingPublicKey.LONGEST_MESSAGE]),
          Bytes.wrap(new byte[SignatureCachingPublicKey.LONGEST_MESSAGE + 1]));

  private static final List<PublicKey> KEYS = keys();
  private static final List<Claim> CLAIMS = claims();

  /** What is said to be true. */
  private record Claim(PublicKey key, Bytes message, Bytes signature) {
    private static final Map<PublicKey, Optional<PublicPoint>> POINTS = new HashMap<>();

    private static Optional<PublicPoint> decode(PublicKey key) {
      return Optional.ofNullable(
          org.bouncycastle.math.ec.rfc8032.Ed25519.validatePublicKeyFullExport(
              key.encoded().toByteArray(), 0));
    }

    boolean isTrue() {
      PublicPoint point = POINTS.computeIfAbsent(key, Claim::decode).orElse(null);
      byte[] text = message.toByteArray();
      return point != null
          && org.bouncycastle.math.ec.rfc8032.Ed25519.verify(
              signature.toByteArray(), 0, point, text, 0, text.length);
    }
  }

  /** Of members, the first one's with each point of small order added, and those points alone. */
  private static List<PublicKey> keys() {
    List<PublicKey> keys = new ArrayList<>(Ed25519.publicKeys(PAIRS));
    EdwardsPoint member =
        EdwardsPoint.BASE.times(Ed25519VectorsTest.secretScalar(PAIRS.getFirst()));
    for (EdwardsPoint torsion = EIGHT;
        !torsion.equals(EdwardsPoint.IDENTITY);
        torsion = torsion.plus(EIGHT)) {
      keys.add(new PublicKey(Bytes.wrap(member.plus(torsion).encoded())));
      keys.add(new PublicKey(Bytes.wrap(torsion.encoded())));
    }
    keys.add(new PublicKey(Bytes.wrap(nonCanonical(1))));
    return keys;
  }

  /** A y coordinate in the form that has the field's order added. */
  private static byte[] nonCanonical(int y) {
    return EdwardsPoint.littleEndian(EdwardsPoint.P.add(BigInteger.valueOf(y)));
  }

  private static List<Claim> claims() {
    List<Claim> claims = new ArrayList<>();
    for (KeyPair pair : PAIRS) {
      for (Bytes message : MESSAGES) {
        Bytes signature = pair.sign(message).encoded();
        claims.add(new Claim(pair.publicKey(), message, signature));
        byte[] above = signature.toByteArray();
        BigInteger scalar = EdwardsPoint.number(Arrays.copyOfRange(above, 32, 64));
        byte[] sum = EdwardsPoint.littleEndian(scalar.add(EdwardsPoint.L));
        System.arraycopy(sum, 0, above, 32, 32);
        claims.add(new Claim(pair.publicKey(), message, Bytes.wrap(above)));
      }
    }
    BigInteger secret = Ed25519VectorsTest.secretScalar(PAIRS.getFirst());
    PublicKey key = PAIRS.getFirst().publicKey();
    EdwardsPoint torsion = EdwardsPoint.IDENTITY;
    for (int order = 0; order < 8; order++, torsion = torsion.plus(EIGHT)) {
      // The signer adds a point of small order to its R, which is one itself where nonce is 0.
      for (int nonce : new int[] {0, 12345}) {
        BigInteger secretNonce = BigInteger.valueOf(nonce);
        byte[] commitment = EdwardsPoint.BASE.times(secretNonce).plus(torsion).encoded();
        claims.add(signed(key, secret, secretNonce, commitment));
      }
    }
    claims.add(signed(key, secret, BigInteger.ZERO, nonCanonical(1)));
    return claims;
  }

  private static Claim signed(PublicKey key, BigInteger secret, BigInteger nonce, byte[] point) {
    Bytes message = MESSAGES.get(1);
    BigInteger challenge = EdwardsPoint.challenge(Bytes.wrap(point), key.encoded(), message);
    BigInteger scalar = nonce.add(challenge.multiply(secret)).mod(EdwardsPoint.L);
    byte[] signature = Arrays.copyOf(point, 64);
    System.arraycopy(EdwardsPoint.littleEndian(scalar), 0, signature, 32, 32);
    return new Claim(key, message, Bytes.wrap(signature));
  }

  @Property(tries = 100)
  @Tag("slow")
  void memoryChangesNoAnswer(@ForAll long seed) {
    Random random = new Random(seed);
    Ed25519Verifier verifier = new Ed25519Verifier(new DecodedPublicKeyCache());
    for (int step = 0; step < STEPS; step++) {
      Claim claim = altered(CLAIMS.get(random.nextInt(CLAIMS.size())), random);
      assertEquals(
          claim.isTrue(),
          verifier.verify(claim.key(), claim.message(), claim.signature()),
          () -> "seed " + seed + ": " + claim);
    }
  }

  /** The usual ones favour small numbers and edges, so long runs would repeat each other. */
  @Provide
  Arbitrary<Long> seeds() {
    return Arbitraries.randomValue(Random::nextLong);
  }

  /** With {@code -Ded25519.batches=N} for each of ten seeds, of 12 signatures on average. */
  @Property(tries = 10)
  @Tag("slow")
  void aBatchSaysOfEachWhatBouncyCastleSays(@ForAll("seeds") long seed) {
    Random random = new Random(seed);
    DecodedPublicKeyCache keys = new DecodedPublicKeyCache();
    // One signer gets the last large table, the others small ones.
    for (int i = 1; i < DecodedPublicKeyCache.LARGE_TABLES; i++) {
      keys.newTable(KEYS.getFirst().encoded());
    }
    Ed25519Verifier verifier = new Ed25519Verifier(keys);
    long compared = 0;
    long valid = 0;
    for (int round = Integer.getInteger("ed25519.batches", 15); round > 0; round--) {
      List<Ed25519VerificationBatch.Signed> batch = new ArrayList<>();
      BitSet expected = new BitSet();
      for (int left = random.nextInt(25); left > 0; left--) {
        Claim claim =
            altered(
                random.nextBoolean() ? fresh(random) : CLAIMS.get(random.nextInt(CLAIMS.size())),
                random);
        expected.set(batch.size(), claim.isTrue());
        batch.add(
            new Ed25519VerificationBatch.Signed(claim.key(), claim.message(), claim.signature()));
      }
      boolean untilInvalid = random.nextInt(20) == 0;
      if (untilInvalid) {
        expected.clear(expected.nextClearBit(0), batch.size());
      }
      assertEquals(
          expected, verifier.valid(batch, untilInvalid), () -> "seed " + seed + ": " + batch);
      compared += untilInvalid ? expected.length() : batch.size();
      valid += expected.cardinality();
    }
    System.out.println("seed " + seed + ": " + compared + " signatures, " + valid + " valid");
  }

  /** Otherwise a defect would hide behind BouncyCastle, and only cost time. */
  @Property(tries = 5)
  void aBatchOfUsualSignaturesNeedsNoSecondOpinion(@ForAll long seed) {
    Random random = new Random(seed);
    DecodedPublicKeyCache keys = new DecodedPublicKeyCache();
    List<Ed25519VerificationBatch.Signed> all =
        Stream.generate(() -> fresh(random))
            .limit(150)
            .map(each ->
                new Ed25519VerificationBatch.Signed(each.key(), each.message(), each.signature()))
            .toList();
    new Ed25519Verifier(keys).valid(all.subList(Ed25519VerificationBatch.SIZE, all.size()), false);
    assertEquals(
        Ed25519VerificationBatch.SIZE,
        Ed25519VerificationBatch.accepted(keys, all.subList(0, Ed25519VerificationBatch.SIZE))
            .cardinality());
  }

  private static Claim fresh(Random random) {
    KeyPair pair = PAIRS.get(random.nextInt(PAIRS.size()));
    Bytes message = new CanonicalWriter(8).i64(random.nextLong()).toBytes();
    return new Claim(pair.publicKey(), message, pair.sign(message).encoded());
  }

  /** Half of them are left as they are. */
  private static Claim altered(Claim claim, Random random) {
    return switch (random.nextInt(8)) {
      case 0 ->
          new Claim(KEYS.get(random.nextInt(KEYS.size())), claim.message(), claim.signature());
      case 1 ->
          new Claim(claim.key(), MESSAGES.get(random.nextInt(MESSAGES.size())), claim.signature());
      case 2 -> {
        byte[] flipped = claim.signature().toByteArray();
        flipped[random.nextInt(64)] ^= (byte) (1 << random.nextInt(8));
        yield new Claim(claim.key(), claim.message(), Bytes.wrap(flipped));
      }
      case 3 -> {
        byte[] other = CLAIMS.get(random.nextInt(CLAIMS.size())).signature().toByteArray();
        System.arraycopy(claim.signature().toByteArray(), 0, other, 0, 32);
        yield new Claim(claim.key(), claim.message(), Bytes.wrap(other));
      }
      default -> claim;
    };
  }

  /** Both answers are common among what is asked, or the comparison would say little. */
  @Example
  void someAreTrueAndSomeAreNot() {
    long valid = CLAIMS.stream().filter(Claim::isTrue).count();
    assertEquals(PAIRS.size() * MESSAGES.size() + 16, valid, "signed, 16 of them with torsion");
    assertTrue(CLAIMS.size() - valid > PAIRS.size() * MESSAGES.size());
  }
}
