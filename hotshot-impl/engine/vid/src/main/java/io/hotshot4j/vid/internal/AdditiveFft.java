package io.hotshot4j.vid.internal;

/**
 * The additive FFT of Lin, Chung and Han between the coefficients of a polynomial in their basis
 * and its values at the points 0, 1, 2, ... of a {@link GaloisField}, in place, truncated at both
 * ends. With a Cantor basis the factor of layer i in the block at point p is the point {@code p >>
 * i}, and all normalising constants are 1.
 *
 * <p>One step of a block of 2^(k+1) points with factor t: the lower half gets the coefficients
 * {@code low + t * high}, the upper half {@code low + t * high + high}.
 */
final class AdditiveFft {
  private final GaloisField field;
  private final BitPlaneConstantMultiplier[] factors;

  /**
   * Creates a transform for the first {@code points} points of the field, which must be a power of
   * two.
   */
  AdditiveFft(GaloisField field, int points) {
    this.field = field;
    this.factors = new BitPlaneConstantMultiplier[points];
    for (int i = 0; i < points; i++) {
      factors[i] = BitPlaneConstantMultiplier.by(field, field.point(i));
    }
  }

  GaloisField field() {
    return field;
  }

  /**
   * Transforms coefficients to values in the block of 2^k points at {@code base}. Only the values
   * from {@code from} up to but excluding {@code to} are computed.
   */
  void forward(BitPlanes rows, int base, int k, int from, int to) {
    if (k == 0 || from >= base + (1 << k) || to <= base) {
      return;
    }
    int half = 1 << k - 1;
    boolean lower = from < base + half;
    boolean upper = to > base + half;
    int t = base >> k - 1;
    for (int x = base; x < base + half; x++) {
      if (lower) {
        rows.addProduct(x, factors[t], x + half);
        if (upper) {
          rows.add(x + half, x);
        }
      } else {
        // Only the upper half is needed: compute its row directly with the factor t + 1 in the
        // lower half's row, then copy it.
        rows.addProduct(x, factors[t ^ 1], x + half);
        rows.copy(x + half, x);
      }
    }
    forward(rows, base, k - 1, from, to);
    forward(rows, base + half, k - 1, from, to);
  }

  /**
   * Transforms a polynomial's values to its coefficients, in place, in the block of 2^k points at
   * {@code base}.
   */
  void inverse(BitPlanes rows, int base, int k) {
    if (k == 0) {
      return;
    }
    int half = 1 << k - 1;
    inverse(rows, base, k - 1);
    inverse(rows, base + half, k - 1);
    for (int x = base; x < base + half; x++) {
      undo(rows, base >> k - 1, x, half);
    }
  }

  /**
   * Like {@link #inverse}, when only the first {@code values} rows of the block hold values, and
   * the coefficients from that index on are zero.
   */
  void inverse(BitPlanes rows, int base, int k, int values) {
    inverse(rows, base, k, values, true);
  }

  // Transforms the block's first "values" rows from polynomial values to coefficients. The later
  // rows are coefficients already, and stay unchanged; zeroTail says that they are zero.
  private void inverse(BitPlanes rows, int base, int k, int values, boolean zeroTail) {
    if (values == 0) {
      return;
    }
    if (values == 1 << k) {
      inverse(rows, base, k);
    } else if (values >= 1 << k - 1) {
      inverseFromUpper(rows, base, k, values - (1 << k - 1), zeroTail);
    } else {
      inverseFromLower(rows, base, k, values, zeroTail);
    }
  }

  private void inverseFromUpper(BitPlanes rows, int base, int k, int values, boolean zeroTail) {
    int half = 1 << k - 1;
    inverse(rows, base, k - 1);
    for (int x = base + values; x < base + half; x++) {
      rows.add(x + half, x);
    }
    inverse(rows, base + half, k - 1, values, false);
    int undone = zeroTail ? values : half;
    for (int x = base; x < base + undone; x++) {
      undo(rows, base >> k - 1, x, half);
    }
    if (zeroTail) {
      rows.clear(base + half + values, base + 2 * half);
    }
  }

  private void inverseFromLower(BitPlanes rows, int base, int k, int values, boolean zeroTail) {
    int half = 1 << k - 1;
    BitPlaneConstantMultiplier factor = factors[base >> k - 1];
    for (int x = base + values; !zeroTail && x < base + half; x++) {
      rows.addProduct(x, factor, x + half);
    }
    inverse(rows, base, k - 1, values, zeroTail);
    for (int x = base; !zeroTail && x < base + half; x++) {
      rows.addProduct(x, factor, x + half);
    }
  }

  private void undo(BitPlanes rows, int t, int x, int half) {
    rows.add(x + half, x);
    rows.addProduct(x, factors[t], x + half);
  }

  /**
   * Replaces the 2^k coefficients of a polynomial with those of its formal derivative. In this
   * basis, that takes only additions.
   */
  static void derive(BitPlanes rows, int k) {
    for (int i = 0; i < 1 << k; i++) {
      // Row i becomes the sum of the rows whose index is i with one more bit set. This works in
      // place, because those rows are above i and still unchanged.
      rows.clear(i, i + 1);
      for (int bit = 1; bit < 1 << k; bit *= 2) {
        if ((i & bit) == 0) {
          rows.add(i, i | bit);
        }
      }
    }
  }
}
