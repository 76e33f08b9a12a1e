package io.hotshot4j.runtime.internal.loop;

import io.hotshot4j.core.TimerKind;
import io.hotshot4j.runtime.internal.lane.Turn;
import java.util.EnumMap;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** The timers of a loop, in the order of (time, sequence). On the replica thread. */
public final class Timers {
  private final PriorityQueue<Timer> queue = new PriorityQueue<>();
  private final Map<TimerKind, Timer> byKind = new EnumMap<>(TimerKind.class);
  private long sequence;

  /** A scheduled action and the time at which it is due. */
  public record Timer(long atNanos, long sequence, Runnable action) implements Comparable<Timer> {
    public void fire() {
      action.run();
    }

    @Override
    public int compareTo(Timer other) {
      // Compares by difference, which stays correct if the clock wraps around.
      int order = Long.signum(atNanos - other.atNanos);
      return order != 0 ? order : Long.compare(sequence, other.sequence);
    }
  }

  public Timer set(long atNanos, Runnable action) {
    Timer timer = new Timer(atNanos, ++sequence, action);
    queue.add(timer);
    return timer;
  }

  public void cancel(Timer timer) {
    queue.remove(timer);
  }

  public void set(TimerKind kind, long atNanos, Runnable action) {
    cancel(kind);
    byKind.put(kind, set(atNanos, action));
  }

  public void cancel(TimerKind kind) {
    Timer before = byKind.remove(kind);
    if (before != null) {
      cancel(before);
    }
  }

  /** Cancels the timers of the replica. */
  void cancelAllKinds() {
    byKind.values().forEach(this::cancel);
    byKind.clear();
  }

  /** Takes the next timer that is due. */
  public @Nullable Timer pollDue(long nowNanos) {
    Timer next = queue.peek();
    return next == null || next.atNanos - nowNanos > 0 ? null : queue.poll();
  }

  /** Nanoseconds until the next timer is due. */
  public long untilNext(long nowNanos) {
    Timer next = queue.peek();
    return next == null ? Turn.IDLE : Math.max(0, next.atNanos - nowNanos);
  }
}
