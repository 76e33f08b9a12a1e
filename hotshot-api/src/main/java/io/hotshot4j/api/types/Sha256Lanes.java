package io.hotshot4j.api.types;

import static java.lang.Integer.rotateRight;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * SHA-256 (FIPS 180-4) of many messages side by side. Not thread-safe.
 *
 * <p>Each variable of the algorithm is an array with one element, a lane, for each message. The JIT
 * compiler turns the loops over the lanes into vector instructions. It does so only for short loop
 * bodies that use one index throughout, which is why a round is three loops. One more operation in
 * a loop can make it three times slower, so run {@code PayloadBenchmark} on each JDK after a
 * change.
 */
final class Sha256Lanes {
  /**
   * The maximum number of messages hashed side by side. More lanes spread the cost of starting a
   * loop, but fit less well into the cache.
   */
  static final int LANES = 512;

  private static final int BLOCK = 64;
  private static final int PREFETCHED_BLOCKS = 18;
  private static final byte[] ZEROS = new byte[BLOCK];

  /**
   * The length of each array that has one element per message (lane). The padding makes an array,
   * with its header, a multiple of a cache line, so that all are aligned alike.
   */
  private static final int ROW = LANES + 12;

  private static final int[] INITIAL = fractionsOfPrimes(8, StrictMath::sqrt);
  private static final int[] CONSTANTS = fractionsOfPrimes(64, StrictMath::cbrt);
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private final int[][] schedule = new int[16][ROW];
  private final int[][] working = new int[8][ROW];
  private final int[][] state = new int[8][ROW];
  private final int[] loaded = new int[16 * ROW];

  /**
   * The loops of the 64 rounds, in order. They are called through an interface so that the JIT
   * compiler compiles each separately; if inlined, they may not be vectorized.
   */
  private final IntConsumer[] rounds = rounds();

  private final byte[] edge = new byte[BLOCK];

  /**
   * A sink for the bytes that {@code prefetch} reads, so that the compiler does not eliminate those
   * loads. The value is meaningless.
   */
  int prefetched;

  /** Returns the number of 64-byte SHA-256 blocks of a message with its prefix byte and padding. */
  static int blocks(Bytes message) {
    return (int) ((1L + message.length() + Long.BYTES) / BLOCK + 1);
  }

  /**
   * Hashes up to {@link #LANES} messages, each after a prefix byte.
   *
   * @param messages in descending order of {@link #blocks}, so that the last lanes finish first
   */
  void hash(byte prefix, Bytes[] messages) {
    for (int word = 0; word < state.length; word++) {
      Arrays.fill(state[word], INITIAL[word]);
    }
    int lanes = messages.length;
    for (int block = 0; lanes > 0; block++) {
      if (block % PREFETCHED_BLOCKS == 0) {
        prefetch(messages, block * BLOCK, lanes);
      }
      load(prefix, messages, block, lanes);
      compress(lanes);
      while (lanes > 0 && blocks(messages[lanes - 1]) == block + 1) {
        lanes--;
      }
    }
  }

  /** Writes the hash of the message with index {@code lane} into the target array. */
  void write(int lane, byte[] target, int offset) {
    for (int word = 0; word < state.length; word++) {
      INTS.set(target, offset + 4 * word, state[word][lane]);
    }
  }

  /**
   * Loads the next blocks of each message into the CPU cache, one message at a time. Memory is slow
   * if the reads alternate between messages after every block.
   */
  private void prefetch(Bytes[] messages, int from, int lanes) {
    int any = 0;
    for (int lane = 0; lane < lanes; lane++) {
      Bytes message = messages[lane];
      byte[] array = message.array();
      int count = Math.min(message.length() - from, PREFETCHED_BLOCKS * BLOCK);
      int start = message.offset() + from;
      for (int i = 0; i < count; i += BLOCK) {
        any ^= array[start + i];
      }
    }
    prefetched = any;
  }

  /**
   * Copies the given block of each message into the first 16 words of that lane's message schedule.
   */
  private void load(byte prefix, Bytes[] messages, int block, int lanes) {
    int from = block * BLOCK - 1;
    for (int lane = 0; lane < lanes; lane++) {
      Bytes message = messages[lane];
      boolean isInside = from >= 0 && message.length() - from >= BLOCK;
      byte[] source = isInside ? message.array() : edge(prefix, message, block);
      int at = isInside ? message.offset() + from : 0;
      for (int word = 0; word < 16; word += 2) {
        long both = (long) LONGS.get(source, at + 4 * word);
        loaded[word * ROW + lane] = (int) (both >>> 32);
        loaded[word * ROW + ROW + lane] = (int) both;
      }
    }
    for (int word = 0; word < schedule.length; word++) {
      System.arraycopy(loaded, word * ROW, schedule[word], 0, lanes);
    }
  }

