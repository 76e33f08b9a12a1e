package io.hotshot4j.settlement;

import io.hotshot4j.settlement.EthereumStatus.Cause;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Debounces problems: reports one only after it has lasted for a delay, and clears it as soon as it
 * is gone. Thread-safe.
 */
final class Alarms {
  private final LongSupplier nanos;
  private final Map<Cause, Long> since = new EnumMap<>(Cause.class);
  private final Map<Cause, String> raised = new EnumMap<>(Cause.class);

  Alarms(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /**
   * Records whether a problem is present now. It is raised once it has been present in every
   * observation for the whole delay.
   */
  synchronized void observe(Cause cause, Optional<String> problem, Duration delay) {
    long now = nanos.getAsLong();
    if (problem.isEmpty()) {
      since.remove(cause);
      raised.remove(cause);
    } else if (Duration.ofNanos(now - since.computeIfAbsent(cause, _ -> now)).compareTo(delay) >= 0
        || raised.containsKey(cause)) {
      raised.put(cause, problem.get());
    }
  }

  synchronized Map<Cause, String> raised() {
    return Map.copyOf(raised);
  }
}
