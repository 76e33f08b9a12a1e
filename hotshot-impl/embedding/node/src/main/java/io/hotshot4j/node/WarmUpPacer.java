package io.hotshot4j.node;

import io.hotshot4j.api.types.View;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.support.internal.warmup.WarmUpWorkload;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Decides when a warm-up submits its next transaction, and when it ends. */
final class WarmUpPacer {
  static final int TRANSACTIONS = 6_000;

  /**
   * The most time spent on transactions and the rests between them, which limits the cost on a slow
   * machine. Time spent waiting for the real node to be idle does not count.
   */
  static final Duration MAX_WORK = Duration.ofMinutes(4);

  /**
   * The limit on the warm-up's total duration. A node that is busy for this long has warmed itself
   * up.
   */
  static final Duration MAX_ELAPSED = Duration.ofMinutes(15);

  static final Duration PAUSE = Duration.ofMillis(100);

  private final Scheduler time;
  private final Supplier<Optional<View>> idleView;
  private final long start;
  private Optional<View> last = Optional.empty();

  /**
   * Creates a pacer. {@code idleView} supplies the real node's current view, or empty while that
   * node has pending transactions or is not ready.
   */
  WarmUpPacer(Scheduler time, Supplier<Optional<View>> idleView) {
    this.start = time.nanoTime();
    this.time = time;
    this.idleView = idleView;
  }

  /**
   * Waits until the real node is idle and in the same view at two consecutive polls. Returns false
   * if {@code MAX_ELAPSED} passes first.
   */
  boolean awaitIdle() throws InterruptedException {
    while (time.nanoTime() - start < MAX_ELAPSED.toNanos()) {
      Optional<View> before = last;
      last = idleView.get();
      if (last.isPresent() && last.equals(before)) {
        return true;
      }
      time.sleep(PAUSE);
    }
    return false;
  }

  /**
   * Submits warm-up transactions, resting after each for as long as it took, until the limit on
   * their number or time is reached. Returns their number.
   */
  int run(WarmUpWorkload.Client client) throws Exception {
    long work = 0;
    int count = 0;
    while (count < TRANSACTIONS && work < MAX_WORK.toNanos() && awaitIdle()) {
      long before = time.nanoTime();
      client.submit(count++);
      time.sleep(Duration.ofNanos(time.nanoTime() - before));
      work += time.nanoTime() - before;
    }
    return count;
  }
}
