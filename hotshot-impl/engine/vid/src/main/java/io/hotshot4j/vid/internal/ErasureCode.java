package io.hotshot4j.vid.internal;

import io.hotshot4j.api.types.Bytes;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A systematic Reed-Solomon code. Share i holds the values at point i of polynomials whose degree
 * is below the number of data shares, and whose values at the first points are the payload. The
 * field is GF(2^8) for up to 256 shares, and GF(2^16) for more.
 *
 * <p>A share consists of 8 or 16 consecutive bit planes of equal length: bit j of plane b is bit b
 * of element j.
 */
public final class ErasureCode {
  /** The maximum number of shares of a code. */
  public static final int MAX_SHARES = 1 << 14;

  private static final int SMALL_FIELD_SHARES = 256;
  // These limits size the planes of the work space, in longs. Long planes are preferred, because
  // short loops cost more than spilling out of a cache level. The work space is at most 16 MiB,
  // unless a plane would then have fewer than MIN_LONGS.
  private static final int WORK_SPACE_LONGS = 1 << 21;
  private static final int MAX_LONGS = 128;
  private static final int MIN_LONGS = 8;

  private final int dataShares;
  private final int shares;
  private final int bits;
  private final AdditiveFft fft;

  /**
   * Creates a code in which any {@code dataShares} of the {@code shares} recover the payload.
   *
   * @throws IllegalArgumentException unless {@code 1 <= dataShares <= shares <= MAX_SHARES}
   */
  public ErasureCode(int dataShares, int shares) {
    if (dataShares < 1 || dataShares > shares || shares > MAX_SHARES) {
      throw new IllegalArgumentException(
          dataShares
              + " data shares of "
              + shares
              + " violate 1 <= data shares <= shares <= "
              + MAX_SHARES);
    }
    this.dataShares = dataShares;
    this.shares = shares;
    this.bits = shares <= SMALL_FIELD_SHARES ? 8 : 16;
    this.fft = new AdditiveFft(GaloisField.ofBits(bits), 1 << logarithm(shares));
  }

  /** Bytes of each share of a payload. */
  public static int shareLength(int payloadLength, int dataShares, int shares) {
    int bits = shares <= SMALL_FIELD_SHARES ? 8 : 16;
    return bits * Math.toIntExact(ceilDiv(payloadLength, (long) dataShares * bits));
  }

  /** The shares of a payload of at least one byte. */
  public Codeword encode(Bytes payload) {
    int length = shareLength(payload.length(), dataShares, shares);
    Codeword codeword = new Codeword(payload, dataShares, shares, length);
    if (shares > dataShares) {
      addParity(codeword, length / bits);
    }
    return codeword;
  }

  private void addParity(Codeword codeword, int planeLength) {
    int k = logarithm(shares);
    BitPlanes rows = planes(1 << k, planeLength);
    int step = 8 * rows.longs();
    for (int from = 0; from < planeLength; from += step) {
      int count = Math.min(step, planeLength - from);
      for (int i = 0; i < dataShares; i++) {
        rows.load(i, codeword.shares(i, 1), planeLength, from, count);
      }
      rows.clear(dataShares, 1 << k);
      fft.inverse(rows, 0, k, dataShares);
      fft.forward(rows, 0, k, dataShares, shares);
      for (int i = dataShares; i < shares; i++) {
        rows.store(i, codeword.rest(), codeword.offset(i), planeLength, from, count);
      }
    }
  }

  /**
   * Recovers the data shares from the given shares, and returns them concatenated. If there are
   * more shares than necessary, those with the lowest indexes are used.
   *
   * @param known shares by index, of equal length, and at least as many as there are data shares
   * @throws IllegalArgumentException if there are too few or their lengths are invalid
   */
  public Bytes recover(SortedMap<Integer, Bytes> known) {
    TreeMap<Integer, Bytes> used = new TreeMap<>();
    known.entrySet().stream().limit(dataShares).forEach(e -> used.put(e.getKey(), e.getValue()));
    if (used.size() < dataShares || used.firstKey() < 0 || used.lastKey() >= shares) {
      throw new IllegalArgumentException(
          dataShares
              + " shares numbered 0 to "
              + (shares - 1)
              + " are needed, not "
              + used.keySet());
    }
    int length = used.firstEntry().getValue().length();
    if (length % bits != 0 || used.values().stream().anyMatch(share -> share.length() != length)) {
      throw new IllegalArgumentException(
          "all shares must have the same length, a multiple of " + bits);
    }
    byte[] data = new byte[Math.multiplyExact(dataShares, length)];
    used.headMap(dataShares).forEach((i, share) -> share.copyTo(data, i * length));
    if (used.lastKey() >= dataShares) {
      solve(used, data, length);
    }
    return Bytes.wrap(data);
  }

  /**
   * Computes the missing data shares into {@code data}. Let P be the unknown polynomial, and L the
   * polynomial whose zeros are exactly the points of the unused shares. The product PL is known
   * everywhere, and at a zero of L its derivative is PL', which gives P there.
   */
  private void solve(TreeMap<Integer, Bytes> used, byte[] data, int length) {
    int k = logarithm(used.lastKey() + 1);
    GaloisField field = fft.field();
    boolean[] known = new boolean[1 << k];
    used.keySet().forEach(i -> known[i] = true);
    int[] logarithms = ErasureLocator.logarithms(field, known);
    BitPlaneConstantMultiplier[] factors = new BitPlaneConstantMultiplier[1 << k];
    for (int i = 0; i < 1 << k; i++) {
      int logarithm = known[i] ? logarithms[i] : field.order() - logarithms[i];
      factors[i] = BitPlaneConstantMultiplier.by(field, field.exponential(logarithm));
    }
    int planeLength = length / bits;
    BitPlanes rows = planes(2 << k, planeLength);
    int step = 8 * rows.longs();
    for (int from = 0; from < planeLength; from += step) {
      int count = Math.min(step, planeLength - from);
      rows.clear(0, 2 << k);
      for (Map.Entry<Integer, Bytes> share : used.entrySet()) {
        int i = share.getKey();
        rows.load((1 << k) + i, share.getValue(), planeLength, from, count);
        rows.addProduct(i, factors[i], (1 << k) + i);
      }
      fft.inverse(rows, 0, k);
      AdditiveFft.derive(rows, k);
      fft.forward(rows, 0, k, 0, dataShares);
      rows.clear(1 << k, 2 << k);
      for (int i = 0; i < dataShares; i++) {
        if (!known[i]) {
          rows.addProduct((1 << k) + i, factors[i], i);
          rows.store((1 << k) + i, data, i * length, planeLength, from, count);
        }
      }
    }
  }

  private BitPlanes planes(int rows, int planeLength) {
    int fitting = Math.max(MIN_LONGS, WORK_SPACE_LONGS / (rows * bits));
    return new BitPlanes(
        rows, bits, (int) Math.min(ceilDiv(planeLength, 8), Math.min(MAX_LONGS, fitting)));
  }

  /** Least k with {@code 2^k >= value}. */
  private static int logarithm(int value) {
    return 32 - Integer.numberOfLeadingZeros(value - 1);
  }

  private static long ceilDiv(long dividend, long divisor) {
    return (dividend + divisor - 1) / divisor;
  }
}
