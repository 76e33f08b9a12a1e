package io.hotshot4j.crypto;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigInteger;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Numbers modulo the order of the base point, L = 2^252 + c. For public data only. They are four
 * words, the lowest first, encoded with the lowest byte first.
 */
final class Scalars {
  private static final VarHandle WORD =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final long[] ORDER = {
    0x5812631a5cf5d3edL, 0x14def9dea2f79cd6L, 0, 0x1000000000000000L
  };

  private static final BigInteger L =
      BigInteger.TWO.pow(252).add(new BigInteger("14def9dea2f79cd65812631a5cf5d3ed", 16));

  /** The bits per limb, chosen so that nine limbs hold exactly 252 bits. */
  private static final int LIMB_BITS = 28;

  private static final long MASK = (1L << LIMB_BITS) - 1;
  private static final int LOW_LIMBS = 9;

  /** The constant c = L - 2^252, in limbs. */
  private static final long[] C = {217437165, 19280293, 127719000, 262007343, 5342};

  private Scalars() {}

  /** Reads 32 little-endian bytes at an offset as four words, without reducing them. */
  static long[] read(byte[] bytes, int at) {
    long[] words = new long[4];
    for (int i = 0; i < 4; i++) {
      words[i] = (long) WORD.get(bytes, at + 8 * i);
    }
    return words;
  }

  /** Reads an unsigned little-endian number of any length. */
  static BigInteger number(byte[] bytes) {
    byte[] reversed = new byte[bytes.length];
    for (int i = 0; i < bytes.length; i++) {
      reversed[i] = bytes[bytes.length - 1 - i];
    }
    return new BigInteger(1, reversed);
  }

  /** Whether the number is below L. */
  static boolean isReduced(long[] scalar) {
    for (int i = 3; i >= 0; i--) {
      int order = Long.compareUnsigned(scalar[i], ORDER[i]);
      if (order != 0) {
        return order < 0;
      }
    }
    return false;
  }

  /** Returns a number modulo L. */
  static long[] reduce(BigInteger number) {
    BigInteger rest = number.mod(L);
    long[] words = new long[4];
    Arrays.setAll(words, i -> rest.shiftRight(Long.SIZE * i).longValue());
    return words;
  }

  /** Reduces 64 bytes modulo L. The result is below 2^253, though perhaps not below L. */
  static long[] reduce(byte[] bytes) {
    long[] limbs = new long[LOW_LIMBS + 10];
    for (int i = 0; i < limbs.length; i++) {
      limbs[i] = bits(bytes, i * LIMB_BITS);
    }
    // Reduces using 2^252 = -c (mod L). Folds only a few limbs between carries, so that no limb is
    // folded after the same pass has added a large product to it.
    fold(limbs, 14, 18);
    carry(limbs, 14);
    fold(limbs, 9, 14);
    carry(limbs, 9);
    fold(limbs, 9, 9);
    carry(limbs, 9);
    fold(limbs, 9, 9);
    carry(limbs, 9);
    if (limbs[LOW_LIMBS] < 0) {
      limbs[LOW_LIMBS]++;
      for (int i = 0; i < C.length; i++) {
        limbs[i] += C[i];
      }
      carry(limbs, 9);
    }
    long[] words = new long[4];
    for (int i = 0; i <= LOW_LIMBS; i++) {
      int bit = i * LIMB_BITS;
      words[bit >>> 6] |= limbs[i] << bit;
      if ((bit & 63) + LIMB_BITS > 64 && bit >>> 6 < 3) {
        words[(bit >>> 6) + 1] |= limbs[i] >>> -bit;
      }
    }
    return words;
  }

  private static long bits(byte[] bytes, int bit) {
    int at = Math.min(bit >>> 3, bytes.length - 8);
    return (long) WORD.get(bytes, at) >>> (bit - 8 * at) & MASK;
  }

  /**
   * Clears the limbs {@code from} to {@code to}, highest first, and subtracts c times each one 252
   * bits lower. The value stays the same modulo L.
   */
  private static void fold(long[] limbs, int from, int to) {
    for (int i = to; i >= from; i--) {
      long limb = limbs[i];
      limbs[i] = 0;
      for (int j = 0; j < C.length; j++) {
        limbs[i - LOW_LIMBS + j] -= limb * C[j];
      }
    }
  }

  /**
   * Propagates carries so that each limb below {@code top} has 28 bits. Limb {@code top} takes the
   * excess and the sign.
   */
  private static void carry(long[] limbs, int top) {
    for (int i = 0; i < top; i++) {
      limbs[i + 1] += limbs[i] >> LIMB_BITS;
      limbs[i] &= MASK;
    }
  }
}
