package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.examples.sequencer.http.NodeGateway.Readiness;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a running node every second on its own thread. Logs readiness changes and catch-up
 * progress, and resubmits transactions that the engine had no capacity for.
 */
final class Watch implements Runnable, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Watch.class);

  private final RunState state;
  private final Submissions submissions;
  private final LongSupplier nanoClock;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("sequencer-watch"));

  private boolean ready = true;
  private long sinceNanos;

  /** Of a node that has just started. */
  Watch(RunState state, Submissions submissions, LongSupplier nanoClock) {
    this.state = state;
    this.submissions = submissions;
    this.nanoClock = nanoClock;
  }

  /** Starts the checks, after a delay in which a healthy node becomes ready. */
  Watch begin() {
    thread.scheduleWithFixedDelay(this, 2, 1, TimeUnit.SECONDS);
    return this;
  }

  /** Runs a quick task five times a second. */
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
    state.judged().ifPresent(this::tell);
    state.progress().ifPresent(text -> LOG.info("catching up: {}", text));
  }

  private void tell(Readiness now) {
    if (now.ready() == ready) {
      return;
    }
    ready = now.ready();
    long nanos = nanoClock.getAsLong();
    if (ready) {
      long seconds = TimeUnit.NANOSECONDS.toSeconds(nanos - sinceNanos);
      LOG.info("ready again after {} s: {}", seconds, now.detail());
    } else {
      sinceNanos = nanos;
      LOG.warn("not ready: {}", now.detail());
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
