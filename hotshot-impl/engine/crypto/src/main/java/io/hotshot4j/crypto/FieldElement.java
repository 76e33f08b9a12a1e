package io.hotshot4j.crypto;

import java.util.Arrays;

/**
 * A number modulo p = 2^255 - 19 in five limbs of 51 bits, for public data only: nothing here takes
 * care to run for the same time whatever the numbers are. Changed in place; one thread at a time.
 *
 * <p>Limbs have a sign. Products leave them between -2^17 and 2^51 + 2^17, and take factors whose
 * limbs are up to three times that, of either sign. So the sums and differences in {@link
 * EdwardsSum} need no carry.
 *
 * <p>A limb of a product is a sum of up to 112 bits, which Java has no type for. It is computed
 * twice: in a {@code long}, which is exact but for multiples of 2^64, and in a {@code double},
 * which is off by less than 2^62. Together they give it exactly; {@link #reduce} has the bounds.
 */
final class FieldElement {
  static final int LIMBS = 5;

  private static final int BITS = 51;
  private static final long MASK = (1L << BITS) - 1;

  /**
   * The lowest limb of 2p; {@code TWO_P} is each of the other limbs. They exceed the limbs of any
   * product, so adding 2p leaves no limb negative.
   */
  private static final long TWO_P_0 = 2 * (MASK - 18);

  private static final long TWO_P = 2 * MASK;

  /**
   * A rounding constant: adding it to a number between -2^112 and 2^112 leaves that number in the
   * mantissa, in units of 2^61.
   */
  private static final double ALIGN = 0x1.8p113;

  private static final long ALIGN_BITS = Double.doubleToRawLongBits(ALIGN);

  long l0;
  long l1;
  long l2;
  long l3;
  long l4;

  FieldElement set(FieldElement a) {
    return set(a.l0, a.l1, a.l2, a.l3, a.l4);
  }

  FieldElement set(long a0, long a1, long a2, long a3, long a4) {
    l0 = a0;
    l1 = a1;
    l2 = a2;
    l3 = a3;
    l4 = a4;
    return this;
  }

  /** Sets this element to the five limbs at offset {@code at} of an array. */
  FieldElement set(long[] limbs, int at) {
    return set(limbs[at], limbs[at + 1], limbs[at + 2], limbs[at + 3], limbs[at + 4]);
  }

  FieldElement setSmall(long number) {
    return set(number, 0, 0, 0, 0);
  }

  void copyTo(long[] limbs, int at) {
    limbs[at] = l0;
    limbs[at + 1] = l1;
    limbs[at + 2] = l2;
    limbs[at + 3] = l3;
    limbs[at + 4] = l4;
  }

  /** Sets this element to a + b, without propagating carries. */
  FieldElement setSum(FieldElement a, FieldElement b) {
    return set(a.l0 + b.l0, a.l1 + b.l1, a.l2 + b.l2, a.l3 + b.l3, a.l4 + b.l4);
  }

  /** Sets this element to a - b, without propagating carries. */
  FieldElement setDifference(FieldElement a, FieldElement b) {
    return set(a.l0 - b.l0, a.l1 - b.l1, a.l2 - b.l2, a.l3 - b.l3, a.l4 - b.l4);
  }

  /** Negates this element if {@code sign} is -1, and leaves it unchanged if {@code sign} is 0. */
  FieldElement negateIf(long sign) {
    return set(
        (l0 ^ sign) - sign,
        (l1 ^ sign) - sign,
        (l2 ^ sign) - sign,
        (l3 ^ sign) - sign,
        (l4 ^ sign) - sign);
  }

