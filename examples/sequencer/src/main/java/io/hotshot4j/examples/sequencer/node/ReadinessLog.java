package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.examples.sequencer.http.NodeGateway.Readiness;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.time.LongWaitLogger;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why a node is not ready, from its start on. Checks every second on its own thread. */
final class ReadinessLog implements Runnable, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReadinessLog.class);

  /**
   * Matches the reasons for not being ready that need no warning: work that may take hours after a
   * healthy start, and that logs its own progress.
   */
  private static final Pattern WORK = Pattern.compile("catching up: |reading the stored chain: ");

  private final RunState state;
  private final LongSupplier nanoClock;
  private final LongWaitLogger waiting;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("sequencer-readiness"));

  private boolean hasBeenReady;
  private long readyNanos;

  ReadinessLog(RunState state, LongSupplier nanoClock) {
    this.state = state;
    this.nanoClock = nanoClock;
    this.waiting =
        new LongWaitLogger(
            nanoClock,
            LOG::info,
            cause ->
                LOG.warn("{}. See doc/reference/monitoring.md#why-a-node-is-not-ready", cause));
  }

  ReadinessLog begin() {
    thread.scheduleWithFixedDelay(this, 1, 1, TimeUnit.SECONDS);
    return this;
  }

  @Override
  public void run() {
    if (state.refusal().isPresent()) {
      return; // The node has logged why it left the network.
    }
    Readiness now = state.ofEngine();
    if (now.ready()) {
      onReady(now.detail());
    } else if (!hasBeenReady && WORK.matcher(now.detail()).find()) {
      waiting.postpone();
    } else {
      waiting.warn("not ready: " + now.detail());
    }
  }

  private void onReady(String detail) {
    long nanos = nanoClock.getAsLong();
    boolean waited = waiting.end();
    if (!hasBeenReady) {
      LOG.info("ready: {}", detail);
    } else if (waited) {
      long seconds = TimeUnit.NANOSECONDS.toSeconds(nanos - readyNanos);
      LOG.info("ready again after {} s: {}", seconds, detail);
    }
    hasBeenReady = true;
    readyNanos = nanos;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
