package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.Effect;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.payload.UrgentPayloadRequest;
import io.hotshot4j.runtime.internal.pool.PayloadWait;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Delays a leader's build until missing payloads of its chain have arrived, if the pool has
 * transactions that it cannot propose without them. The wait takes at most a third of the time for
 * the build. On the application lane.
 */
final class LeaderPayloadWait {
  private final TransactionPool pool;
  private final BlockExecutionStrategy execution;
  private final Lane lane;
  private final BiConsumer<Block, Payload> supplied;
  private @Nullable Delayed delayed;

  private record Delayed(PayloadWait payloads, Runnable build) {}

  /** Creates the wait. {@code supplied} takes the payloads of undecided blocks, on any thread. */
  LeaderPayloadWait(
      TransactionPool pool,
      BlockExecutionStrategy execution,
      Lane lane,
      BiConsumer<Block, Payload> supplied) {
    this.pool = pool;
    this.execution = execution;
    this.lane = lane;
    this.supplied = supplied;
  }

  /** Runs a build now or after the wait. An earlier build that still waits is dropped. */
  void before(Effect.Build effect, Runnable build) {
    Delayed next = pool.beginWait(effect.parent()).map(it -> new Delayed(it, build)).orElse(null);
    delayed = next;
    if (next == null) {
      build.run();
      return;
    }
    execution.retrieveUrgently(
        new UrgentPayloadRequest(
            next.payloads().undecided(),
            effect.budgetNanos() / 3,
            next.payloads().isOver(),
            supplied,
            () -> lane.execute(() -> end(next))));
  }

  /** Ends the wait if the pool has now been given the last of the payloads. */
  void onPayload() {
    if (delayed != null && delayed.payloads().isOver().getAsBoolean()) {
      end(delayed);
    }
  }

  private void end(Delayed ended) {
    if (ended.equals(delayed)) {
      delayed = null;
      ended.build().run();
    }
  }
}
