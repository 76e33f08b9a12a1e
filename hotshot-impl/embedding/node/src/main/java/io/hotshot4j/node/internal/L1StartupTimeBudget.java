package io.hotshot4j.node.internal;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * The time budget that all checks of L1 contracts share when a node starts on a stored chain. A
 * working L1 provider can still reveal a wrong setting within it, and an unresponsive one hardly
 * delays the node. Each start of the engine has its own budget, which only the starting thread
 * uses.
 */
public final class L1StartupTimeBudget {
  private static final Duration TOTAL = Duration.ofSeconds(2);

  private final LongSupplier nanoTime;
  private OptionalLong firstNanos = OptionalLong.empty();

  /** Creates the budget for one start. It begins to run with the first check. */
  public L1StartupTimeBudget(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Returns how long the next check may take: the rest of the budget, or {@code ofNewNode} if
   * {@code wait} is empty, as it is on a new node.
   */
  public static Duration limit(Optional<L1StartupTimeBudget> wait, Duration ofNewNode) {
    return wait.map(L1StartupTimeBudget::remaining).orElse(ofNewNode);
  }

  Duration remaining() {
    long now = nanoTime.getAsLong();
    firstNanos = OptionalLong.of(firstNanos.orElse(now));
    return Duration.ofNanos(Math.max(0, TOTAL.toNanos() - (now - firstNanos.getAsLong())));
  }
}
