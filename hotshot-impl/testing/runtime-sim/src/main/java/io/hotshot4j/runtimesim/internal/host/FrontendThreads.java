package io.hotshot4j.runtimesim.internal.host;

import io.hotshot4j.runtimesim.kit.SimScheduling;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.state.internal.front.FrontendEnvironment;
import java.time.Duration;
import java.util.function.BiConsumer;

/** The frontend's threads in virtual time. They sometimes lag several blocks behind the engine. */
public final class FrontendThreads implements FrontendEnvironment, AutoCloseable {
  private final VirtualTime time;
  private final Dice dice;
  private final SimScheduling clocks;
  private final BiConsumer<Duration, Runnable> after;
  private long lastNanos;
  private boolean isClosed;

  /** Creates the threads; {@code after} runs a task after a delay, unless its process has ended. */
  public FrontendThreads(
      VirtualTime time, Dice dice, SimScheduling clocks, BiConsumer<Duration, Runnable> after) {
    this.time = time;
    this.dice = dice;
    this.clocks = clocks;
    this.after = after;
  }

  @Override
  public void execute(Runnable task) {
    if (!isClosed) {
      lastNanos = Math.max(lastNanos + 1, time.nowNanos() + lagNanos());
      after.accept(Duration.ofNanos(lastNanos - time.nowNanos()), task);
    }
  }

  @Override
  public void schedule(long delayMillis, Runnable task) {
    after.accept(Duration.ofMillis(delayMillis), () -> execute(task));
  }

  @Override
  public void callBack(Runnable task) {
    if (isClosed) {
      task.run();
    } else {
      after.accept(Duration.ofNanos(lagNanos()), task);
    }
  }

  private long lagNanos() {
    return dice.between(0, (dice.chance(0.02) ? 200 : 1) * VirtualTime.MILLI);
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

  /** Tasks that are due still run, as with real threads. */
  @Override
  public void close() {
    isClosed = true;
  }
}
