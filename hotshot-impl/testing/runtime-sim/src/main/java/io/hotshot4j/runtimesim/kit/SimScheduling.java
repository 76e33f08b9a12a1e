package io.hotshot4j.runtimesim.kit;

import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Time and threads of one incarnation of a node, in virtual time: each loop takes its turns as
 * events, after delays that the seed draws, so that lanes race each other in every order.
 */
public final class SimScheduling implements Scheduling {
  private final Universe universe;
  private final Dice dice;
  private final NodeClock clock;
  private final long mostDelayNanos;
  private final List<SimLoop> loops = new ArrayList<>();
  private final List<Fibers.Fiber> fibers = new ArrayList<>();
  private final List<Fibers.Fiber> own = new ArrayList<>();
  private boolean inTurn;
  private boolean dead;
  private long nonces;
  private int maxRemembered = Integer.MAX_VALUE;
  private long heapBytes = Long.MAX_VALUE;
  private long replicaPauseNanos;
  private long pausedUntilNanos;

  /**
   * For one incarnation.
   *
   * @param mostDelayNanos longest time a thread that may run waits for a core
   */
  public SimScheduling(Universe universe, Dice dice, NodeClock clock, long mostDelayNanos) {
    this.universe = universe;
    this.dice = dice;
    this.clock = clock;
    this.mostDelayNanos = mostDelayNanos;
  }

  /** Limits the node's duplicate filter. Must be called before the node starts. */
  public void limitRememberedTransactions(int most) {
    maxRemembered = most;
  }

  @Override
  public int rememberedTransactions(int configured) {
    return Math.min(configured, maxRemembered);
  }

  /** Sets the heap that the node believes to have, which is otherwise unlimited. */
  public void limitHeap(long bytes) {
    heapBytes = bytes;
  }

  @Override
  public long heapBytes() {
    return heapBytes;
  }

  @Override
  public long nanoTime() {
    return clock.nanoTime();
  }

  @Override
  public long wallMillis() {
    return clock.wallMillis();
  }

  /** Depends only on the seed, because it determines the order in which snapshots are tried. */
  @Override
  public Hash nonce() {
    return new CanonicalWriter(16).i64(universe.time.nowNanos()).i64(nonces++).sha256();
  }

  @Override
  public Loop loop(String name, Turn turn, Consumer<Throwable> onFailure) {
    SimLoop loop = new SimLoop(name, turn, onFailure);
    loops.add(loop);
    return loop;
  }

  /** Draws no delays, so that observing a node does not change the run of a seed. */
  @Override
  public Loop backgroundLoop(String name, Turn turn, Consumer<Throwable> onFailure) {
    SimLoop loop = new SimLoop(name, turn, onFailure);
    loop.punctual = true;
    loops.add(loop);
    return loop;
  }

  @Override
  public void detach(String name, Runnable task) {
    universe.time.after(
        delay(),
        () -> {
          if (!dead) {
            Fibers.Fiber fiber = universe.fibers.create(name, task);
            own.add(fiber);
            begin(fiber);
          }
        });
  }

  /** Runs something on a thread of the host's, which ends with this process. */
  public void onHostThread(String name, Runnable task) {
    if (!dead) {
      begin(universe.fibers.create(name, task));
    }
  }

  private void begin(Fibers.Fiber fiber) {
    fibers.add(fiber);
    fiber.begin();
  }

  @Override
  public <T> T await(CompletableFuture<T> future) {
    return universe.fibers.await(future);
  }

  /** The wait is short, so that a thread which is blocked still counts as a leak. */
  @Override
  public void awaitThreads() {
    Fibers.Fiber current = universe.fibers.current();
    if (current != null && own.stream().anyMatch(each -> each != current && !each.hasEnded())) {
      CompletableFuture<Void> over = new CompletableFuture<>();
      universe.time.after(VirtualTime.MILLI, () -> over.complete(null));
      await(over);
    }
  }

  @Override
  public boolean isOwnThread() {
    Fibers.Fiber fiber = universe.fibers.current();
    return fiber == null ? inTurn : own.contains(fiber);
  }

  /** Makes the replica's loop wait this long before each turn, as on a host that is too slow. */
  public void slowDownReplica(long pauseNanos) {
    replicaPauseNanos = pauseNanos;
  }

  /** Runs no loop for a time. */
  public void pause(long nanos) {
    pausedUntilNanos = Math.max(pausedUntilNanos, universe.time.nowNanos() + nanos);
  }

  /** Keeps the loop that is running from its next turn for a time, as a blocking call does. */
  public void occupy(long nanos) {
    for (SimLoop loop : loops) {
      if (loop.running) {
        loop.occupiedUntilNanos = universe.time.nowNanos() + nanos + 1;
      }
    }
  }

  /** The process is gone: nothing of it runs any more. */
  public void kill() {
    dead = true;
    fibers.forEach(Fibers.Fiber::kill);
  }

  /** Describes the tasks that still run although the node has ended. */
  public List<String> leftovers() {
    List<String> left = new ArrayList<>();
    loops.stream()
        .filter(loop -> loop.started && !loop.closed)
        .forEach(loop -> left.add("loop " + loop.name));
    fibers.stream().filter(fiber -> !fiber.hasEnded()).forEach(_ -> left.add("a thread"));
    return left;
  }

  private long delay() {
    // Mostly at once, now and then a thread waits for its core as long as it may have to.
    return dice.chance(0.9)
        ? dice.between(0, mostDelayNanos / 20)
        : dice.between(0, mostDelayNanos);
  }

  private final class SimLoop implements Loop {
    private final String name;
    private final Turn turn;
    private final Consumer<Throwable> onFailure;
    private boolean punctual;
    private boolean started;
    private boolean running;
    private boolean woken;
    private boolean closed;
    private long generation;
    private long dueNanos = Long.MAX_VALUE;
    private long occupiedUntilNanos;

    SimLoop(String name, Turn turn, Consumer<Throwable> onFailure) {
      this.name = name;
      this.turn = turn;
      this.onFailure = onFailure;
    }

    @Override
    public void start() {
      started = true;
      schedule(delay());
    }

    @Override
    public void wake() {
      if (running) {
        woken = true;
      } else if (started) {
        schedule(delay());
      }
    }

    @Override
    public void close() {
      closed = true;
    }

    private long delay() {
      long pause = name.equals("replica") ? replicaPauseNanos : 0;
      return punctual ? 0 : pause + SimScheduling.this.delay();
    }

    private void schedule(long nanos) {
      long due = universe.time.nowNanos() + nanos;
      if (due >= dueNanos) {
        return;
      }
      dueNanos = due;
      long mine = ++generation;
      universe.time.at(
          due,
          () -> {
            if (mine == generation && !closed && !dead) {
              dueNanos = Long.MAX_VALUE;
              run();
            }
          });
    }

    private void run() {
      long waitNanos = Math.max(pausedUntilNanos, occupiedUntilNanos) - universe.time.nowNanos();
      if (waitNanos > 0) {
        schedule(waitNanos);
        return;
      }
      running = true;
      woken = false;
      inTurn = true;
      long next;
      try {
        next = turn.run();
      } catch (Fibers.Killed _) {
        return;
      } catch (Throwable e) {
        // Failure policy: as a real loop, which hands over whatever comes out of a turn.
        closed = true;
        onFailure.accept(e);
        return;
      } finally {
        inTurn = false;
      }
      running = false;
      if (next == 0 || woken) {
        schedule(delay());
      } else if (next != Turn.IDLE) {
        schedule(clock.virtualNanos(next) + delay());
      }
    }
  }
}
