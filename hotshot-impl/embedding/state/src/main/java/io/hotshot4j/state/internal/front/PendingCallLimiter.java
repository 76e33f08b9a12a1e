package io.hotshot4j.state.internal.front;

import io.hotshot4j.state.request.RequestException;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the calls and reads that are pending at a node. Any thread. */
final class PendingCallLimiter {
  /**
   * The limit on the total size of pending calls, in bytes: enough for about 100,000 small ones.
   */
  static final long BYTES = 32 << 20;

  /** The bytes that a call counts in addition to its transaction. */
  static final int OVERHEAD = 320;

  private final AtomicLong used = new AtomicLong();

  boolean tryAcquire(int length) {
    if (used.addAndGet(OVERHEAD + length) <= BYTES) {
      return true;
    }
    release(length);
    return false;
  }

  void release(int length) {
    used.addAndGet(-OVERHEAD - length);
  }

  static RequestException busy(boolean inDoubt) {
    return new RequestException(
        RequestException.Reason.BUSY,
        inDoubt,
        "too many requests are pending at this node; try again when some have completed");
  }
}
