package io.hotshot4j.crypto;

/**
 * A mutable point of edwards25519 that accumulates a sum. It uses extended coordinates, (X/Z, Y/Z)
 * with T = XY/Z, and the complete addition formulas (Hisil, Wong, Carter and Dawson 2008). For
 * public data only.
 */
final class EdwardsSum {
  /**
   * The number of limbs in a term, the form of a point (x, y) that {@link #add} takes: y + x, y - x
   * and 2dxy.
   */
  static final int TERM_LIMBS = 3 * FieldElement.LIMBS;

  final FieldElement x = new FieldElement();

  final FieldElement y = new FieldElement();

  /** Z, never zero. */
  final FieldElement z = new FieldElement();

  /**
   * A sink for the values of prefetching loads, which the compiler would otherwise remove. Its
   * value is meaningless.
   */
  long prefetched;

  private final FieldElement t = new FieldElement();

  private final FieldElement a = new FieldElement();
  private final FieldElement b = new FieldElement();
  private final FieldElement c = new FieldElement();
  private final FieldElement d = new FieldElement();
  private final FieldElement e = new FieldElement();

  /** Sets this point to the neutral element. */
  EdwardsSum setNeutral() {
    x.setSmall(0);
    y.setSmall(1);
    z.setSmall(1);
    t.setSmall(0);
    return this;
  }

  /** Sets this point to the given affine coordinates. */
  EdwardsSum set(FieldElement pointX, FieldElement pointY) {
    x.set(pointX);
    y.set(pointY);
    z.setSmall(1);
    t.setProduct(pointX, pointY);
    return this;
  }

  EdwardsSum set(EdwardsSum other) {
    x.set(other.x);
    y.set(other.y);
    z.set(other.z);
    t.set(other.t);
    return this;
  }

  /** Negates this point in place. */
  EdwardsSum negate() {
    x.set(Edwards25519.minus(x));
    t.set(Edwards25519.minus(t));
    return this;
  }

  /** Returns the canonical encoding as four words: y, with the lowest bit of x in bit 255. */
  long[] encoded() {
    return encoded(new FieldElement().setInverse(z));
  }

  /** Returns the canonical encoding, given the already computed inverse of Z. */
  long[] encoded(FieldElement inverse) {
    long[] words = new long[4];
    long[] encoded = new long[4];
    new FieldElement().setProduct(x, inverse).write(words);
    new FieldElement().setProduct(y, inverse).write(encoded);
    encoded[3] |= words[0] << 63;
    return encoded;
  }

  /**
   * Returns the inverse of each point's Z, which is never zero, with a single inversion
   * (Montgomery's trick).
   */
  static FieldElement[] inverses(EdwardsSum[] points) {
    FieldElement[] results = new FieldElement[points.length];
    FieldElement product = new FieldElement().setSmall(1);
    for (int i = 0; i < points.length; i++) {
      results[i] = new FieldElement().set(product);
      product.setProduct(product, points[i].z);
    }
    product.setInverse(product);
    for (int i = points.length - 1; i >= 0; i--) {
      results[i].setProduct(results[i], product);
      product.setProduct(product, points[i].z);
    }
    return results;
  }

  /**
   * Adds or subtracts the point stored in {@code terms} at offset {@code at}. Subtraction swaps the
   * term's first two parts and negates the third. It uses no branch, because the processor could
   * not predict the sign.
   *
   * @param sign 0 to add, -1 to subtract
   */
  void add(long[] terms, int at, int sign) {
    int swap = sign & FieldElement.LIMBS;
    a.setDifference(y, x);
    b.setSum(y, x);
    c.set(terms, at + 2 * FieldElement.LIMBS).negateIf(sign);
    d.set(terms, at + FieldElement.LIMBS - swap);
    e.set(terms, at + swap);
    c.setProduct(c, t);
    a.setProduct(a, d);
    b.setProduct(b, e);
    d.setSum(z, z);
    e.setDifference(d, c);
    d.setSum(d, c);
    c.setDifference(b, a);
    b.setSum(b, a);
    x.setProduct(c, e);
    y.setProduct(d, b);
    t.setProduct(c, b);
    z.setProduct(e, d);
  }

  /** Doubles this point in place. */
  void twice() {
    a.setSquare(x);
    b.setSquare(y);
    c.setSquare(z);
    e.setSum(x, y).setSquare(e);
    d.setSum(a, b);
    e.setDifference(d, e);
    a.setDifference(a, b);
    c.setSum(c, c);
    c.setSum(c, a);
    x.setProduct(e, c);
    y.setProduct(a, d);
    t.setProduct(e, d);
    z.setProduct(c, a);
  }
}
