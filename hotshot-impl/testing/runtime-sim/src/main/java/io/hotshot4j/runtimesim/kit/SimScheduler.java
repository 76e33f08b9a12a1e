package io.hotshot4j.runtimesim.kit;

import io.hotshot4j.runtimesim.kit.Dispatcher.Job;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import io.hotshot4j.support.internal.time.Scheduler;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The tasks of one simulated process, which are ordinary blocking code. An exception that escapes a
 * task is a violation. Any task may wait in any scheduler of its universe.
 */
public final class SimScheduler implements Scheduler {
  private static final Duration POLL = Duration.ofMillis(10);
  private static final Duration LONGEST_JOIN = Duration.ofHours(2);
  private static final long NEVER = Long.MAX_VALUE / 2;

  private final Universe universe;
  private final Dispatcher dispatcher;
  private final CloseableStack resources;
  private final SplittableRandom random;
  private final String name;

  /** Those of its own tasks, and those of other tasks in this scheduler. */
  private final Set<Wait> waits = new LinkedHashSet<>();

  private long pausedUntilNanos;
  private boolean isKilled;

  /** The first task of a simulation. */
  public interface Body {
    void run(SimScheduler time) throws Exception;
  }

  /** Thrown to a task that waits in the scheduler of another process, which has been killed. */
  public static final class Gone extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Gone(String process) {
      super("the process " + process + " has ended");
    }
  }

  private SimScheduler(
      Universe universe,
      Dispatcher dispatcher,
      CloseableStack resources,
      SplittableRandom random,
      String name) {
    this.universe = universe;
    this.dispatcher = dispatcher;
    this.resources = resources;
    this.random = random;
    this.name = name;
  }

  /** Runs a universe until the body returns, ends all tasks, and throws the first violation. */
  public static void run(Universe universe, Dice dice, Body body) {
    run(universe, dice, Duration.ofSeconds(30), body);
  }

  static void run(Universe universe, Dice dice, Duration patience, Body body) {
    Dispatcher dispatcher = new Dispatcher(universe);
    try (CloseableStack resources =
        new CloseableStack(e -> universe.found("exception", "cleaning up threw " + e, e))) {
      var time =
          new SimScheduler(
              universe,
              dispatcher,
              resources,
              new SplittableRandom(dice.number()),
              "the simulation");
      universe.time.after(0, () -> time.start("main", () -> time.runMain(body)));
      dispatcher.run(patience);
    }
    if (universe.violation().isPresent()) {
      throw universe.violation().get();
    }
  }

  private void runMain(Body body) {
    try {
      body.run(this);
    } catch (Exception e) {
      // Failure policy: it is a finding.
      dispatcher.report(name, e);
    }
    dispatcher.end();
  }

  /** Closes a resource once the simulation and all its tasks have ended. */
  public void atEnd(AutoCloseable resource) {
    resources.add(resource);
  }

  /** Returns the scheduler of a new process, which is independent of this one. */
  public SimScheduler process(String called) {
    return new SimScheduler(universe, dispatcher, resources, random.split(), called);
  }

  /**
   * Ends the process. Its blocked tasks unwind with an error, and the cleanup follows, before any
   * other task runs.
   */
  public void kill(Runnable cleanup) {
    isKilled = true;
    for (Wait wait : waits) {
      if (equals(wait.job.process)) {
        wait.end();
      } else {
        wait.until(0);
      }
    }
    dispatcher.next(cleanup);
  }

  /** Runs none of the process's tasks for a time. */
  public void pause(Duration time) {
    pausedUntilNanos = Math.max(pausedUntilNanos, deadline(time));
  }

  public boolean isAlive() {
    return !isKilled && !dispatcher.isOver();
  }

  /** Returns whether the caller is a task, which may block, and not a plain event. */
  public boolean mayBlock() {
    return dispatcher.current() != null;
  }

  /** Keeps a killed task from doing anything while it unwinds. */
  private @Nullable Job caller() {
    Job job = dispatcher.current();
    if (job != null && !job.process.isAlive()) {
      throw new Fibers.Killed();
    }
    return job;
  }

  @Override
  public long nanoTime() {
    caller();
    return universe.time.nowNanos();
  }

  @Override
  public long currentTimeMillis() {
    return NodeClock.EPOCH_MILLIS + nanoTime() / VirtualTime.MILLI;
  }

  @Override
  public RandomGenerator random() {
    caller();
    return random;
  }

  @Override
  public void onDefect(String task, RuntimeException defect) {
    dispatcher.report(task + " of " + name, defect);
  }

  private long deadline(Duration delay) {
    return universe.time.nowNanos() + Math.clamp(TimeUnit.NANOSECONDS.convert(delay), 0, NEVER);
  }

  /** Schedules an event that a pause delays and a kill cancels. */
  private void at(long nanos, Runnable event) {
    dispatcher.current();
    universe.time.at(
        nanos,
        () -> {
          if (universe.time.nowNanos() < pausedUntilNanos) {
            at(pausedUntilNanos, event);
          } else if (!isKilled) {
            event.run();
          }
        });
  }

  /** Runs a task after a delay. Tasks that are due at the same time start in order. */
  public void after(Duration delay, Runnable task) {
    at(deadline(delay), () -> dispatcher.runAs(new Job(this, name), task));
  }

  @Override
  public Task start(String task, Runnable code) {
    Started started = new Started(task);
    started.schedule(
        Duration.ZERO,
        () -> {
          code.run();
          started.ended.complete(true);
        });
    return started;
  }

  @Override
  public Task repeat(String task, Round round) {
    Started started = new Started(task);
    started.schedule(Duration.ZERO, () -> started.repeat(round));
    return started;
  }

  private final class Started implements Task {
    final Job job;
    final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    boolean isBetweenRounds;

    Started(String task) {
      job = new Job(SimScheduler.this, task + " of " + name);
    }

    void schedule(Duration delay, Runnable code) {
      at(
          deadline(delay),
          () -> {
            if (!ended.isDone()) {
              dispatcher.runAs(job, code);
            }
          });
    }

    void repeat(Round round) {
      try {
        isBetweenRounds = false;
        Duration delay = round.run();
        requireNoInterrupt();
        isBetweenRounds = true;
        schedule(delay, () -> repeat(round));
      } catch (InterruptedException _) {
        ended.complete(true);
      }
    }

    @Override
    public void stop() {
      if (job.equals(caller())) {
        Thread.currentThread().interrupt();
      } else if (isBetweenRounds || isKilled) {
        ended.complete(true);
      } else {
        job.isInterrupted = true;
        job.wake.run();
        join(ended);
      }
    }
  }

  /** One wait of the calling task. */
  private final class Wait {
    final Job job;
    boolean isOver;

    Wait() {
      Job caller = caller();
      if (caller == null) {
        throw new IllegalStateException(
            "only a task may wait, not an event or a loop of the engine");
      }
      job = caller;
    }

    void end() {
      if (!isOver) {
        isOver = true;
        dispatcher.resume(job);
      }
    }

    Wait until(long nanos) {
      job.process.at(nanos, this::end);
      return this;
    }

    Wait until(CompletableFuture<?> result) {
      var _ = result.whenComplete((_, _) -> until(0));
      return this;
    }

    Wait until(BooleanSupplier condition, Duration delay, Duration poll) {
      job.process.at(
          deadline(delay),
          () -> {
            if (isOver || condition.getAsBoolean()) {
              end();
            } else {
              until(condition, poll, poll);
            }
          });
      return this;
    }

    void block() {
      if (!isKilled) {
        waits.add(this);
        job.process.waits.add(this);
        dispatcher.block(job);
        waits.remove(this);
        job.process.waits.remove(this);
      }
      isOver = true;
      caller();
      if (isKilled) {
        throw new Gone(name);
      }
    }

    void blockInterruptibly() throws InterruptedException {
      if (!Thread.currentThread().isInterrupted()) {
        job.wake = () -> until(0);
        block();
      }
      isOver = true;
      requireNoInterrupt();
    }
  }

  private static void requireNoInterrupt() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    new Wait().until(deadline(time)).blockInterruptibly();
  }

  /** This is cheaper than a loop that sleeps, because plain events poll the condition. */
  @Override
  public boolean until(BooleanSupplier condition, Duration poll, Duration limit)
      throws InterruptedException {
    if (condition.getAsBoolean()) {
      return true;
    }
    new Wait().until(condition, poll, poll).until(deadline(limit)).blockInterruptibly();
    return condition.getAsBoolean();
  }

  @Override
  public <T> T await(Future<T> result, Duration limit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!result.isDone()) {
      Wait wait =
          result instanceof CompletableFuture<T> stage
              ? new Wait().until(stage)
              : new Wait().until(result::isDone, Duration.ZERO, POLL);
      wait.until(deadline(limit)).blockInterruptibly();
    }
    if (!result.isDone()) {
      throw new TimeoutException();
    }
    return result.get();
  }

  @Override
  public <T> T join(CompletableFuture<T> result) {
    if (!result.isDone()) {
      new Wait().until(result).until(deadline(LONGEST_JOIN)).block();
    }
    if (!result.isDone()) {
      universe.found(
          "deadlock",
          "a task has waited in " + name + " for " + LONGEST_JOIN.toHours() + " hours",
          null);
    }
    return joinWithoutLimit(result);
  }

  /** Like {@link #join}, for a future that need not ever complete. */
  public <T> T joinWithoutLimit(CompletableFuture<T> result) {
    if (!result.isDone()) {
      new Wait().until(result).block();
    }
    return result.join();
  }
}
