package io.hotshot4j.transport.netty.internal;

import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory held by partially received frames, across all connections. Above the limit only
 * the oldest frame may grow, so one can always complete. It is dropped if it keeps the others
 * waiting too long. An honest frame takes only as long as its link needs, so a peer that withholds
 * the ends of many frames is dropped first.
 *
 * <p>Threads: any.
 */
public final class PartialFrameLimiter {
  /** The receiving end of a connection. */
  public interface Holder {
    /** Drops the partial frame and frees its memory. May be called from any thread. */
    void letGo();
  }

  private long limit; // Guarded by this.
  private final long timeoutNanos;

  // The bytes reserved for each partial frame, oldest frame first. Guarded by this.
  private final LinkedHashMap<Holder, Long> held = new LinkedHashMap<>();
  private long total;
  private @Nullable Holder waitedFor;
  private long waitingSince;

  /**
   * Creates a limit of {@code limit} bytes in total. Frames wait up to {@code timeoutNanos} for the
   * oldest one before it is dropped.
   */
  public PartialFrameLimiter(long limit, long timeoutNanos) {
    this.limit = limit;
    this.timeoutNanos = timeoutNanos;
  }

  /**
   * Reserves more bytes for the holder's frame, or returns false if it must wait. Drops the oldest
   * frame if that has blocked others for the whole timeout.
   */
  public boolean hold(Holder holder, int bytes, long now) {
    Holder leaving = null;
    synchronized (this) {
      Holder eldest = held.isEmpty() ? holder : held.firstEntry().getKey();
      if (total + bytes > limit && !eldest.equals(holder)) {
        if (!eldest.equals(waitedFor)) {
          waitedFor = eldest;
          waitingSince = now;
        }
        if (now - waitingSince < timeoutNanos) {
          return false;
        }
        leaving = eldest;
        release(eldest);
      }
      held.merge(holder, (long) bytes, Long::sum);
      total += bytes;
    }
    if (leaving != null) {
      leaving.letGo();
    }
    return true;
  }

  /** Releases the holder's bytes, when its frame is complete or dropped. */
  public synchronized void release(Holder holder) {
    Long bytes = held.remove(holder);
    total -= bytes == null ? 0 : bytes;
    waitedFor = holder.equals(waitedFor) ? null : waitedFor;
  }

  /** Changes the limit on the total bytes held. */
  public synchronized void limit(long bytes) {
    limit = bytes;
  }

  /** Bytes held. */
  synchronized long total() {
    return total;
  }
}
