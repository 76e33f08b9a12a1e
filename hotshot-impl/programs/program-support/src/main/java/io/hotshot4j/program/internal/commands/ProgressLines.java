package io.hotshot4j.program.internal.commands;

import io.hotshot4j.node.chain.Progress;
import io.hotshot4j.support.internal.time.EtaEstimator;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Prints a job's progress every 5 seconds. Prints nothing for a shorter job. */
public final class ProgressLines implements Progress {
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final PrintWriter out;
  private final LongSupplier nanoClock;
  private String step = "";
  private long begun;
  private long told;

  public ProgressLines(PrintWriter out, LongSupplier nanoClock) {
    this.out = out;
    this.nanoClock = nanoClock;
  }

  @Override
  public void at(String what, long done, long total) {
    long now = nanoClock.getAsLong();
    if (!what.equals(step)) {
      step = what;
      begun = now;
      told = now;
    }
    if (now - told < INTERVAL.toNanos() || done == 0 || done == total) {
      return;
    }
    told = now;
    Duration time = Duration.ofNanos(now - begun);
    out.printf(
        "%s: %d of %d, %d per second, %s left%n",
        what,
        done,
        total,
        Math.round(done * 1000.0 / time.toMillis()),
        EtaEstimator.of(total - done, done, time));
    out.flush();
  }
}
