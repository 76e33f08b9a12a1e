package io.hotshot4j.node.internal;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * The time that a start on a stored chain spends on all its checks of contracts together. A working
 * provider can still refute a wrong setting, and a silent one hardly delays the node. On the thread
 * that starts the run.
 */
public final class ProviderWait {
  private static final Duration TOTAL = Duration.ofSeconds(2);

  private final LongSupplier nanoTime;
  private OptionalLong firstNanos = OptionalLong.empty();

  /** Creates the time of one start, which begins with its first check. */
  public ProviderWait(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Returns how long the next check may take, given its limit on a new node, which has no wait. */
  public static Duration limit(Optional<ProviderWait> wait, Duration ofNewNode) {
    return wait.map(ProviderWait::remaining).orElse(ofNewNode);
  }

  Duration remaining() {
    long now = nanoTime.getAsLong();
    firstNanos = OptionalLong.of(firstNanos.orElse(now));
    return Duration.ofNanos(Math.max(0, TOTAL.toNanos() - (now - firstNanos.getAsLong())));
  }
}
