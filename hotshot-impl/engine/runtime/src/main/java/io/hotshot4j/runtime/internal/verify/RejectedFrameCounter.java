package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.core.verify.Rejection;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.PeerId;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Counts rejected frames. A flood costs a log line per interval, not one per frame. */
public final class RejectedFrameCounter {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(RejectedFrameCounter.class);
  private static final long LOG_INTERVAL_NANOS = 10_000_000_000L;

  private final LongSupplier nanoTime;
  private final AtomicLong count = new AtomicLong();
  private final AtomicLong nextLog;
  private volatile @Nullable Rejection last;

  public RejectedFrameCounter(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.nextLog = new AtomicLong(nanoTime.getAsLong());
  }

  /** Records a frame that was malformed, invalid or over a limit. */
  public void add(PeerId from, String reason) {
    add(
        from,
        reason,
        "If this continues, check that peer: it may be faulty, or run a newer release");
  }

  /** Records a rejected frame, with the advice that the warning gives. */
  public void add(PeerId from, String reason, String advice) {
    long total = count.incrementAndGet();
    last = new Rejection(from, reason);
    long now = nanoTime.getAsLong();
    long due = nextLog.get();
    if (now - due >= 0 && nextLog.compareAndSet(due, now + LOG_INTERVAL_NANOS)) {
      LOG.get()
          .warn(
              "Rejected a frame from peer {}: {} ({} rejected so far). {}",
              from,
              reason,
              total,
              advice);
    } else {
      LOG.get().debug("Rejected a frame from peer {}: {}", from, reason);
    }
  }

  public long count() {
    return count.get();
  }

  /** Describes the latest rejection. */
  public Optional<String> last() {
    return Optional.ofNullable(last).map(it -> "peer " + it.from() + ": " + it.reason());
  }
}