  /**
   * Assembles and returns, in a reused buffer, a 64-byte block that cannot be read straight from
   * the message because it includes the prefix byte or SHA-256 padding.
   */
  private byte[] edge(byte prefix, Bytes message, int block) {
    System.arraycopy(ZEROS, 0, edge, 0, BLOCK);
    int at = 0;
    int from = block * BLOCK - 1;
    if (block == 0) {
      edge[at++] = prefix;
      from = 0;
    }
    int left = message.length() - from;
    if (left > 0) {
      System.arraycopy(
          message.array(), message.offset() + from, edge, at, Math.min(left, BLOCK - at));
    }
    if (left >= 0 && left < BLOCK - at) {
      edge[at + left] = (byte) 0x80;
    }
    if (block == blocks(message) - 1) {
      LONGS.set(edge, BLOCK - Long.BYTES, 8 * (1L + message.length()));
    }
    return edge;
  }

  /**
   * Returns the steps of SHA-256's 64 rounds, each a loop over all messages. The working variables
   * a to h are not shifted between rounds; instead, the arrays that hold them rotate their roles.
   */
  private IntConsumer[] rounds() {
    List<IntConsumer> loops = new ArrayList<>();
    for (int t = 0; t < CONSTANTS.length; t++) {
      int k = CONSTANTS[t];
      int[][] w = rotated(schedule, t);
      int[][] v = rotated(working, -t);
      if (t >= w.length) {
        loops.add(lanes -> expand(w[0], w[1], w[9], w[14], lanes));
      }
      loops.add(lanes -> choose(v[4], v[5], v[6], v[7], w[0], k, lanes));
      loops.add(lanes -> add(v[3], v[7], lanes));
      loops.add(lanes -> majority(v[0], v[1], v[2], v[7], lanes));
    }
    return loops.toArray(IntConsumer[]::new);
  }

  private static int[][] rotated(int[][] rows, int first) {
    int[][] rotated = new int[rows.length][];
    Arrays.setAll(rotated, i -> rows[Math.floorMod(first + i, rows.length)]);
    return rotated;
  }

  private void compress(int lanes) {
    for (int word = 0; word < working.length; word++) {
      System.arraycopy(state[word], 0, working[word], 0, lanes);
    }
    for (IntConsumer loop : rounds) {
      loop.accept(lanes);
    }
    for (int word = 0; word < working.length; word++) {
      add(state[word], working[word], lanes);
    }
  }

  /** Replaces word t - 16 of the schedule with word t. */
  private static void expand(int[] w16, int[] w15, int[] w7, int[] w2, int lanes) {
    for (int i = 0; i < lanes; i++) {
      int x = w15[i];
      int y = w2[i];
      w16[i] +=
          (rotateRight(x, 7) ^ rotateRight(x, 18) ^ x >>> 3)
              + w7[i]
              + (rotateRight(y, 17) ^ rotateRight(y, 19) ^ y >>> 10);
    }
  }

  /** Replaces h with the temporary word T1 of FIPS 180-4, in each lane. */
  private static void choose(int[] e, int[] f, int[] g, int[] h, int[] w, int k, int lanes) {
    for (int i = 0; i < lanes; i++) {
      int x = e[i];
      int z = g[i];
      h[i] +=
          (rotateRight(x, 6) ^ rotateRight(x, 11) ^ rotateRight(x, 25))
              + (z ^ (x & (f[i] ^ z)))
              + w[i]
              + k;
    }
  }

  /**
   * Adds the temporary word T2 of FIPS 180-4 to h in each lane. The result is the next round's a.
   */
  private static void majority(int[] a, int[] b, int[] c, int[] h, int lanes) {
    for (int i = 0; i < lanes; i++) {
      int x = a[i];
      int y = b[i];
      h[i] +=
          (rotateRight(x, 2) ^ rotateRight(x, 13) ^ rotateRight(x, 22))
              + (y ^ ((x ^ y) & (y ^ c[i])));
    }
  }

  private static void add(int[] sum, int[] addend, int lanes) {
    for (int i = 0; i < lanes; i++) {
      sum[i] += addend[i];
    }
  }

  /** Returns the first 32 bits of the fractional parts of the roots of the first primes. */
  private static int[] fractionsOfPrimes(int count, DoubleUnaryOperator root) {
    return IntStream.iterate(2, n -> n + 1)
        .filter(n -> IntStream.range(2, n).noneMatch(divisor -> n % divisor == 0))
        .limit(count)
        .map(prime -> (int) (long) Math.scalb(root.applyAsDouble(prime), 32))
        .toArray();
  }
}