  FieldElement setProduct(FieldElement a, FieldElement b) {
    long a0 = a.l0;
    long a1 = a.l1;
    long a2 = a.l2;
    long a3 = a.l3;
    long a4 = a.l4;
    long b0 = b.l0;
    long b1 = b.l1;
    long b2 = b.l2;
    long b3 = b.l3;
    long b4 = b.l4;
    double x0 = a0;
    double x1 = a1;
    double x2 = a2;
    double x3 = a3;
    double x4 = a4;
    double y0 = b0;
    double y1 = b1;
    double y2 = b2;
    double y3 = b3;
    double y4 = b4;
    // Terms above 2^255 wrap around, multiplied by 19.
    double sum0 = x0 * y0 + 19 * (x1 * y4 + x2 * y3 + x3 * y2 + x4 * y1);
    double sum1 = x0 * y1 + x1 * y0 + 19 * (x2 * y4 + x3 * y3 + x4 * y2);
    double sum2 = x0 * y2 + x1 * y1 + x2 * y0 + 19 * (x3 * y4 + x4 * y3);
    double sum3 = x0 * y3 + x1 * y2 + x2 * y1 + x3 * y0 + 19 * (x4 * y4);
    double sum4 = x0 * y4 + x1 * y3 + x2 * y2 + x3 * y1 + x4 * y0;
    return reduce(
        a0 * b0 + 19 * (a1 * b4 + a2 * b3 + a3 * b2 + a4 * b1),
        high(sum0),
        a0 * b1 + a1 * b0 + 19 * (a2 * b4 + a3 * b3 + a4 * b2),
        high(sum1),
        a0 * b2 + a1 * b1 + a2 * b0 + 19 * (a3 * b4 + a4 * b3),
        high(sum2),
        a0 * b3 + a1 * b2 + a2 * b1 + a3 * b0 + 19 * (a4 * b4),
        high(sum3),
        a0 * b4 + a1 * b3 + a2 * b2 + a3 * b1 + a4 * b0,
        high(sum4));
  }

  FieldElement setSquare(FieldElement a) {
    long a0 = a.l0;
    long a1 = a.l1;
    long a2 = a.l2;
    long a3 = a.l3;
    long a4 = a.l4;
    double x0 = a0;
    double x1 = a1;
    double x2 = a2;
    double x3 = a3;
    double x4 = a4;
    return reduce(
        a0 * a0 + 38 * (a1 * a4 + a2 * a3),
        high(x0 * x0 + 38 * (x1 * x4 + x2 * x3)),
        2 * (a0 * a1) + 19 * (2 * (a2 * a4) + a3 * a3),
        high(2 * (x0 * x1) + 19 * (2 * (x2 * x4) + x3 * x3)),
        2 * (a0 * a2) + a1 * a1 + 38 * (a3 * a4),
        high(2 * (x0 * x2) + x1 * x1 + 38 * (x3 * x4)),
        2 * (a0 * a3 + a1 * a2) + 19 * (a4 * a4),
        high(2 * (x0 * x3 + x1 * x2) + 19 * (x4 * x4)),
        2 * (a0 * a4 + a1 * a3) + a2 * a2,
        high(2 * (x0 * x4 + x1 * x3) + x2 * x2));
  }

  /** Returns approximately {@code sum / 2^51}, rounded to a multiple of 2^10. */
  private static long high(double sum) {
    return (Double.doubleToRawLongBits(sum + ALIGN) - ALIGN_BITS) << (61 - BITS);
  }

  /**
   * Sets this element from the five limb sums of a product, and propagates the carries. Each sum is
   * {@code high * 2^51 + rest}, and {@code low} gives the rest modulo 2^64, so exactly if it fits a
   * {@code long}. It does: the terms of a sum are together below 77 * 10 * 2^102, and each is
   * rounded at most eight times by a part in 2^53: that makes 2^61.7. {@link #high} rounds by 2^60
   * more. This method adds less than 2^61 to the rest.
   */
  private FieldElement reduce(
      long low0,
      long high0,
      long low1,
      long high1,
      long low2,
      long high2,
      long low3,
      long high3,
      long low4,
      long high4) {
    long r0 = low0 - (high0 << BITS) + 19 * high4;
    long r1 = low1 - (high1 << BITS) + high0;
    long r2 = low2 - (high2 << BITS) + high1;
    long r3 = low3 - (high3 << BITS) + high2;
    long r4 = low4 - (high4 << BITS) + high3;
    l0 = (r0 & MASK) + 19 * (r4 >> BITS);
    l1 = (r1 & MASK) + (r0 >> BITS);
    l2 = (r2 & MASK) + (r1 >> BITS);
    l3 = (r3 & MASK) + (r2 >> BITS);
    l4 = (r4 & MASK) + (r3 >> BITS);
    return this;
  }

