package io.hotshot4j.vid.internal;

/**
 * Evaluates the erasure locator polynomial, which is zero at every point of a block except the
 * known ones. The results are logarithms: of its value at a known point, and of its derivative at
 * any other. The logarithm of a product of {@code x - e} is a sum of logarithms at {@code x XOR e}.
 * That is a convolution, which the Walsh-Hadamard transform turns into a product.
 */
final class ErasureLocator {
  private ErasureLocator() {}

  static int[] logarithms(GaloisField field, boolean[] known) {
    int size = known.length;
    int order = field.order();
    long[] missing = new long[size];
    long[] logarithms = new long[size];
    for (int i = 0; i < size; i++) {
      missing[i] = known[i] ? 0 : 1;
      logarithms[i] = i == 0 ? 0 : field.logarithm(field.point(i));
    }
    transform(missing);
    transform(logarithms);
    for (int i = 0; i < size; i++) {
      // Multiply the two transforms pointwise. A product is at most 2^14 times 2^14 * 2^16, so it
      // fits a long. Reducing modulo order * size keeps the division by size below exact.
      missing[i] = missing[i] * logarithms[i] % ((long) order * size);
    }
    transform(missing);
    int[] sums = new int[size];
    for (int i = 0; i < size; i++) {
      sums[i] = Math.floorMod(missing[i] / size, order);
    }
    return sums;
  }

  private static void transform(long[] values) {
    for (int half = 1; half < values.length; half *= 2) {
      for (int i = 0; i < values.length; i++) {
        if ((i & half) == 0) {
          long a = values[i];
          long b = values[i + half];
          values[i] = a + b;
          values[i + half] = a - b;
        }
      }
    }
  }
}
