package io.hotshot4j.runtime.internal.pruning;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.support.internal.text.FailureText;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Follows the height of the application's durable state, up to which a node without snapshots may
 * prune. That state may lag behind the applied height, so the application is asked. On the
 * application lane.
 */
public final class DurableHeightTracker {
  /** The pause after a call, as a multiple of its duration. A call may hash the whole state. */
  private static final int REST = 100;

  /** How long the height may hold back pruning without rising before the node reports that. */
  private static final long STUCK_NANOS = 600_000_000_000L;

  private static final long NEVER = Long.MAX_VALUE;

  private final Application application;
  private final LongSupplier nanoTime;
  private final Consumer<String> trouble;
  private volatile long height;
  private long nextNanos;
  private long stuckSinceNanos = NEVER;
  private boolean hasReported;

  public DurableHeightTracker(
      Application application, LongSupplier nanoTime, Consumer<String> trouble) {
    this.application = application;
    this.nanoTime = nanoTime;
    this.trouble = trouble;
    this.nextNanos = nanoTime.getAsLong();
  }

  /** Returns the last height that the application has reported, or 0. Any thread. */
  public long height() {
    return height;
  }

  /** Asks the application again if the retention begins above the known height. Between blocks. */
  public void update(long retainedFrom) {
    if (retainedFrom <= height || nanoTime.getAsLong() < nextNanos) {
      return;
    }
    long before = height;
    long begun = nanoTime.getAsLong();
    String cause;
    try {
      height = application.durableHeight().orElse(BlockHeight.GENESIS).value();
      cause = "the application's durable state is still at that height";
    } catch (RuntimeException e) {
      // Failure policy: the node keeps its blocks, and asks again after a later one.
      cause = "the application's durableHeight fails: " + FailureText.describe(e);
    }
    long now = nanoTime.getAsLong();
    nextNanos = now + REST * (now - begun);
    if (height > before) {
      stuckSinceNanos = NEVER;
      hasReported = false;
    } else if (stuckSinceNanos == NEVER) {
      stuckSinceNanos = now;
    } else if (now - stuckSinceNanos >= STUCK_NANOS && !hasReported) {
      hasReported = true;
      trouble.accept(
          ("keeps all blocks above height %d despite its retention, because %s. Let the application"
                  + " store its state and report it, or take snapshots. Otherwise the disk fills up")
              .formatted(height, cause));
    }
  }
}
