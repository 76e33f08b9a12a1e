package io.hotshot4j.ethereum.internal.types;

import java.math.BigInteger;
import org.bouncycastle.math.ec.ECLookupTable;
import org.bouncycastle.math.ec.ECPoint;

/**
 * Precomputed multiples of an elliptic curve point, for scalar multiplication by the comb method of
 * Lim and Lee. A scalar is written in rows, and each column of its bits selects one entry. Not
 * constant-time, so only for public values.
 */
final class Comb {
  private static final int BITS = 256;

  private final int rows;
  private final int columns;

  /**
   * The precomputed multiples of the base point P. Entry i - 1 is the sum of P * 2^(row * columns)
   * over every bit position {@code row} that is set in i.
   */
  private final ECLookupTable table;

  Comb(ECPoint point, int rows) {
    this.rows = rows;
    this.columns = (BITS + rows - 1) / rows;
    ECPoint[] sums = new ECPoint[1 << rows];
    sums[1] = point;
    for (int i = 2; i < sums.length; i++) {
      int top = Integer.highestOneBit(i);
      sums[i] = i == top ? sums[top / 2].timesPow2(columns) : sums[top].add(sums[i - top]);
    }
    // No entry is the point at infinity: each multiplier is below the curve's prime order.
    point.getCurve().normalizeAll(sums, 1, sums.length - 1, null);
    table = point.getCurve().createCacheSafeLookupTable(sums, 1, sums.length - 1);
  }

  /** Returns the curve point a * p + b * q, for scalars from 0 to the order of secp256k1. */
  static ECPoint sum(Comb p, BigInteger a, Comb q, BigInteger b) {
    ECPoint sum = Secp256k1.CURVE.getCurve().getInfinity();
    for (int column = Math.max(p.columns, q.columns) - 1; column >= 0; column--) {
      sum = q.add(p.add(sum.twice(), a, column), b, column);
    }
    return sum;
  }

  private ECPoint add(ECPoint sum, BigInteger scalar, int column) {
    int index = 0;
    for (int row = 0; row < rows && column < columns; row++) {
      index |= scalar.testBit(row * columns + column) ? 1 << row : 0;
    }
    return index == 0 ? sum : sum.add(table.lookupVar(index - 1));
  }
}
