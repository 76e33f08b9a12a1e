package io.hotshot4j.runtimesim.load;

import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Makes an application's calls take virtual time, one after the other. */
final class CallTime {
  private final VirtualTime time;
  private final LongConsumer occupy;
  private long busyUntilNanos;

  /**
   * Creates the clock of one application.
   *
   * @param occupy blocks the calling thread for a time, or does nothing if another one does the
   *     work
   */
  CallTime(VirtualTime time, LongConsumer occupy) {
    this.time = time;
    this.occupy = occupy;
  }

  /** Returns the time at which the work so far ends. */
  long nanoTime() {
    return Math.max(busyUntilNanos, time.nowNanos());
  }

  /** Adds work to the current call. */
  void spend(long nanos) {
    busyUntilNanos = nanoTime() + nanos;
  }

  /** Makes a call, and delays its result or failure until all work so far is done. */
  <T> CompletionStage<T> call(Supplier<CompletionStage<T>> call) {
    CompletionStage<T> stage = CompletionStages.called(call);
    long nanos = busyUntilNanos - time.nowNanos();
    if (nanos > 0) {
      occupy.accept(nanos);
    }
    return after(nanos, stage);
  }

  /** Delays a stage without occupying the application, as a database's commit does. */
  <T> CompletionStage<T> after(long nanos, CompletionStage<T> stage) {
    if (nanos <= 0) {
      return stage;
    }
    CompletableFuture<Boolean> over = new CompletableFuture<>();
    time.after(nanos, () -> over.complete(true));
    return over.thenCompose(_ -> stage);
  }
}
