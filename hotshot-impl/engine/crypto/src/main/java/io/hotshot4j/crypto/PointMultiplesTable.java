package io.hotshot4j.crypto;

/**
 * A precomputed table of multiples of one point, for fast fixed-base scalar multiplication. A
 * scalar is written in signed digits of w bits, from -2^(w-1) to 2^(w-1). For every n-th digit
 * position, the table holds the point's multiples by 1 to 2^(w-1) at that position. Each offset
 * between those positions costs w doublings, which all digits share.
 */
final class PointMultiplesTable {
  /** The maximum number of bits in a scalar. */
  static final int SCALAR_BITS = 253;

  private final int width;
  private final int spacing;
  private final int digits;
  private final int perColumn;

  /**
   * The table's points in the form that {@link EdwardsSum#add} takes, ordered by digit position,
   * then by multiple.
   */
  private final long[] terms;

  /**
   * Makes the table.
   *
   * @param width the bits per digit of a scalar, at most 8
   * @param spacing the distance between the digit positions that are stored; a larger one makes the
   *     table smaller and its use slower
   */
  PointMultiplesTable(EdwardsSum point, int width, int spacing) {
    this.width = width;
    this.spacing = spacing;
    this.digits = SCALAR_BITS / width + 1;
    this.perColumn = 1 << (width - 1);
    this.terms = multiples(point);
  }

  private long[] multiples(EdwardsSum point) {
    EdwardsSum[] columns = new EdwardsSum[(digits + spacing - 1) / spacing];
    EdwardsSum base = new EdwardsSum().set(point);
    for (int column = 0; column < columns.length; column++) {
      columns[column] = new EdwardsSum().set(base);
      for (int i = 0; i < width * spacing; i++) {
        base.twice();
      }
    }
    return terms(columns, columns, perColumn);
  }

  /**
   * Returns P, P + S, P + 2S and so on, for each point P of {@code columns} and its step S, in the
   * precomputed form that {@code EdwardsSum.add} takes.
   */
  static long[] terms(EdwardsSum[] columns, EdwardsSum[] steps, int perColumn) {
    long[] single = terms(steps);
    EdwardsSum[] all = new EdwardsSum[columns.length * perColumn];
    for (int i = 0; i < all.length; i++) {
      int column = i / perColumn;
      if (i % perColumn == 0) {
        all[i] = columns[column];
      } else {
        all[i] = new EdwardsSum().set(all[i - 1]);
        all[i].add(single, column * EdwardsSum.TERM_LIMBS, 0);
      }
    }
    return terms(all);
  }

  private static long[] terms(EdwardsSum[] points) {
    FieldElement[] inverses = EdwardsSum.inverses(points);
    long[] terms = new long[points.length * EdwardsSum.TERM_LIMBS];
    for (int i = 0; i < points.length; i++) {
      putTerm(points[i], inverses[i], terms, i * EdwardsSum.TERM_LIMBS);
    }
    return terms;
  }

  private static void putTerm(EdwardsSum point, FieldElement inverse, long[] terms, int at) {
    FieldElement x = new FieldElement().setProduct(point.x, inverse);
    FieldElement y = new FieldElement().setProduct(point.y, inverse);
    FieldElement part = new FieldElement();
    part.setSum(y, x).copyTo(terms, at);
    part.setDifference(y, x).copyTo(terms, at + FieldElement.LIMBS);
    part.setProduct(x, y).setProduct(part, Edwards25519.TWO_D);
    part.copyTo(terms, at + 2 * FieldElement.LIMBS);
  }

  /**
   * Adds {@code scalar} times the table's point to a sum. Unless the table stores every digit
   * position (a spacing of 1), the sum must be the neutral element.
   *
   * @param scalar four words, least significant first
   */
  void addTo(EdwardsSum sum, long[] scalar) {
    byte[] written = digits(scalar, width);
    sum.prefetched = prefetch(written);
    for (int place = spacing - 1; place >= 0; place--) {
      for (int at = place, column = 0; at < digits; at += spacing, column++) {
        int digit = written[at];
        if (digit != 0) {
          sum.add(terms, term(column, Math.abs(digit)), digit >> 31);
        }
      }
      for (int i = 0; place > 0 && i < width; i++) {
        sum.twice();
      }
    }
  }

  /** Reads the table entries for these digits in advance, so that their cache misses overlap. */
  private long prefetch(byte[] written) {
    long any = 0;
    for (int place = 0; place < spacing; place++) {
      for (int at = place, column = 0; at < digits; at += spacing, column++) {
        int term = term(column, Math.max(1, Math.abs(written[at])));
        any ^= terms[term] ^ terms[term + 7] ^ terms[term + 14];
      }
    }
    return any;
  }

  private int term(int column, int multiple) {
    return (column * perColumn + multiple - 1) * EdwardsSum.TERM_LIMBS;
  }

  /** Returns the scalar as signed digits of {@code width} bits, least significant first. */
  private static byte[] digits(long[] scalar, int width) {
    int perColumn = 1 << (width - 1);
    byte[] result = new byte[SCALAR_BITS / width + 1];
    int carry = 0;
    for (int i = 0; i < result.length; i++) {
      int digit = bits(scalar, i * width, width) + carry;
      carry = digit >= perColumn ? 1 : 0;
      result[i] = (byte) (digit - (carry << width));
    }
    return result;
  }

  /**
   * Returns the non-adjacent form of this width: a digit for each bit, the lowest first. Each is 0
   * or odd, and lies between -2^(w-1) and 2^(w-1). On average, one in w + 1 is not 0.
   */
  static byte[] sparseDigits(long[] scalar, int width) {
    byte[] result = new byte[SCALAR_BITS + 1];
    for (int bit = 0, carry = 0; bit < result.length; ) {
      int digit = bits(scalar, bit, width) + carry;
      if (digit % 2 == 0) {
        bit++;
      } else {
        carry = digit >> (width - 1);
        result[bit] = (byte) (digit - (carry << width));
        bit += width;
      }
    }
    return result;
  }

  private static int bits(long[] scalar, int from, int count) {
    int word = from >>> 6;
    long bits = scalar[word] >>> from;
    if ((from & 63) + count > 64 && word < 3) {
      bits |= scalar[word + 1] << -from;
    }
    return (int) bits & ((1 << count) - 1);
  }
}
