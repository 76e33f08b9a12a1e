package io.hotshot4j.runtimesim.kit;

import io.hotshot4j.sim.kit.Violation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the events of a universe on a pool of threads, one thread at a time. A task runs inside an
 * event. Only if it blocks does it keep its thread, and another thread continues with the events.
 */
final class Dispatcher {
  private static final int MAX_EVENTS_AT_ONE_TIME = 1_000_000;

  private final Universe universe;
  private final Deque<Carrier> idle = new ArrayDeque<>();
  private final Set<Job> blocked = new LinkedHashSet<>();

  /** Steps that precede the next event. */
  private final Deque<Runnable> ready = new ArrayDeque<>();

  private final Semaphore finished = new Semaphore(0);
  private volatile Carrier running = new Carrier();
  private @Nullable Job current;
  private boolean isOver;
  private int eventsAtThisTime;

  /** The state of a task. */
  static final class Job {
    final SimScheduler process;
    final String name;
    boolean isInterrupted;

    /** Ends its current wait early. */
    Runnable wake = () -> {};

    private @Nullable Carrier carrier;

    Job(SimScheduler process, String name) {
      this.process = process;
      this.name = name;
    }
  }

  private final class Carrier {
    final Semaphore turn = new Semaphore(0);
    final Thread thread = Thread.ofPlatform().name("simulation").daemon().unstarted(this::work);
    boolean isDismissed;

    void takeOver() {
      running = this;
      if (thread.getState() == Thread.State.NEW) {
        thread.start();
      } else {
        turn.release();
      }
    }

    private void work() {
      while (!isDismissed) {
        if (!ready.isEmpty()) {
          attempt("a cleanup", ready.remove());
        } else if (!isOver) {
          runEvent();
        } else if (!blocked.isEmpty()) {
          resume(blocked.iterator().next());
        } else {
          idle.push(this);
          idle.forEach(Carrier::dismiss);
          finished.release();
        }
      }
    }

    private void dismiss() {
      isDismissed = true;
      turn.release();
    }
  }

  Dispatcher(Universe universe) {
    this.universe = universe;
  }

  /**
   * Runs events until {@link #end} or a violation, and then unwinds all jobs.
   *
   * @param patience how long an event may wait in real time
   */
  void run(Duration patience) {
    running.takeOver();
    try {
      long before = -1;
      while (!finished.tryAcquire(patience.toNanos(), TimeUnit.NANOSECONDS)) {
        Thread thread = running.thread;
        long waitsIn = thread.getState() == Thread.State.RUNNABLE ? -1 : universe.time.events();
        if (waitsIn >= 0 && waitsIn == before) {
          Throwable where = new IllegalStateException("the thread is " + thread.getState());
          where.setStackTrace(thread.getStackTrace());
          universe.found(
              "deadlock",
              "code waits outside its scheduler, or for a lock that a waiting task holds",
              where);
          return;
        }
        before = waitsIn;
      }
      for (Carrier carrier : idle) {
        carrier.thread.join();
      }
    } catch (InterruptedException e) {
      universe.found("interrupt", "the simulation was interrupted", e);
      Thread.currentThread().interrupt();
    }
  }

  private void runEvent() {
    if (universe.violation().isPresent()) {
      end();
      return;
    }
    long before = universe.time.nowNanos();
    attempt(
        "an event",
        () ->
            Violation.unless(universe.time.runNext(), "deadlock", () -> "all tasks wait for ever"));
    eventsAtThisTime = universe.time.nowNanos() == before ? eventsAtThisTime + 1 : 0;
    if (eventsAtThisTime > MAX_EVENTS_AT_ONE_TIME) {
      universe.found("livelock", "tasks repeat without letting time pass", null);
    }
  }

  private void attempt(String name, Runnable code) {
    try {
      code.run();
    } catch (Fibers.Killed _) {
      // It was meant to end.
    } catch (Throwable e) {
      // Failure policy: it is a finding.
      report(name, e);
    }
  }

  /** Records an exception as a finding, unless a killed job throws it while it unwinds. */
  void report(String name, Throwable failure) {
    if (current != null && !current.process.isAlive()) {
      return;
    }
    if (failure instanceof Violation violation) {
      universe.found(violation);
    } else {
      universe.found("exception", name + " threw " + failure, failure);
    }
  }

  /** Runs code of a job, as the last action of an event. */
  void runAs(Job job, Runnable code) {
    enter(job);
    attempt(job.name, code);
    leave(job);
  }

  private void enter(Job job) {
    current = job;
    if (job.isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void leave(Job job) {
    current = null;
    job.isInterrupted = Thread.interrupted();
  }

  /** Blocks the current job until it is resumed. */
  void block(Job job) {
    Carrier own = running;
    job.carrier = own;
    blocked.add(job);
    leave(job);
    (idle.isEmpty() ? new Carrier() : idle.pop()).takeOver();
    own.turn.acquireUninterruptibly();
    enter(job);
  }

  void resume(Job job) {
    if (blocked.remove(job)) {
      ready.add(() -> yieldTo(Objects.requireNonNull(job.carrier)));
    }
  }

  private void yieldTo(Carrier next) {
    Carrier own = running;
    idle.push(own);
    next.takeOver();
    own.turn.acquireUninterruptibly();
  }

  /** Runs a step after the jobs that have been resumed so far, and before the next event. */
  void next(Runnable step) {
    ready.add(step);
  }

  /** Returns the running job; null in a plain event. Refuses other threads until the end. */
  @Nullable Job current() {
    if (!isOver && !Thread.currentThread().equals(running.thread)) {
      var misuse =
          new IllegalStateException(
              "the thread " + Thread.currentThread().getName() + " is not part of the simulation");
      universe.found("thread", "a real thread has called a simulated scheduler", misuse);
      throw misuse;
    }
    return current;
  }

  void end() {
    isOver = true;
  }

  boolean isOver() {
    return isOver;
  }
}
