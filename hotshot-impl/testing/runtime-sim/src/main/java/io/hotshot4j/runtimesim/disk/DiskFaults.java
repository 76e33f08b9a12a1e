package io.hotshot4j.runtimesim.disk;

import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.sim.kit.Dice;
import java.io.IOException;

/** The faults of one machine's disk. Once a write or a sync has failed, that is remembered. */
public final class DiskFaults {
  private static final double MAX_CUTS_PER_OPERATION = 0.004;
  private static final double MAX_ERRORS_PER_OPERATION = 0.002;
  private static final int STRAINED_OPERATIONS = 6;
  private static final int STRAIN = 4;

  private final Universe universe;
  private final Dice dice;
  private final Runnable powerLoss;
  private long fullUntilNanos;
  private long hangsUntilNanos;
  private boolean failed;
  private boolean misread;
  private long operations;
  private long strainedUntil;

  /** With what makes the machine stop. */
  public DiskFaults(Universe universe, Dice dice, Runnable powerLoss) {
    this.universe = universe;
    this.dice = dice;
    this.powerLoss = powerLoss;
  }

  /** From now on it does nothing for so long. */
  public void hang(long nanos) {
    hangsUntilNanos = universe.time.nowNanos() + nanos;
  }

  /** Makes the next few operations more likely to fail. */
  public void strain() {
    strainedUntil = operations + STRAINED_OPERATIONS;
  }

  private boolean strikes(Fault kind, double highest) {
    return universe.faults.strikes(
        kind, operations < strainedUntil ? STRAIN * highest : highest, dice);
  }

  /** Whether an error has been reported to the storage since the last call. */
  public boolean takeFailed() {
    boolean was = failed;
    failed = false;
    return was;
  }

  /** Whether a read has gone wrong since the last call. */
  public boolean takeMisread() {
    boolean was = misread;
    misread = false;
    return was;
  }

  /** Before a change; true if the power fails right there. */
  boolean beforeChange(boolean needsSpace) throws IOException {
    operations++;
    if (strikes(Fault.POWER_LOSS_IN_WRITE, MAX_CUTS_PER_OPERATION)) {
      return true;
    }
    long now = universe.time.nowNanos();
    if (needsSpace && now >= fullUntilNanos && strikes(Fault.DISK_FULL, MAX_ERRORS_PER_OPERATION)) {
      fullUntilNanos = now + dice.between(1, 5_000_000_000L);
    }
    if (needsSpace && now < fullUntilNanos && !universe.faults.isHealed()) {
      failed = true;
      throw new IOException("No space left on device");
    }
    return false;
  }

  boolean syncFails() {
    boolean fails = strikes(Fault.FAILED_SYNC, MAX_ERRORS_PER_OPERATION);
    failed |= fails;
    return fails;
  }

  /** Draws the outcome of a read: 0 if it succeeds, 1 if it fails, 2 if it is misdirected. */
  int onRead() {
    int fault = 0;
    if (universe.faults.strikes(Fault.READ_ERROR, 0.02, dice)) {
      fault = 1;
    } else if (universe.faults.strikes(Fault.MISDIRECTED_READ, 0.02, dice)) {
      fault = 2;
    }
    misread |= fault > 0;
    return fault;
  }

  void stop() {
    powerLoss.run();
  }

  int below(int bound) {
    return dice.below(bound);
  }

  /** How long a round of writing takes that begins now. */
  public long latencyNanos() {
    long now = universe.time.nowNanos();
    long latency = dice.between(20_000, 1_000_000);
    if (universe.faults.strikes(Fault.SLOW_DISK, 0.3, dice)) {
      latency += dice.between(0, 300_000_000L);
    }
    if (universe.faults.strikes(Fault.HANGING_DISK, 0.01, dice)) {
      hangsUntilNanos = now + dice.between(2_000_000_000L, 20_000_000_000L);
    }
    return Math.max(latency, hangsUntilNanos - now);
  }
}
