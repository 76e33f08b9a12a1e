package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a running node every second on its own thread. Logs catch-up progress, and resubmits
 * transactions that the mempool had no space for.
 */
final class Watch implements Runnable, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Watch.class);

  private final RunState state;
  private final Submissions submissions;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("sequencer-watch"));

  /** Creates the watch for a node that has just started. */
  Watch(RunState state, Submissions submissions) {
    this.state = state;
    this.submissions = submissions;
  }

  /** Starts logging catch-up progress and retrying transactions, once a second. */
  Watch begin() {
    thread.scheduleWithFixedDelay(this, 2, 1, TimeUnit.SECONDS);
    return this;
  }

  /** Schedules a quick task to run five times a second on this object's thread. */
  Watch sampling(Runnable sample) {
    thread.scheduleWithFixedDelay(sample, 0, 200, TimeUnit.MILLISECONDS);
    return this;
  }

  @Override
  public void run() {
    if (state.refusal().isPresent()) {
      return;
    }
    submissions.offerAgain();

    state.progress().ifPresent(text -> LOG.info("catching up: {}", text));
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
