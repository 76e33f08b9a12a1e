package io.hotshot4j.state.internal.app;

import io.hotshot4j.state.internal.exec.CallResult;
import io.hotshot4j.state.internal.exec.CallResult.Status;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the signed calls in applied blocks by their outcome. Any thread. */
public final class CallCounts {
  private final Map<Status, AtomicLong> counts = new EnumMap<>(Status.class);

  CallCounts() {
    for (Status status : Status.values()) {
      counts.put(status, new AtomicLong());
    }
  }

  void add(CallResult<?> result) {
    counter(result.status()).incrementAndGet();
  }

  /** Returns the number of calls that have ended in this way. */
  public long of(Status status) {
    return counter(status).get();
  }

  private AtomicLong counter(Status status) {
    return Objects.requireNonNull(counts.get(status));
  }
}
