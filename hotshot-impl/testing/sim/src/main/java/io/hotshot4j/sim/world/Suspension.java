package io.hotshot4j.sim.world;

import io.hotshot4j.sim.kit.VirtualTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Holds back everything that a process would do while it is paused, and drops it once it is dead.
 */
final class Suspension {
  private final VirtualTime time;
  private final Consumer<Runnable> runner;
  private final Deque<Runnable> heldUp = new ArrayDeque<>();
  private long pausedUntil;
  private boolean goingOn;
  private boolean alive = true;

  Suspension(VirtualTime time, Consumer<Runnable> runner) {
    this.time = time;
    this.runner = runner;
  }

  boolean isAlive() {
    return alive;
  }

  void die() {
    alive = false;
  }

  void pause(long nanos) {
    pausedUntil = Math.max(pausedUntil, time.nowNanos() + nanos);
  }

  /** Runs an action now or, in the order of the calls, as soon as the process resumes. */
  void whenAwake(Runnable action) {
    if (!alive) {
      return;
    }
    if (time.nowNanos() >= pausedUntil && (goingOn || heldUp.isEmpty())) {
      runner.accept(action);
      return;
    }
    heldUp.add(action);
    if (heldUp.size() == 1) {
      time.at(pausedUntil, this::goOn);
    }
  }

  private void goOn() {
    goingOn = true;
    while (alive && !heldUp.isEmpty() && time.nowNanos() >= pausedUntil) {
      runner.accept(heldUp.remove());
    }
    goingOn = false;
    if (alive && !heldUp.isEmpty()) {
      time.at(pausedUntil, this::goOn);
    }
  }
}
