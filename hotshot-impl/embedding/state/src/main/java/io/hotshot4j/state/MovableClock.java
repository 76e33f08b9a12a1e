package io.hotshot4j.state;

import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.support.internal.time.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** The system's time plus an offset, as the clock of each node that it extends. Thread-safe. */
final class MovableClock implements InstantSource, NodeExtension {
  private final AtomicLong offsetMillis = new AtomicLong();

  /** Moves the clock forward, and returns its new time. */
  Instant advance(Duration time) {
    offsetMillis.addAndGet(time.toMillis());
    return instant();
  }

  @Override
  public Instant instant() {
    return Instant.ofEpochMilli(System.currentTimeMillis() + offsetMillis.get());
  }

  @Override
  public void prepare(Node.Builder node) {
    node.engine(engine -> engine.clock(this));
  }

  @Override
  public <T> Optional<T> find(Class<T> type) {
    return Optional.of(Scheduler.of(this)).filter(type::isInstance).map(type::cast);
  }
}
