package io.hotshot4j.state;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;

/**
 * Closes a backend on another thread and waits at most 5 s, because closing may wait for a callback
 * that never returns.
 */
record TimeLimitedBackendCloser(StateBackend backend) implements AutoCloseable {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(TimeLimitedBackendCloser.class);
  private static final long CLOSE_NANOS = 5_000_000_000L;

  @Override
  public void close() {
    Thread thread = DaemonThreads.start("hotshot-closing-backend", this::closeBackend);
    DaemonThreads.join(thread, CLOSE_NANOS);
    if (thread.isAlive()) {
      LOG.get()
          .warn(
              "Closing {} is blocked; continuing without it. The stored state is as safe as"
                  + " after a crash",
              backend.getClass().getName());
    }
  }

  private void closeBackend() {
    try {
      backend.close();
    } catch (Exception e) {
      // Failure policy: the node is closed all the same.
      LOG.get().warn("Failed to close a component of the node; the stored state is safe", e);
    }
  }
}
