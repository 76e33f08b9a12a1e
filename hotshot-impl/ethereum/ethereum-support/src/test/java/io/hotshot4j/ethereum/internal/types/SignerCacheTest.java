package io.hotshot4j.ethereum.internal.types;

import static io.hotshot4j.ethereum.internal.types.Secp256k1.ORDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.math.ec.ECAlgorithms;
import org.bouncycastle.math.ec.ECPoint;
import org.junit.jupiter.api.Test;

/** Members with different caches must accept exactly the same signatures. */
class SignerCacheTest {
  private static final ECPoint G = Secp256k1.CURVE.getG();
  private static final long SEED = 82;

  private final Random random = new Random(SEED);
  private final SignerCache cache = new SignerCache(2);

  private record Signed(Hash hash, EthereumSignature signature) {}

  SignerCacheTest() {
    System.out.println("seed " + SEED);
  }

  private BigInteger scalar() {
    return new BigInteger(256, random).mod(ORDER);
  }

  /** Needs no secret, because it may choose the hash. */
  private Signed signedBy(ECPoint key) {
    while (true) {
      BigInteger a = scalar();
      BigInteger b = scalar();
      ECPoint point = ECAlgorithms.sumOfTwoMultiplies(G, a, key, b).normalize();
      BigInteger r = point.getAffineXCoord().toBigInteger();
      BigInteger s = r.multiply(b.modInverse(ORDER)).mod(ORDER);
      if (s.compareTo(Secp256k1.HALF_ORDER) <= 0) {
        return new Signed(
            Words.word(a.multiply(s).mod(ORDER)),
            new EthereumSignature(r, s, point.getAffineYCoord().testBitZero() ? 1 : 0));
      }
    }
  }

  private EthereumAddress learn(ECPoint key) {
    EthereumAddress account = Secp256k1.address(key);
    for (int i = 0; i < SignerCache.RECOVERIES; i++) {
      Signed signed = signedBy(key);
      assertTrue(cache.isSigner(account, signed.hash, signed.signature));
    }
    return account;
  }

  private void assertAccepts(
      boolean expected, ECPoint key, Hash hash, EthereumSignature signature) {
    EthereumAddress account = learn(key);
    assertEquals(expected, signature.signer(hash).equals(Optional.of(account)));
    assertEquals(expected, new SignerCache(1).isSigner(account, hash, signature));
    assertEquals(expected, cache.isSigner(account, hash, signature));
    assertEquals(
        expected,
        SignerCache.recovers(Objects.requireNonNull(cache.table(account)), hash, signature));
  }

  private static boolean passesOrdinaryVerification(
      ECPoint key, Hash hash, BigInteger r, BigInteger s) {
    ECDSASigner verifier = new ECDSASigner();
    verifier.init(false, new ECPublicKeyParameters(key, new ECDomainParameters(Secp256k1.CURVE)));
    return verifier.verifySignature(hash.toByteArray(), r, s);
  }

  @Test
  void extremeKeysAndHashesAreAccepted() {
    for (BigInteger secret : List.of(BigInteger.ONE, ORDER.subtract(BigInteger.ONE), scalar())) {
      for (Hash hash : List.of(Hash.ZERO, Words.word(ORDER), Hash.parse("0x" + "f".repeat(64)))) {
        EthereumSignature signature =
            EthereumKey.of(Bytes.wrap(Words.word(secret).toByteArray())).sign(hash);
        assertAccepts(true, G.multiply(secret), hash, signature);
        assertAccepts(false, G.multiply(secret), Words.word(scalar()), signature);
      }
    }
  }

  @Test
  void aFlippedParityIsRefused() {
    ECPoint key = G.multiply(scalar());
    Signed signed = signedBy(key);
    EthereumSignature valid = signed.signature;
    assertAccepts(true, key, signed.hash, valid);
    assertAccepts(
        false, key, signed.hash, new EthereumSignature(valid.r(), valid.s(), 1 - valid.parity()));
  }

  @Test
  void aPointWhoseXExceedsTheOrderIsRefused() {
    BigInteger r = BigInteger.TWO;
    BigInteger s = scalar().shiftRight(1);
    Hash hash = Words.word(scalar());
    for (int parity = 0; parity < 2; parity++) {
      ECPoint point = Objects.requireNonNull(Secp256k1.pointAt(r.add(ORDER), parity));
      ECPoint key =
          point.multiply(s).subtract(G.multiply(Words.number(hash))).multiply(r.modInverse(ORDER));
      assertTrue(passesOrdinaryVerification(key, hash, r, s));
      assertAccepts(false, key, hash, new EthereumSignature(r, s, parity));
    }
  }

  @Test
  void aHighSReachesNeitherTheCacheNorTheRecovery() {
    Signed signed = signedBy(G);
    BigInteger r = signed.signature.r();
    BigInteger high = ORDER.subtract(signed.signature.s());
    assertTrue(passesOrdinaryVerification(G, signed.hash, r, high));
    assertThrows(
        IllegalArgumentException.class,
        () -> new EthereumSignature(r, high, 1 - signed.signature.parity()));
  }

  @Test
  void infinityIsRefusedAsThePointAndAsTheKey() {
    BigInteger r = G.getAffineXCoord().toBigInteger();
    var signature = new EthereumSignature(r, BigInteger.TEN, 0);
    assertAccepts(false, G, Words.word(ORDER.subtract(r)), signature);
    assertEquals(Optional.empty(), signature.signer(Words.word(BigInteger.TEN)));
    assertAccepts(false, G, Words.word(BigInteger.TEN), signature);
  }

  @Test
  void onlySuccessfulRecoveriesFillItAndItIsBounded() {
    EthereumAddress first = learn(G);
    EthereumAddress second = learn(G.twice());
    EthereumAddress third = Secp256k1.address(G.threeTimes());
    for (int i = 0; i <= SignerCache.RECOVERIES; i++) {
      Signed other = signedBy(G);
      assertFalse(cache.isSigner(third, other.hash, other.signature));
    }
    assertNull(cache.table(third));
    assertNotNull(cache.table(first));

    learn(G.threeTimes());
    assertNull(cache.table(second));
    assertNotNull(cache.table(first));
  }
}
