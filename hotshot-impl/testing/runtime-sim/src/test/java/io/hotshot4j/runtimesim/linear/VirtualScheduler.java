package io.hotshot4j.runtimesim.linear;

import io.hotshot4j.runtimesim.kit.SimScheduling;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.state.internal.front.Scheduler;
import java.util.function.BooleanSupplier;

/** The frontend's threads in virtual time. They sometimes lag several blocks behind the engine. */
final class VirtualScheduler implements Scheduler {
  private final VirtualTime time;
  private final Dice dice;
  private final SimScheduling clocks;
  private final BooleanSupplier isAlive;
  private long lastNanos;

  VirtualScheduler(VirtualTime time, Dice dice, SimScheduling clocks, BooleanSupplier isAlive) {
    this.time = time;
    this.dice = dice;
    this.clocks = clocks;
    this.isAlive = isAlive;
  }

  @Override
  public void execute(Runnable task) {
    lastNanos = Math.max(lastNanos + 1, soon());
    at(lastNanos, task);
  }

  @Override
  public void schedule(long delayMillis, Runnable task) {
    at(time.nowNanos() + delayMillis * VirtualTime.MILLI, () -> execute(task));
  }

  @Override
  public void callBack(Runnable task) {
    at(soon(), task);
  }

  private long soon() {
    return time.nowNanos() + dice.between(0, (dice.chance(0.02) ? 200 : 1) * VirtualTime.MILLI);
  }

  private void at(long nanos, Runnable task) {
    time.at(
        nanos,
        () -> {
          if (isAlive.getAsBoolean()) {
            task.run();
          }
        });
  }

  @Override
  public long wallMillis() {
    return clocks.wallMillis();
  }

  @Override
  public long nanoTime() {
    return clocks.nanoTime();
  }

  @Override
  public long nonce() {
    return dice.number();
  }
}
