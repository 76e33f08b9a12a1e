package io.hotshot4j.state.internal.app;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the failures of {@code beginBlock} and {@code endBlock} in applied blocks. Any thread. */
public final class HookFailures {
  private final AtomicLong count = new AtomicLong();
  private volatile Optional<String> latest = Optional.empty();

  HookFailures() {}

  void add(List<String> failures) {
    if (!failures.isEmpty()) {
      latest = Optional.of(failures.getLast());
      count.addAndGet(failures.size());
    }
  }

  public long count() {
    return count.get();
  }

  /** Describes the latest failure, if there is one. */
  public Optional<String> latest() {
    return latest;
  }
}
