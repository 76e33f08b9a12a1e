package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.support.internal.text.FailureText;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports the failures of one kind of call. A cause is repeated at most every 10 s, because an
 * outdated application fails for every block. On one thread.
 */
public final class CallbackFailureReporter {
  private static final long PAUSE_NANOS = 10_000_000_000L;

  private final Consumer<String> trouble;
  private final LongSupplier nanoTime;
  private final int maxReports;
  private @Nullable String reported;
  private long reportedNanos;
  private int reports;

  public CallbackFailureReporter(Consumer<String> trouble, LongSupplier nanoTime) {
    this(trouble, nanoTime, 1);
  }

  /** Creates a reporter that reports one cause up to {@code maxReports} times in 10 s. */
  CallbackFailureReporter(Consumer<String> trouble, LongSupplier nanoTime, int maxReports) {
    this.maxReports = maxReports;
    this.trouble = trouble;
    this.nanoTime = nanoTime;
  }

  void onFailure(String call, @Nullable Throwable failure) {
    String cause = FailureText.describe(failure);
    report(
        String.valueOf(failure),
        call
            + " failed: "
            + cause
            + ". If this repeats, check the application, or the leader if only its blocks fail");
  }

  /**
   * Reports a message, subject to the rate limit. All messages passed to this method count as the
   * same cause.
   */
  public void report(String message) {
    report("", message);
  }

  private void report(String cause, String message) {
    long now = nanoTime.getAsLong();
    if (!cause.equals(reported) || now - reportedNanos >= PAUSE_NANOS) {
      reported = cause;
      reportedNanos = now;
      reports = 0;
    }
    if (reports < maxReports) {
      reports++;
      trouble.accept(message);
    }
  }
}
