package io.hotshot4j.support.internal.time;

import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/**
 * Computes exponential backoff delays, which double up to a limit, in the caller's unit. It reads
 * no clock. Not thread-safe.
 */
public final class Backoff {
  private final long first;
  private final long longest;
  private long next;

  /** Creates a sequence from the first pause to the longest. */
  public Backoff(long first, long longest) {
    if (first <= 0 || longest < first) {
      throw new IllegalArgumentException("need 0 < first <= longest: " + first + ", " + longest);
    }
    this.first = first;
    this.longest = longest;
    this.next = first;
  }

  /** Returns the next pause. */
  public long next() {
    long pause = next;
    next = pause > longest / 2 ? longest : 2 * pause;
    return pause;
  }

  /** Returns the next pause, shortened at random by up to half so that clients spread out. */
  public long nextWithJitter() {
    return nextWithJitter(ThreadLocalRandom.current());
  }

  /** Like {@link #nextWithJitter()}, with the caller's randomness. */
  public long nextWithJitter(RandomGenerator random) {
    long pause = next();
    return pause - random.nextLong(pause / 2 + 1);
  }

  /** Starts again at the first pause. */
  public void reset() {
    next = first;
  }
}
