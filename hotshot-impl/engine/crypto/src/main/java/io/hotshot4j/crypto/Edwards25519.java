package io.hotshot4j.crypto;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The curve -x^2 + y^2 = 1 + d x^2 y^2: its constants, its base point, and the decoding and
 * validation of points.
 */
final class Edwards25519 {
  /** d = -121665/121666. */
  private static final FieldElement D =
      number(0x52036cee2b6ffe73L, 0x8cc740797779e898L, 0x00700a4d4141d8abL, 0x75eb4dca135978a3L);

  private static final FieldElement ROOT_OF_MINUS_ONE =
      number(0x2b8324804fc1df0bL, 0x2b4d00993dfbd7a7L, 0x2f431806ad2fe478L, 0xc4ee1b274a0ea0b0L);

  private static final FieldElement ONE = new FieldElement().setSmall(1);

  /** 2d. */
  static final FieldElement TWO_D =
      new FieldElement().setProduct(new FieldElement().setSum(D, D), ONE);

  /** The A of the Montgomery form v^2 = u^3 + A u^2 + u. */
  private static final int MONTGOMERY_A = 486_662;

  /** A square root of -(A + 2), which converts to the Montgomery form: v = SCALE u / x. */
  private static final FieldElement SCALE =
      number(0x0f26edf460a006bbL, 0xd27b08dc03fc4f7eL, 0xc5a1d3d14b7d1a82L, 0xcc6e04aaff457e06L);

  /** The slope of the tangent in {@link #hasPrimeOrder}: sqrt(A + 2) - 2. */
  private static final FieldElement SLOPE =
      number(0x6be4f497f9a9c2afL, 0xc21fa77ad7f4a6efL, 0x635a11c7284a9363L, 0xe9a248ef9c884413L);

  private static final long[] BASE = {
    0x6666666666666658L, 0x6666666666666666L, 0x6666666666666666L, 0x6666666666666666L
  };

  private Edwards25519() {}

  /** Returns the field element made of four 64-bit words, most significant first. */
  private static FieldElement number(long w3, long w2, long w1, long w0) {
    return new FieldElement().read(new long[] {w0, w1, w2, w3});
  }

  /** The base point. */
  static EdwardsSum base() {
    return decode(BASE);
  }

  /**
   * Decodes a point without checking that it is on the curve.
   *
   * @param encoded the encoding, least significant word first
   */
  static EdwardsSum decode(long[] encoded) {
    FieldElement y = new FieldElement().read(encoded);
    FieldElement x = x(y);
    long[] words = new long[4];
    x.write(words);
    boolean isOdd = (words[0] & 1) != 0;
    return new EdwardsSum().set(isOdd == encoded[3] < 0 ? x : minus(x), y);
  }

  /** Returns the point with this encoding, or null unless it is the canonical one of a point. */
  static @Nullable EdwardsSum decodeIfValid(long[] encoded) {
    EdwardsSum point = decode(encoded);
    FieldElement xx = new FieldElement().setSquare(point.x);
    FieldElement yy = new FieldElement().setSquare(point.y);
    FieldElement left = new FieldElement().setDifference(yy, xx);
    FieldElement right = new FieldElement().setProduct(xx, yy);
    right.setProduct(right, D).setSum(right, ONE);
    boolean isOnCurve = left.setProduct(left, ONE).isSame(right.setProduct(right, ONE));
    return isOnCurve && Arrays.equals(point.encoded(ONE), encoded) ? point : null;
  }

  /**
   * Returns whether a decoded point has order L, using two field exponentiations in place of a
   * multiplication by L.
   *
   * <p>The group is Z8 x ZL. Its doubles are the points whose u = (1 + y) / (1 - y) is a square
   * w^2. They are the images of the 2-isogenous curve Y^2 = X (X - A - 2) (X - A + 2), whose group
   * is Z2 x Z4 x ZL, and up to its sign a preimage is X = A + 2u + 2v / w, Y = 2wX. The Tate
   * pairing with a point of order 4 there is ((Y - SLOPE e)^2 / e)^((p - 1) / 4), where e = X - A -
   * 2. It is a homomorphism to the fourth roots of 1, so it depends only on the part of small
   * order, and SLOPE selects the point for which it is 1 just on the isogeny's kernel. Its zeros
   * and poles have small order, and give 0 here.
   */
  static boolean hasPrimeOrder(EdwardsSum point) {
    FieldElement above = new FieldElement().setSum(ONE, point.y);
    FieldElement below = new FieldElement().setDifference(ONE, point.y);
    FieldElement w = root(above.setProduct(above, ONE), below);
    FieldElement u = new FieldElement().setSquare(w);
    if (!below.setProduct(below, u).isSame(above)) {
      return false;
    }
    // Avoids division by scaling X, e and the tangent line Y - SLOPE e by x. That multiplies by a
    // fourth power, which does not change the Tate pairing that tests the order.
    FieldElement twoW = new FieldElement().setSum(w, w);
    FieldElement e = new FieldElement().setDifference(u, ONE);
    e.setSum(e, e).setProduct(e, point.x).setSum(e, new FieldElement().setProduct(SCALE, twoW));
    FieldElement line = new FieldElement().setSmall(MONTGOMERY_A + 2);
    line.setProduct(line, point.x).setSum(line, e).setProduct(line, twoW);
    line.setDifference(line, new FieldElement().setProduct(SLOPE, e));
    e.setProduct(e, point.x);
    FieldElement base = line.setProduct(line, e).setSquare(line).setProduct(line, e);
    FieldElement pairing = new FieldElement().setRootPower(base);
    return pairing.setSquare(pairing).setProduct(pairing, base).isSame(ONE);
  }

  /** Returns -a, with its limbs reduced as after a field multiplication. */
  static FieldElement minus(FieldElement a) {
    FieldElement minus = new FieldElement().setDifference(new FieldElement(), a);
    return minus.setProduct(minus, ONE);
  }

  /** Returns one of the two x coordinates for y: a square root of (y^2 - 1) / (d y^2 + 1). */
  private static FieldElement x(FieldElement y) {
    FieldElement u = new FieldElement().setSquare(y);
    FieldElement v = new FieldElement().setProduct(u, D);
    u.setDifference(u, ONE).setProduct(u, ONE);
    return root(u, v.setSum(v, ONE));
  }

  /**
   * Returns a square root of u/v if one exists. The limbs of u must be reduced as after a field
   * multiplication.
   */
  private static FieldElement root(FieldElement u, FieldElement v) {
    // The square root of u/v is r = u v^3 (u v^7)^((p - 5) / 8), or else r * sqrt(-1).
    FieldElement v3 = new FieldElement().setSquare(v);
    v3.setProduct(v3, v);
    FieldElement power = new FieldElement().setSquare(v3);
    power.setProduct(power, v).setProduct(power, u);
    FieldElement x = new FieldElement().setRootPower(power);
    x.setProduct(x, u).setProduct(x, v3);
    FieldElement square = new FieldElement().setSquare(x);
    square.setProduct(square, v);
    return square.isSame(u) ? x : x.setProduct(x, ROOT_OF_MINUS_ONE);
  }
}
