package io.hotshot4j.examples.sequencer.node;

import com.google.common.util.concurrent.Uninterruptibles;
import io.hotshot4j.api.NodeEvent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Passes consensus events to the consumers that keep statistics, pausing after each burst so that
 * events accumulate. Waking a thread for each event would slow down the views of a busy node.
 */
final class EventBursts implements Flow.Subscriber<NodeEvent> {
  /**
   * The pause after handling a burst of events. The consensus engine's queue of 1,024 events takes
   * far longer to fill.
   */
  private static final Duration PAUSE = Duration.ofMillis(25);

  private static final long BURST_NANOS = PAUSE.toNanos() / 5;

  private final List<Consumer<NodeEvent>> counters;
  private final LongSupplier nanoClock;
  private final Runnable pause;
  private long resumedNanos;

  EventBursts(List<Consumer<NodeEvent>> counters) {
    this(counters, System::nanoTime, () -> Uninterruptibles.sleepUninterruptibly(PAUSE));
  }

  EventBursts(List<Consumer<NodeEvent>> counters, LongSupplier nanoClock, Runnable pause) {
    this.counters = counters;
    this.nanoClock = nanoClock;
    this.pause = pause;
    this.resumedNanos = nanoClock.getAsLong();
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(NodeEvent event) {
    counters.forEach(counter -> counter.accept(event));
    if (nanoClock.getAsLong() - resumedNanos > BURST_NANOS) {
      pause.run();
      resumedNanos = nanoClock.getAsLong();
    }
  }

  @Override
  public void onError(Throwable failure) {}

  @Override
  public void onComplete() {}
}
