package io.hotshot4j.engine;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.support.internal.json.JsonException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Passes what the node decides, and what L1 settles, to the worker thread. Thread-safe. */
final class Decisions {
  private final Follower follower;
  private final Worker worker;
  private final StallWatch stalls;
  private final HeadStart headStart;
  private final Positions positions;
  private final RelayedPool pool;

  /** The height that L1 has settled, until the client is told. */
  private final AtomicLong settled = new AtomicLong();

  // Guarded by this, as is the follower until the worker starts.
  private BlockHeight resumed = BlockHeight.GENESIS;
  private boolean isStarted;

  Decisions(Parts parts, StallWatch stalls, HeadStart headStart, RelayedPool pool) {
    this.positions = parts.positions();
    this.pool = pool;
    this.follower = parts.follower();
    this.worker = parts.worker();
    this.stalls = stalls;
    this.headStart = headStart;
  }

  /** Resumes after the node's last decided block. */
  synchronized void resume(BlockHeight lastDecided) {
    follower.record(lastDecided, Optional.empty());
    positions.resume(lastDecided);
    resumed = lastDecided;
  }

  /** Starts the worker. Throws if the node lacks the block that holds the L1 position. */
  synchronized void start() {
    try {
      var unused = positions.decided();
    } catch (UncheckedIOException e) {
      // The block is damaged. Synchronization reports that, and the next block reads it again.
    }
    isStarted = true;
    worker.start();
  }

  /**
   * Returns whether the node is replaying this decided block during its start, as it does if a
   * wrapping application resumes lower. Such a block must not wait for the worker, which starts
   * only when the node is attached.
   */
  synchronized boolean isReplayed(BlockHeight height) {
    return !isStarted && !height.isAfter(resumed);
  }

  /** Continues after the block of a snapshot, unless the node is past that block already. */
  synchronized CompletableFuture<?> restore(Block at) {
    if (isStarted) {
      return worker.run(
          () -> {
            if (at.height().isAfter(follower.height())) {
              follower.skipTo(at);
              positions.onDecided(at);
              stalls.onProgress();
              worker.synchronize();
            }
            return at;
          });
    }
    if (at.height().isAfter(resumed)) {
      follower.skipTo(at);
      positions.onDecided(at);
      resumed = at.height();
    }
    return CompletableFuture.completedFuture(at);
  }

  CompletableFuture<Void> onDecide(DecidedBlock block) {
    return worker.run(() -> decide(block)).thenCompose(done -> done);
  }

  private CompletableFuture<Void> decide(DecidedBlock block) {
    if (!block.height().isAfter(follower.height())) {
      return CompletableFuture.completedFuture(null);
    }
    Optional<EmbeddedExecutionBlock> embedded = DecidedChain.carried(block);
    follower.record(block.height(), embedded);
    positions.onDecided(block.block());
    embedded.ifPresent(any -> stalls.onProgress());
    embedded.flatMap(it -> it.block().l1Entry()).ifPresent(pool::force);
    return worker.ensure(
        () -> {
          if (embedded.isPresent()) {
            follower.announce(embedded.get());
            headStart.consider();
          }
          settle();
        });
  }

  void onSettled(BlockHeight height) {
    settled.accumulateAndGet(height.value(), Math::max);
    var unused = worker.call(() -> worker.ensure(this::settle));
  }

  private void settle() throws JsonException {
    long height = settled.get();
    if (height > 0 && height <= follower.height().value()) {
      settled.compareAndSet(height, 0);
      follower.settle(new BlockHeight(height));
    }
  }
}
