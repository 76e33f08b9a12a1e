package io.hotshot4j.program.internal.cli;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import java.io.File;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.util.BigIntegers;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members with and without libsecp256k1 must find the same signer of every signature. */
class Libsecp256k1Test {
  private static final X9ECParameters CURVE = CustomNamedCurves.getByName("secp256k1");
  private static final BigInteger ORDER = CURVE.getN();
  private static final BigInteger HALF = ORDER.shiftRight(1);
  private static final BigInteger PRIME = CURVE.getCurve().getField().getCharacteristic();
  private static final BigInteger LARGEST = ONE.shiftLeft(256).subtract(ONE);
  private static final long SEED = 127;

  private final Random random = new Random(SEED);
  private final Libsecp256k1 library = Libsecp256k1.find().orElseThrow();

  @BeforeAll
  static void requireBuild() {
    assumeTrue(
        new File("/lib64/ld-linux-x86-64.so.2").exists()
            || new File("/lib/ld-linux-aarch64.so.1").exists(),
        "the host does not support the builds of libsecp256k1");
  }

  private static Hash word(BigInteger number) {
    return Hash.of(BigIntegers.asUnsignedByteArray(32, number));
  }

  private static BigInteger number(Random source, BigInteger largest) {
    return new BigInteger(256, source).mod(largest).add(ONE);
  }

  private Optional<EthereumAddress> agreedSigner(Hash hash, EthereumSignature signature) {
    Optional<EthereumAddress> signer = signature.signer(hash);
    assertEquals(signer, library.recover(hash, signature), () -> signature + " of " + hash);
    assertEquals(signer, library.signer(hash, signature));
    return signer;
  }

  @Test
  void bothFindTheKeyThatSigned() {
    for (BigInteger secret : List.of(ONE, ORDER.subtract(ONE), number(random, HALF))) {
      EthereumKey key = EthereumKey.of(Bytes.wrap(word(secret).toByteArray()));
      for (BigInteger hash : List.of(ZERO, ORDER, LARGEST, number(random, LARGEST))) {
        EthereumSignature signature = key.sign(word(hash));
        var flipped = new EthereumSignature(signature.r(), signature.s(), 1 - signature.parity());
        assertEquals(Optional.of(key.address()), agreedSigner(word(hash), signature));
        assertTrue(library.isSigner(key.address(), word(hash), signature));
        assertFalse(library.isSigner(key.address(), word(hash), flipped));
      }
    }
  }

  /** An r below p - n is the remainder of two x coordinates, of which only the lower counts. */
  @Test
  void bothAgreeAtTheEdgesOfEveryRange() {
    BigInteger gap = PRIME.subtract(ORDER);
    BigInteger last = ORDER.subtract(ONE);
    for (BigInteger r :
        List.of(ONE, TWO, BigInteger.valueOf(7), gap.subtract(ONE), gap, HALF, last)) {
      for (BigInteger s : List.of(ONE, HALF)) {
        for (BigInteger hash : List.of(ZERO, ONE, last, ORDER, ORDER.add(ONE), PRIME, LARGEST)) {
          agreedSigner(word(hash), new EthereumSignature(r, s, 0));
          agreedSigner(word(hash), new EthereumSignature(r, s, 1));
        }
      }
    }
  }

  /** The key is (sR - eG) / r. With R = kG, its two terms cancel if e = sk, and double if -sk. */
  @Test
  void bothAgreeWhereTheSumCancelsOrDoubles() {
    for (BigInteger k : List.of(ONE, TWO, ORDER.subtract(ONE), number(random, HALF))) {
      ECPoint point = CURVE.getG().multiply(k).normalize();
      BigInteger s = number(random, HALF);
      var signature =
          new EthereumSignature(
              point.getAffineXCoord().toBigInteger(),
              s,
              point.getAffineYCoord().testBitZero() ? 1 : 0);
      assertEquals(Optional.empty(), agreedSigner(word(s.multiply(k).mod(ORDER)), signature));
      assertTrue(agreedSigner(word(s.multiply(k).negate().mod(ORDER)), signature).isPresent());
    }
  }

  /** libsecp256k1 itself would accept a high s, and the recovery ids 2 and 3. */
  @Test
  void valuesOutOfRangeReachNeither() throws DecodeException {
    EthereumSignature.decode(encoded(ONE, HALF, 28));
    for (BigInteger bad : List.of(ZERO, ORDER, ORDER.add(ONE), PRIME, LARGEST)) {
      assertRefused(encoded(bad, ONE, 27));
      assertRefused(encoded(ONE, bad, 27));
    }
    assertRefused(encoded(ONE, HALF.add(ONE), 27));
    assertRefused(encoded(ONE, ORDER.subtract(ONE), 27));
    for (int v : List.of(0, 1, 26, 29, 30, 255)) {
      assertRefused(encoded(ONE, ONE, v));
    }
    assertThrows(IllegalArgumentException.class, () -> new EthereumSignature(ONE, ONE, 2));
    assertThrows(IllegalArgumentException.class, () -> Hash.of(new byte[0]));
    assertThrows(IllegalArgumentException.class, () -> Hash.of(new byte[33]));
  }

  private static Bytes encoded(BigInteger r, BigInteger s, int v) {
    return Bytes.ofHex("%064x%064x%02x".formatted(r, s, v));
  }

  private static void assertRefused(Bytes signature) {
    assertThrows(DecodeException.class, () -> EthereumSignature.decode(signature));
  }

  /** About half of all r are the x coordinate of no point. */
  @Test
  @Tag("slow")
  void bothAgreeOnRandomSignaturesInSeveralThreads() {
    long withSigner =
        IntStream.range(0, 3_000)
            .parallel()
            .mapToObj(i -> new Random(SEED * 1_000_003 + i))
            .filter(source ->
                agreedSigner(
                        word(number(source, LARGEST)),
                        new EthereumSignature(
                            number(source, ORDER.subtract(ONE)),
                            number(source, HALF),
                            source.nextInt(2)))
                    .isPresent())
            .count();
    assertEquals(1_500, withSigner, 150);
  }

  @Test
  void loadingLeavesNoFileAndAnUnusableDirectoryIsNoError(@TempDir Path directory) {
    assertTrue(Libsecp256k1.load(directory).isPresent());
    assertEquals(List.of(), List.of(directory.toFile().list()));
    assertEquals(Optional.empty(), Libsecp256k1.load(directory.resolve("missing")));
  }
}
