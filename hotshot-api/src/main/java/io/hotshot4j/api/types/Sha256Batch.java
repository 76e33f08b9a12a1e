package io.hotshot4j.api.types;

import static io.hotshot4j.api.types.Sha256Lanes.LANES;

import java.lang.ref.WeakReference;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * Hashes many messages, either side by side with the vector instructions of {@link Sha256Lanes} or
 * one by one with the JDK's digest. Thread-safe.
 *
 * <p>Which is faster depends on the processor and on the JIT compiler, so both are timed as they
 * work. The one with the best recent time is used, except in {@linkplain #isTrial trials}, which
 * time the slower one again. The result is the same either way. See {@code
 * doc/design/consensus.md#hashing-in-lanes}.
 */
final class Sha256Batch {
  /**
   * The minimum number of messages to hash in parallel SIMD lanes, one per message. Loops over
   * fewer lanes spend most of their time outside of vector instructions.
   */
  static final int FEWEST_LANES = 80;

  /**
   * The maximum number of message groups between two trials, in which the slower hashing method
   * (SIMD or one by one) is timed again.
   */
  private static final int TRIAL_PERIOD = 64;

  /**
   * The factor by which a hashing method's best recorded time grows with each new measurement. Old
   * times must fade, because the JIT compiler may replace code with slower code.
   */
  private static final float AGEING = 1.02f;

  /**
   * Each thread's reusable buffers for SIMD hashing. The reference is weak, because a host's thread
   * would otherwise keep the library's classes loaded.
   */
  private static final ThreadLocal<WeakReference<Sha256Lanes>> SCRATCH =
      ThreadLocal.withInitial(() -> new WeakReference<>(new Sha256Lanes()));

  private final byte prefix;
  private final LongSupplier nanoTime;

  // The number of message groups hashed so far, and the best recent time per SHA-256 block of each
  // hashing method (SIMD and one by one). Updates may race, but a lost one only affects which
  // method is chosen.
  private volatile long groups;
  private volatile float bestInLanes;
  private volatile float bestOneByOne;

  /** Creates a hasher that puts this prefix byte before each message. */
  Sha256Batch(int prefix, LongSupplier nanoTime) {
    this.prefix = (byte) prefix;
    this.nanoTime = nanoTime;
  }

  /** Returns the hashes of the messages, concatenated in the same order. */
  byte[] hash(Bytes[] messages) {
    byte[] hashes = new byte[Math.multiplyExact(messages.length, Hash.LENGTH)];
    MessageDigest digest = Sha256.digest();
    // Hashes one by one if there are few messages, or if the host has installed its own SHA-256
    // provider, which it expects to be used.
    if (messages.length < FEWEST_LANES || !digest.getProvider().getName().equals("SUN")) {
      for (int i = 0; i < messages.length; i++) {
        hashOne(digest, messages[i], hashes, i);
      }
      return hashes;
    }
    long[] order = longestFirst(messages);
    for (int next = 0; next < order.length; ) {
      int left = order.length - next;
      // Hashes side by side, in SIMD lanes, only if enough messages have as many SHA-256 blocks as
      // the longest remaining one, so that enough lanes stay busy to the end.
      if (left >= FEWEST_LANES && blocks(order[next]) == blocks(order[next + FEWEST_LANES - 1])) {
        int count = left / ((left + LANES - 1) / LANES);
        hashGroup(digest, messages, order, next, count, hashes);
        next += count;
      } else {
        int index = (int) order[next++];
        hashOne(digest, messages[index], hashes, index);
      }
    }
    return hashes;
  }

  /**
   * Returns whether hashing in parallel SIMD lanes has recently been at least as fast as hashing
   * one by one.
   */
  boolean prefersLanes() {
    return bestInLanes <= bestOneByOne;
  }

  /**
   * Returns whether a group of messages, counted from 1, is a trial: one that is hashed with the
   * slower method to time it again. The first trials are close together, because SIMD hashing is
   * slower than hashing one by one until it has run often enough to be JIT-compiled.
   */
  static boolean isTrial(long group) {
    return group % Math.clamp(Long.highestOneBit(group) / 4, 4, TRIAL_PERIOD) == 0;
  }

  private void hashGroup(
      MessageDigest digest, Bytes[] messages, long[] order, int first, int count, byte[] hashes) {
    Bytes[] group = new Bytes[count];
    long blocks = 0;
    for (int i = 0; i < count; i++) {
      group[i] = messages[(int) order[first + i]];
      blocks += blocks(order[first + i]);
    }
    long number = groups + 1;
    groups = number;
    boolean inLanes = prefersLanes() != isTrial(number);
    Sha256Lanes lanes = inLanes ? scratch() : null;
    long start = nanoTime.getAsLong();
    if (lanes != null) {
      lanes.hash(prefix, group);
    }
    for (int i = 0; i < count; i++) {
      int index = (int) order[first + i];
      if (lanes != null) {
        lanes.write(i, hashes, index * Hash.LENGTH);
      } else {
        hashOne(digest, group[i], hashes, index);
      }
    }
    float time = (float) (nanoTime.getAsLong() - start) / blocks;
    if (inLanes) {
      bestInLanes = better(bestInLanes, time);
    } else {
      bestOneByOne = better(bestOneByOne, time);
    }
  }

  private static Sha256Lanes scratch() {
    Sha256Lanes lanes = SCRATCH.get().get();
    if (lanes == null) {
      lanes = new Sha256Lanes();
      SCRATCH.set(new WeakReference<>(lanes));
    }
    return lanes;
  }

  /**
   * Returns a hashing method's new best time: the lower of its previous best, raised slightly so
   * that old results fade, and the latest measurement. A best time of 0 means that the method has
   * not been measured, and makes it the next to be tried.
   */
  private static float better(float best, float time) {
    return best > 0 ? Math.min(best * AGEING, time) : time;
  }

  private void hashOne(MessageDigest digest, Bytes message, byte[] hashes, int index) {
    digest.update(prefix);
    message.updateDigest(digest);
    Sha256.finishInto(digest, hashes, index * Hash.LENGTH);
  }

  /**
   * Returns one entry per message, sorted by descending number of SHA-256 blocks. Each entry has
   * the message's index in its low 32 bits, and the negated block count in its high 32 bits.
   */
  private static long[] longestFirst(Bytes[] messages) {
    long[] order = new long[messages.length];
    for (int i = 0; i < order.length; i++) {
      order[i] = (long) -Sha256Lanes.blocks(messages[i]) << 32 | i;
    }
    Arrays.sort(order);
    return order;
  }

  private static int blocks(long entry) {
    return (int) -(entry >> 32);
  }
}
