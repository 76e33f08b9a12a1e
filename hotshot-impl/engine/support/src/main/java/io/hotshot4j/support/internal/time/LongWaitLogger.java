package io.hotshot4j.support.internal.time;

import io.hotshot4j.support.internal.text.FailureText;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Logs that a node waits for another process, and warns only if that lasts. The processes of a
 * healthy network start in any order, so each of them waits for some time. Thread-safe.
 */
public final class LongWaitLogger {
  /** How long a node may wait after its start without a warning. */
  public static final Duration AT_START = Duration.ofSeconds(60);

  private static final Duration LATER = Duration.ofSeconds(10);

  /** The minimum interval between two log lines when the cause of the wait changes. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  private final LongSupplier nanoClock;
  private final Consumer<String> info;
  private final Consumer<String> warning;

  // Guarded by this.
  private Duration expected = AT_START;
  private long sinceNanos;
  private @Nullable String logged;
  private long loggedNanos;
  private boolean hasWarned;

  /** Creates a log for a node that is starting. */
  public LongWaitLogger(LongSupplier nanoClock, Consumer<String> info, Consumer<String> warning) {
    this.nanoClock = nanoClock;
    this.info = info;
    this.warning = warning;
  }

  /**
   * Logs why the node is waiting: as information at first, and as a warning if the wait lasts. Call
   * this regularly until the wait {@linkplain #end ends}.
   */
  public synchronized void warn(String cause) {
    long now = nanoClock.getAsLong();
    if (logged == null) {
      sinceNanos = now;
    }
    boolean lasts = now - sinceNanos >= expected.toNanos();
    if (logged == null
        || lasts != hasWarned
        || now - loggedNanos >= PAUSE.toNanos() && !FailureText.isSame(cause, logged)) {
      logged = cause;
      loggedNanos = now;
      hasWarned = lasts;
      (lasts ? warning : info).accept(cause);
    }
  }

  /**
   * Records that the node is making progress, so that the time until now does not count towards the
   * warning about a long wait.
   */
  public synchronized void postpone() {
    sinceNanos = nanoClock.getAsLong();
  }

  /** Ends the current wait, and returns whether there was one. */
  public synchronized boolean end() {
    boolean waited = logged != null;
    logged = null;
    expected = LATER;
    return waited;
  }
}
