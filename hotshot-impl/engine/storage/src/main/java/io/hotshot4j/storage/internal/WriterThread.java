package io.hotshot4j.storage.internal;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs a storage's writes on a daemon thread, which sleeps while there is nothing to write. */
final class WriterThread implements WriteExecutor {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(WriterThread.class);

  /** The time that closing waits for pending writes. A working disk never needs this long. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

  /** The period of rounds without writes, which notice deleted files. */
  private static final long IDLE_MILLIS = 1_000;

  private final Duration timeout;
  private final Object lock = new Object();
  private @Nullable Thread thread;
  // Guarded by the lock.
  private boolean woken;

  WriterThread() {
    this(CLOSE_TIMEOUT);
  }

  /** Creates a writer thread with the given timeout for pending writes on closing. */
  WriterThread(Duration timeout) {
    this.timeout = timeout;
  }

  @Override
  public void start(BooleanSupplier round) {
    Thread started =
        Thread.ofPlatform().name("hotshot-storage").daemon().unstarted(() -> runRounds(round));
    thread = started;
    started.start();
  }

  @Override
  public void wake() {
    synchronized (lock) {
      woken = true;
      lock.notifyAll();
    }
  }

  private void runRounds(BooleanSupplier round) {
    do {
      sleep();
    } while (round.getAsBoolean());
  }

  private void sleep() {
    synchronized (lock) {
      if (!woken) {
        try {
          lock.wait(IDLE_MILLIS);
        } catch (InterruptedException _) {
          // Ignore the interrupt: only close may end this thread, because all appended batches must
          // be written.
          LOG.get()
              .warn("the storage thread was interrupted and continues; the stored state is safe");
        }
      }
      woken = false;
    }
  }

  @Override
  public void awaitEnd() {
    Thread writer = thread;
    if (writer == null || Thread.currentThread().equals(writer)) {
      return;
    }
    DaemonThreads.join(writer, timeout.toNanos());
    if (writer.isAlive()) {
      LOG.get()
          .error(
              "the disk did not finish writing within {}; closing without waiting for it."
                  + " Pending writes may be lost, and the directory stays locked until the disk"
                  + " responds or this process exits. Check the disk",
              timeout);
    }
  }
}
