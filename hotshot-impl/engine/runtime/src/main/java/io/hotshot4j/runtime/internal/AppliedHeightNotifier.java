package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.internal.application.ApplicationLane;
import io.hotshot4j.runtime.internal.application.DecidedBlockApplier;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.epochswitch.PendingEpochChangeTracker;
import io.hotshot4j.runtime.internal.health.StallDetector;
import io.hotshot4j.runtime.internal.loop.VoteBackpressure;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Records the applied height, and notifies the parts that depend on it. */
final class AppliedHeightNotifier implements DecidedBlockApplier.Listener {
  private final NodeContext node;
  private final ApplicationLane application;
  private final StallDetector stalls;
  private final PendingEpochChangeTracker change;
  private final VoteBackpressure votes;
  private final Consumer<BlockHeight> betweenBlocks;
  private final BlockHeight replayTo;
  private final CompletableFuture<Void> replayed = new CompletableFuture<>();
  private volatile BlockHeight applied;

  AppliedHeightNotifier(
      NodeContext node,
      ApplicationLane application,
      StallDetector stalls,
      PendingEpochChangeTracker change,
      VoteBackpressure votes,
      Consumer<BlockHeight> betweenBlocks,
      BlockHeight applied,
      BlockHeight replayTo) {
    this.node = node;
    this.application = application;
    this.stalls = stalls;
    this.change = change;
    this.votes = votes;
    this.betweenBlocks = betweenBlocks;
    this.applied = applied;
    this.replayTo = replayTo;
    if (!replayTo.isAfter(applied)) {
      replayed.complete(null);
    }
  }

  /** Returns the applied height. Thread-safe. */
  BlockHeight get() {
    return applied;
  }

  /** Completes once the application has the blocks that were stored before this start. */
  CompletableFuture<Void> replayed() {
    return replayed;
  }

  @Override
  public void onStored(BlockHeight height) {
    votes.onStored(height);
  }

  @Override
  public void onStateAfter(Block block) {
    node.parents().add(block.leaf());
    stalls.onApplied(block);
    change.onApplied(block);
  }

  @Override
  public void onApplied(BlockHeight height) {
    applied = height;
    votes.onApplied(height);
    application.onApplied(height);
    betweenBlocks.accept(height);
    if (!replayed.isDone() && !replayTo.isAfter(height)) {
      replayed.complete(null);
    }
  }

  @Override
  public void onLateDelivered(Block block, Payload payload) {
    application.onRetrieved(block, payload);
  }

  @Override
  public void onFailure(Throwable cause) {
    if (!replayed.completeExceptionally(cause)) {
      node.fail(cause);
    }
  }
}
