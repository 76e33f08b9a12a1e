package io.hotshot4j.vid.internal;

import io.hotshot4j.api.types.Bytes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The work space of one encoding or decoding call: rows of field elements stored as bit planes,
 * where plane b of a row holds bit b of all its elements. Rows that are zero are flagged, so that
 * operations can skip them.
 *
 * <p>A plane is an array of its own: only then does the JIT compiler turn the loops into vectors.
 */
final class BitPlanes {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final int bits;
  private final int longs;
  private final long[][] planes;
  private final boolean[] zero;

  /**
   * Creates {@code rows} zero rows of {@code bits} planes each. A plane has {@code longs} longs,
   * each of which holds one bit of 64 elements.
   */
  BitPlanes(int rows, int bits, int longs) {
    this.bits = bits;
    this.longs = longs;
    this.planes = new long[rows * bits][longs];
    this.zero = new boolean[rows];
    Arrays.fill(zero, true);
  }

  /** Returns the length of a plane in longs. */
  int longs() {
    return longs;
  }

  /**
   * Flags the rows from {@code from} up to but excluding {@code to} as zero. Their planes keep
   * stale content until they are written.
   */
  void clear(int from, int to) {
    Arrays.fill(zero, from, to, true);
  }

  /**
   * Loads {@code count} bytes at offset {@code from} of each plane of a share into a row. The
   * share's planes are consecutive, each of {@code planeLength} bytes.
   */
  void load(int row, Bytes share, int planeLength, int from, int count) {
    ByteBuffer source = share.asReadOnlyBuffer().order(ByteOrder.LITTLE_ENDIAN);
    zero[row] = false;
    for (int b = 0; b < bits; b++) {
      load(planes[row * bits + b], source, b * planeLength + from, count);
    }
  }

  private static void load(long[] plane, ByteBuffer source, int at, int count) {
    int whole = count >> 3;
    for (int i = 0; i < whole; i++) {
      plane[i] = source.getLong(at + 8 * i);
    }
    if ((count & 7) != 0) {
      long last = 0;
      for (int i = count - 1; i >= 8 * whole; i--) {
        last = last << 8 | source.get(at + i) & 0xff;
      }
      plane[whole] = last;
    }
  }

  /**
   * Stores a row as {@code count} bytes at offset {@code from} of each plane of the share that
   * starts at {@code offset} in {@code target}.
   */
  void store(int row, byte[] target, int offset, int planeLength, int from, int count) {
    for (int b = 0; b < bits; b++) {
      int at = offset + b * planeLength + from;
      if (zero[row]) {
        Arrays.fill(target, at, at + count, (byte) 0);
      } else {
        store(planes[row * bits + b], target, at, count);
      }
    }
  }

  private static void store(long[] plane, byte[] target, int at, int count) {
    int whole = count >> 3;
    for (int i = 0; i < whole; i++) {
      LONGS.set(target, at + 8 * i, plane[i]);
    }
    for (int i = 8 * whole; i < count; i++) {
      target[at + i] = (byte) (plane[whole] >>> 8 * (i & 7));
    }
  }

  /** {@code target += source}. */
  void add(int target, int source) {
    if (zero[source]) {
      return;
    }
    if (zero[target]) {
      copy(target, source);
      return;
    }
    for (int b = 0; b < bits; b++) {
      Xor.one(planes[target * bits + b], planes[source * bits + b], longs);
    }
  }

  /** {@code target = source}. */
  void copy(int target, int source) {
    zero[target] = zero[source];
    if (!zero[source]) {
      for (int b = 0; b < bits; b++) {
        System.arraycopy(planes[source * bits + b], 0, planes[target * bits + b], 0, longs);
      }
    }
  }

  /** {@code target += factor * source}, two different rows. */
  void addProduct(int target, BitPlaneConstantMultiplier factor, int source) {
    if (zero[source]) {
      return;
    }
    if (zero[target]) {
      for (int b = 0; b < bits; b++) {
        Arrays.fill(planes[target * bits + b], 0);
      }
      zero[target] = false;
    }
    for (int b = 0; b < bits; b++) {
      Xor.all(planes[target * bits + b], planes, source * bits, factor.sources(b), longs);
    }
  }
}
