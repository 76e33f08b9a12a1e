package io.hotshot4j.engine;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.support.internal.json.JsonException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Passes decided blocks, and the heights settled on L1, to the {@link Worker} thread, which updates
 * the execution client. Thread-safe.
 */
final class Decisions {
  private final Follower follower;
  private final Worker worker;
  private final StallWatch stalls;
  private final HeadStart headStart;
  private final Positions positions;
  private final RelayedPool pool;

  /**
   * The highest HotShot height settled on L1 that the execution client has not been told about yet;
   * 0 if there is none.
   */
  private final AtomicLong settled = new AtomicLong();

  // The height at which the node resumed, and whether the worker has started. Both are guarded by
  // this, as is the follower until the worker starts.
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

  /**
   * Records the height of the node's last decided block at startup; processing continues after it.
   */
  synchronized void resume(BlockHeight lastDecided) {
    follower.record(lastDecided, Optional.empty());
    positions.resume(lastDecided);
    resumed = lastDecided;
  }

  /**
   * Starts the {@link Worker}. Throws if the node has pruned the block whose header records how far
   * the chain has followed L1.
   */
  synchronized void start() {
    try {
      var _ = positions.decided();
    } catch (UncheckedIOException _) {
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

  /**
   * Skips ahead to {@code at}, the block of a restored snapshot, unless the node has already
   * reached that height.
   */
  synchronized CompletableFuture<?> restore(Block at) {
    if (isStarted) {
      return worker.run(() -> {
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
    embedded.ifPresent(_ -> stalls.onProgress());
    embedded.flatMap(it -> it.block().l1Entry()).ifPresent(pool::force);
    return worker.ensure(() -> {
      if (embedded.isPresent()) {
        follower.announce(embedded.get());
        headStart.consider();
      }
      settle();
    });
  }

  void onSettled(BlockHeight height) {
    settled.accumulateAndGet(height.value(), Math::max);
    var _ = worker.call(() -> worker.ensure(this::settle));
  }

  private void settle() throws JsonException {
    long height = settled.get();
    if (height > 0 && height <= follower.height().value()) {
      settled.compareAndSet(height, 0);
      follower.settle(new BlockHeight(height));
    }
  }
}
