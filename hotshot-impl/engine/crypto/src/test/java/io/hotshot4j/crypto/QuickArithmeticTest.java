package io.hotshot4j.crypto;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** Limbs and tables compute what textbook arithmetic does, at the edges too. */
class QuickArithmeticTest {
  private static final BigInteger P = EdwardsPoint.P;
  private static final BigInteger L = EdwardsPoint.L;

  /** Limbs are below: as {@link FieldElement} says. */
  private static final long MAX_OF_PRODUCT = (1L << 51) + (1L << 17);

  private static final long MAX_OF_FACTOR = 3 * MAX_OF_PRODUCT;

  /** Around 0, p and the limits of limbs. */
  private static final List<BigInteger> EDGES =
      Stream.of(0, 51, 102, 153, 204, 255)
          .flatMap(bits ->
              Stream.of(-20, -19, -1, 0, 1, 18, 19)
                  .map(near -> BigInteger.TWO.pow(bits).add(BigInteger.valueOf(near)).mod(P)))
          .toList();

  private static BigInteger number(Random random) {
    return random.nextInt(4) == 0
        ? EDGES.get(random.nextInt(EDGES.size()))
        : new BigInteger(255, random).mod(P);
  }

  private static long[] words(BigInteger number) {
    return Scalars.read(EdwardsPoint.littleEndian(number), 0);
  }

  private static FieldElement element(BigInteger number) {
    return new FieldElement().read(words(number));
  }

  private static BigInteger value(long[] words) {
    BigInteger value = BigInteger.ZERO;
    for (int i = 3; i >= 0; i--) {
      value = value.shiftLeft(64).or(new BigInteger(Long.toUnsignedString(words[i])));
    }
    return value;
  }

  private static BigInteger value(FieldElement element) {
    long[] words = new long[4];
    element.write(words);
    return value(words);
  }

  @Property(tries = 2000)
  void fieldOperations(@ForAll long seed) {
    Random random = new Random(seed);
    BigInteger a = number(random);
    BigInteger b = number(random);
    FieldElement x = element(a);
    FieldElement y = element(b);
    FieldElement product = new FieldElement().setProduct(x, y);
    BigInteger expected = a.multiply(b).mod(P);
    assertEquals(expected, value(product));
    assertEquals(a.multiply(a).mod(P), value(new FieldElement().setSquare(x)));
    // As large as the limbs of points get.
    FieldElement sum = new FieldElement().setSum(product, product);
    FieldElement large = new FieldElement().setSum(sum, y);
    FieldElement difference = new FieldElement().setDifference(sum, y);
    BigInteger one = expected.shiftLeft(1).add(b);
    BigInteger other = expected.shiftLeft(1).subtract(b);
    assertEquals(
        one.multiply(other).mod(P), value(new FieldElement().setProduct(large, difference)));
    assertEquals(
        a.signum() == 0 ? a : a.modInverse(P), value(new FieldElement().setInverse(x)), "inverse");
  }

  /** Each at an end of what is allowed, or anywhere in between. */
  private static FieldElement limbs(Random random, long limit) {
    int signs = random.nextInt(3);
    long[] limbs = new long[FieldElement.LIMBS];
    for (int i = 0; i < limbs.length; i++) {
      int kind = random.nextInt(8);
      limbs[i] =
          kind < 4
              ? limit - 1 - random.nextInt(1 << 10 * kind)
              : kind < 6 ? kind - 4 : random.nextLong(limit);
      limbs[i] *= signs == 0 || signs == 1 && random.nextBoolean() ? -1 : 1;
    }
    return new FieldElement().set(limbs, 0);
  }

  private static BigInteger valueOfLimbs(FieldElement element) {
    long[] limbs = new long[FieldElement.LIMBS];
    element.copyTo(limbs, 0);
    BigInteger value = BigInteger.ZERO;
    for (int i = limbs.length - 1; i >= 0; i--) {
      value = value.shiftLeft(51).add(BigInteger.valueOf(limbs[i]));
    }
    return value.mod(P);
  }

  private static void assertProduct(BigInteger expected, FieldElement product) {
    assertEquals(expected.mod(P), value(product));
    long[] limbs = new long[FieldElement.LIMBS];
    product.copyTo(limbs, 0);
    for (long limb : limbs) {
      assertTrue(limb > -(1 << 17) && limb < MAX_OF_PRODUCT, "a limb of " + limb);
    }
  }

  @Property(tries = 5000)
  void limbsAtTheLimitsOfWhatIsAllowed(@ForAll long seed) {
    Random random = new Random(seed);
    FieldElement a = limbs(random, MAX_OF_FACTOR);
    FieldElement b = limbs(random, MAX_OF_FACTOR);
    assertProduct(valueOfLimbs(a).multiply(valueOfLimbs(b)), new FieldElement().setProduct(a, b));
    FieldElement root = limbs(random, MAX_OF_FACTOR);
    assertProduct(valueOfLimbs(root).pow(2), new FieldElement().setSquare(root));
    FieldElement product = limbs(random, MAX_OF_PRODUCT);
    assertEquals(valueOfLimbs(product), value(product));
    assertEquals(
        valueOfLimbs(a).subtract(valueOfLimbs(product)).mod(P),
        valueOfLimbs(new FieldElement().setDifference(a, product)));
  }

  @Property(tries = 2000)
  void scalars(@ForAll long seed) {
    Random random = new Random(seed);
    byte[] bytes = new byte[64];
    random.nextBytes(bytes);
    int same = random.nextInt(130);
    for (int i = 0; i < Math.min(same, 64); i++) {
      bytes[63 - i] = (byte) (same % 2 == 0 ? 0 : 255);
    }
    BigInteger left = value(Scalars.reduce(bytes));
    assertEquals(EdwardsPoint.number(bytes).mod(L), left.mod(L));
    assertTrue(left.bitLength() <= 253, left + "");
    BigInteger near = L.add(BigInteger.valueOf(random.nextInt(5) - 2));
    assertEquals(near.compareTo(L) < 0, Scalars.isReduced(words(near)));
  }

  @Property(tries = 60)
  @Tag("slow")
  void multiples(@ForAll long seed) {
    Random random = new Random(seed);
    EdwardsPoint point = EdwardsPoint.BASE.times(new BigInteger(250, random));
    int width = 4 + random.nextInt(5);
    int spacing = 1 + random.nextInt(4);
    PointMultiplesTable multiples =
        new PointMultiplesTable(Edwards25519.decode(words(point.encoded())), width, spacing);
    for (BigInteger scalar :
        List.of(
            new BigInteger(253, random),
            BigInteger.ZERO,
            BigInteger.ONE,
            L,
            L.subtract(BigInteger.ONE))) {
      EdwardsSum sum = new EdwardsSum().setNeutral();
      multiples.addTo(sum, words(scalar));
      assertArrayEquals(words(point.times(scalar).encoded()), sum.encoded());
    }
  }

  private static long[] words(byte[] encoded) {
    return Scalars.read(encoded, 0);
  }

  @Example
  void theBasePointIsTheBasePoint() {
    assertArrayEquals(words(EdwardsPoint.BASE.encoded()), Edwards25519.base().encoded());
  }
}