  /**
   * Sets this element to the inverse of a, computed as a^(p - 2) (Fermat). In binary, the exponent
   * is 250 ones followed by 01011.
   */
  FieldElement setInverse(FieldElement a) {
    FieldElement max = new FieldElement().setPowerOfOnes(a);
    max.setAppended(max, a, 2);
    max.setAppended(max, a, 2);
    return setAppended(max, a, 1);
  }

  /**
   * Sets this element to a^((p - 5) / 8), the main step in computing a square root. In binary, the
   * exponent is 250 ones followed by 01.
   */
  FieldElement setRootPower(FieldElement a) {
    return setAppended(new FieldElement().setPowerOfOnes(a), a, 2);
  }

  /** Sets this element to a^(2^250 - 1), whose exponent is 250 ones in binary. */
  private FieldElement setPowerOfOnes(FieldElement a) {
    FieldElement two = new FieldElement().setAppended(a, a, 1);
    FieldElement five = new FieldElement().setAppended(two, two, 2);
    five.setAppended(five, a, 1);
    FieldElement ten = new FieldElement().setAppended(five, five, 5);
    FieldElement fifty = new FieldElement().setAppended(ten, ten, 10);
    fifty.setAppended(fifty, fifty, 20);
    fifty.setAppended(fifty, ten, 10);
    setAppended(fifty, fifty, 50);
    setAppended(this, this, 100);
    return setAppended(this, fifty, 50);
  }

  /**
   * Sets this element to a^(2^places) * b. If a and b are powers of one base, this appends the
   * binary exponent of b to that of a.
   */
  private FieldElement setAppended(FieldElement a, FieldElement b, int places) {
    FieldElement power = new FieldElement().setSquare(a);
    for (int i = 1; i < places; i++) {
      power.setSquare(power);
    }
    return setProduct(power, b);
  }

  /**
   * Returns whether both elements are equal modulo p. The limbs of both must be reduced as after a
   * multiplication.
   */
  boolean isSame(FieldElement other) {
    long[] words = new long[4];
    long[] others = new long[4];
    write(words);
    other.write(others);
    return Arrays.equals(words, others);
  }

  /**
   * Writes the canonical value, below p, as 255 bits in four words, least significant first. The
   * limbs must be reduced as after a multiplication.
   */
  void write(long[] words) {
    long t0 = l0 + TWO_P_0;
    long t1 = l1 + TWO_P + (t0 >>> BITS);
    long t2 = l2 + TWO_P + (t1 >>> BITS);
    long t3 = l3 + TWO_P + (t2 >>> BITS);
    long t4 = l4 + TWO_P + (t3 >>> BITS);
    t0 = (t0 & MASK) + 19 * (t4 >>> BITS);
    t1 = (t1 & MASK) + (t0 >>> BITS);
    t2 = (t2 & MASK) + (t1 >>> BITS);
    t3 = (t3 & MASK) + (t2 >>> BITS);
    t4 = (t4 & MASK) + (t3 >>> BITS);
    t0 &= MASK;
    t1 &= MASK;
    t2 &= MASK;
    t3 &= MASK;
    // Below 2^255 + 2^51 now. Adding 19 passes 2^255 just if the number is p or more.
    long over = (t0 + 19) >>> BITS;
    over = (t1 + over) >>> BITS;
    over = (t2 + over) >>> BITS;
    over = (t3 + over) >>> BITS;
    over = (t4 + over) >>> BITS;
    t0 += 19 * over;
    t1 += t0 >>> BITS;
    t2 += t1 >>> BITS;
    t3 += t2 >>> BITS;
    t4 += t3 >>> BITS;
    t0 &= MASK;
    t1 &= MASK;
    t2 &= MASK;
    t3 &= MASK;
    t4 &= MASK;
    words[0] = t0 | t1 << 51;
    words[1] = t1 >>> 13 | t2 << 38;
    words[2] = t2 >>> 26 | t3 << 25;
    words[3] = t3 >>> 39 | t4 << 12;
  }

  /** Sets this element from 255 bits in four words, least significant first. Bit 255 is ignored. */
  FieldElement read(long[] words) {
    return set(
        words[0] & MASK,
        (words[0] >>> 51 | words[1] << 13) & MASK,
        (words[1] >>> 38 | words[2] << 26) & MASK,
        (words[2] >>> 25 | words[3] << 39) & MASK,
        words[3] >>> 12 & MASK);
  }
}
