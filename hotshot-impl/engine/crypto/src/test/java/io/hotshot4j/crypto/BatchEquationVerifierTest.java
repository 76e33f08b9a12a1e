package io.hotshot4j.crypto;

import static io.hotshot4j.crypto.EdwardsPoint.BASE;
import static io.hotshot4j.crypto.EdwardsPoint.IDENTITY;
import static io.hotshot4j.crypto.EdwardsPoint.L;
import static io.hotshot4j.crypto.EdwardsPoint.P;
import static io.hotshot4j.crypto.EdwardsPoint.littleEndian;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.PublicKey;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A batch of clients' signatures accepts exactly those that BouncyCastle accepts one by one. */
class BatchEquationVerifierTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final BigInteger SECRET = BigInteger.valueOf(12_345);
  private static final BigInteger NONCE = BigInteger.valueOf(777);
  private static final EdwardsPoint KEY = BASE.times(SECRET);
  private static final EdwardsPoint ORDER_EIGHT = EdwardsPoint.orderEight();
  private static final List<Ed25519VerificationBatch.Signed> HONEST =
      IntStream.range(0, 70).mapToObj(BatchEquationVerifierTest::honest).toList();

  private final DecodedPublicKeyCache keys = DecodedPublicKeyCache.forClients();
  private final Random random = new Random(SEED);

  private static Ed25519VerificationBatch.Signed honest(int index) {
    KeyPair pair = Ed25519.insecureKeyPair(index % 60);
    Bytes message = Bytes.ofLong(index);
    return new Ed25519VerificationBatch.Signed(
        pair.publicKey(), message, pair.sign(message).encoded());
  }

  /** Signs with any encoding of R and of the key, and adds an offset to S. */
  private static Ed25519VerificationBatch.Signed crafted(
      byte[] r, BigInteger nonce, byte[] key, BigInteger offset) {
    Bytes message = Bytes.ofUtf8("crafted");
    BigInteger k = EdwardsPoint.challenge(Bytes.wrap(r), Bytes.wrap(key), message);
    byte[] s = littleEndian(nonce.add(k.multiply(SECRET)).mod(L).add(offset));
    return new Ed25519VerificationBatch.Signed(
        new PublicKey(Bytes.wrap(key)),
        message,
        new CanonicalWriter(64).raw(Bytes.wrap(r)).raw(Bytes.wrap(s)).toBytes());
  }

  private static Ed25519VerificationBatch.Signed crafted(byte[] r, BigInteger nonce) {
    return crafted(r, nonce, KEY.encoded(), BigInteger.ZERO);
  }

  /** Puts signatures among honest ones, and returns whether the equation alone accepts them all. */
  private boolean requireVerdict(boolean isValid, Ed25519VerificationBatch.Signed... tested) {
    List<Ed25519VerificationBatch.Signed> batch = new ArrayList<>(HONEST.subList(0, 5));
    batch.addAll(List.of(tested));
    Collections.shuffle(batch, random);
    BitSet combined = BatchEquationVerifier.accepted(keys, batch, new BitSet());
    BitSet valid = new Ed25519Verifier(keys).valid(batch, false);
    for (int i = 0; i < batch.size(); i++) {
      Ed25519VerificationBatch.Signed each = batch.get(i);
      boolean alone =
          new Ed25519Verifier(new DecodedPublicKeyCache())
              .verify(each.key(), each.message(), each.signature());
      assertEquals(isValid || HONEST.contains(each), alone, "seed " + SEED);
      assertEquals(alone, valid.get(i), "seed " + SEED);
      assertTrue(alone || !combined.get(i), "seed " + SEED);
    }
    return combined.cardinality() == batch.size();
  }

  @Test
  void honestSignaturesNeedNoSecondVerification() {
    for (int size : new int[] {4, 5, 33, BatchEquationVerifier.MAX_SIGNATURES}) {
      assertEquals(
          size,
          BatchEquationVerifier.accepted(keys, HONEST.subList(0, size), new BitSet())
              .cardinality());
    }
    assertEquals(HONEST.size(), new Ed25519Verifier(keys).valid(HONEST, false).cardinality());
  }

  @Test
  void sparseDigitsAddUpToTheScalar() {
    for (int bits = 0; bits <= PointMultiplesTable.SCALAR_BITS; bits++) {
      BigInteger ones = BigInteger.TWO.pow(bits).subtract(BigInteger.ONE);
      for (BigInteger scalar : List.of(ones, new BigInteger(bits, random))) {
        byte[] digits = PointMultiplesTable.sparseDigits(Scalars.read(littleEndian(scalar), 0), 4);
        BigInteger sum = BigInteger.ZERO;
        for (int place = 0; place < digits.length; place++) {
          assertTrue(List.of(0, 1, 3, 5, 7).contains(Math.abs(digits[place])), "seed " + SEED);
          sum = sum.add(BigInteger.valueOf(digits[place]).shiftLeft(place));
        }
        assertEquals(scalar, sum, "seed " + SEED);
      }
    }
  }

  @Test
  void anRWithAnyPartOfSmallOrderIsValidAndAKeyWithOneIsNot() {
    EdwardsPoint r = BASE.times(NONCE);
    EdwardsPoint small = IDENTITY;
    for (int i = 0; i < 8; i++, small = small.plus(ORDER_EIGHT)) {
      assertTrue(requireVerdict(true, crafted(r.plus(small).encoded(), NONCE)));
      assertTrue(requireVerdict(true, crafted(small.encoded(), BigInteger.ZERO)));
      requireVerdict(
          i == 0, crafted(r.encoded(), NONCE, KEY.plus(small).encoded(), BigInteger.ZERO));
      requireVerdict(false, crafted(r.encoded(), NONCE, small.encoded(), BigInteger.ZERO));
    }
  }

  @Test
  void encodingsThatAreNotCanonicalAreInvalid() {
    BigInteger sign = BigInteger.TWO.pow(255);
    BigInteger minusOne = P.subtract(BigInteger.ONE);
    for (BigInteger r :
        List.of(
            P, P.add(sign), P.add(BigInteger.ONE), sign.add(BigInteger.ONE), sign.add(minusOne))) {
      requireVerdict(false, crafted(littleEndian(r), BigInteger.ZERO));
    }
    requireVerdict(false, crafted(BASE.times(NONCE).encoded(), NONCE, KEY.encoded(), L));
  }

  @Test
  void errorsThatCancelEachOtherAreFound() {
    byte[] r = BASE.times(NONCE).encoded();

    requireVerdict(
        false,
        crafted(r, NONCE, KEY.encoded(), BigInteger.ONE),
        crafted(r, NONCE, KEY.encoded(), BigInteger.ONE.negate()));
  }

  @Test
  @Tag("slow")
  void noAlteredSignatureIsValid() {
    Ed25519VerificationBatch.Signed signed = HONEST.get(9);
    for (int bit = 0; bit < 512; bit += 1 + random.nextInt(8)) {
      byte[] altered = signed.signature().toByteArray();
      altered[bit / 8] ^= (byte) (1 << bit % 8);
      requireVerdict(
          false,
          new Ed25519VerificationBatch.Signed(signed.key(), signed.message(), Bytes.wrap(altered)));
    }
    requireVerdict(
        false, new Ed25519VerificationBatch.Signed(signed.key(), Bytes.EMPTY, signed.signature()));
    requireVerdict(
        false, new Ed25519VerificationBatch.Signed(signed.key(), signed.message(), Bytes.EMPTY));
  }

  @Test
  void onlyPointsOfTheCurveAreDecoded() {
    for (int y = 0; y < 200; y++) {
      byte[] encoded = littleEndian(BigInteger.valueOf(y + 2).pow(30));
      assertEquals(
          org.bouncycastle.math.ec.rfc8032.Ed25519.validatePublicKeyPartial(encoded, 0),
          Edwards25519.decodeIfValid(Scalars.read(encoded, 0)) != null,
          "y " + y);
    }
  }
}
