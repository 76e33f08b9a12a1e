package io.hotshot4j.runtimesim.disk;

import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.storage.internal.WriteExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The writing thread of a storage in virtual time: a round takes as long as the disk says. */
public final class SimWriting implements WriteExecutor {
  private static final BooleanSupplier NOTHING = () -> true;

  private final Universe universe;
  private final LongSupplier latencyNanos;
  private final Consumer<CompletableFuture<Void>> waiting;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private BooleanSupplier round = NOTHING;
  private boolean scheduled;
  private long generation;
  private boolean inRound;
  private boolean dead;

  /** With what says how long a round takes. */
  public SimWriting(Universe universe, LongSupplier latencyNanos) {
    this(universe, latencyNanos, universe.fibers::await);
  }

  /** The same for a storage that is not closed on a fiber. */
  public SimWriting(
      Universe universe, LongSupplier latencyNanos, Consumer<CompletableFuture<Void>> waiting) {
    this.waiting = waiting;
    this.universe = universe;
    this.latencyNanos = latencyNanos;
  }

  @Override
  public void start(BooleanSupplier rounds) {
    round = rounds;
  }

  @Override
  public void wake() {
    if (!scheduled && !dead) {
      schedule();
    }
  }

  private void schedule() {
    scheduled = true;
    long mine = ++generation;
    universe.time.after(
        latencyNanos.getAsLong(),
        () -> {
          if (mine == generation) {
            run();
          }
        });
  }

  /** The disk hangs no longer: a round that waits for it takes as long as the disk says now. */
  public void resume() {
    if (scheduled) {
      schedule();
    }
  }

  private void run() {
    scheduled = false;
    if (dead || ended.isDone()) {
      return;
    }
    inRound = true;
    boolean more = round.getAsBoolean();
    inRound = false;
    if (!more) {
      ended.complete(null);
    }
  }

  @Override
  public void awaitEnd() {
    if (!inRound) {
      waiting.accept(ended);
    }
  }

  /** The process is gone. */
  public void kill() {
    dead = true;
  }

  public boolean hasEnded() {
    return ended.isDone();
  }
}
