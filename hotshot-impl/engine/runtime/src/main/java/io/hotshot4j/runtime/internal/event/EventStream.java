package io.hotshot4j.runtime.internal.event;

import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/**
 * Numbers events and publishes them. A slow subscriber never blocks the node: it loses events, and
 * sees a gap in the numbers. Without subscribers there is no thread.
 */
public final class EventStream implements Flow.Publisher<NodeEvent> {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(EventStream.class);
  private static final int MAX_SUBSCRIBERS = 64;

  private final Scheduling scheduling;
  private final AtomicLong sequence = new AtomicLong();
  private final List<EventSubscription> subscriptions = new CopyOnWriteArrayList<>();
  private boolean closed;

  public EventStream(Scheduling scheduling) {
    this.scheduling = scheduling;
  }

  /** Publishes the event with the next number. */
  public void publish(LongFunction<NodeEvent> event) {
    long number = sequence.incrementAndGet();
    if (!subscriptions.isEmpty()) {
      NodeEvent numbered = event.apply(number);
      subscriptions.forEach(subscription -> subscription.offer(numbered));
    }
  }

  @Override
  public synchronized void subscribe(Flow.Subscriber<? super NodeEvent> subscriber) {
    if (closed) {
      subscriber.onSubscribe(new EmptySubscription());
      subscriber.onComplete();
    } else if (subscriptions.size() >= MAX_SUBSCRIBERS) {
      subscriber.onSubscribe(new EmptySubscription());
      subscriber.onError(
          new IllegalStateException("a node allows at most " + MAX_SUBSCRIBERS + " subscribers"));
    } else {
      EventSubscription subscription =
          new EventSubscription(scheduling, subscriber, subscriptions::remove);
      subscriptions.add(subscription);
      subscription.start();
    }
  }

  /** Completes every subscriber and waits for the callbacks that run. */
  public void close() {
    synchronized (this) {
      closed = true;
    }
    for (EventSubscription subscription : subscriptions) {
      try {
        subscription.close();
      } catch (RuntimeException e) {
        // Failure policy: a subscriber that throws during shutdown does not affect the others.
        LOG.get().warn("An event subscriber failed during shutdown; fix the subscriber", e);
      }
    }
  }

  private static final class EmptySubscription implements Flow.Subscription {
    @Override
    public void request(long count) {
      // This subscription has no events.
    }

    @Override
    public void cancel() {
      // This subscription holds no resources.
    }
  }
}
