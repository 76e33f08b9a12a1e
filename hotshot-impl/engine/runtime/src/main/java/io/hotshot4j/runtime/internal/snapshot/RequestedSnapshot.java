package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Follows a snapshot that the host has asked for, by polling. On the application lane. */
public final class RequestedSnapshot {
  private static final long MAX_WAIT_NANOS = 60_000_000_000L;

  private final SnapshotManager snapshots;
  private final long height;
  private long busyNanos;

  public RequestedSnapshot(SnapshotManager snapshots, BlockHeight applied) {
    this.snapshots = snapshots;
    this.height = snapshots.request(applied);
    this.busyNanos = snapshots.now();
  }

  /** Completes the result once the snapshot is on offer or has failed. */
  public void report(CompletableFuture<BlockHeight> result) {
    boolean isTaking = snapshots.isTaking(); // Read first: it ends after the height has risen.
    if (snapshots.newestHeight() >= height) {
      result.complete(new BlockHeight(snapshots.newestHeight()));
    } else if (isTaking) {
      busyNanos = snapshots.now();
    } else if (snapshots.requested == SnapshotManager.NONE) {
      result.completeExceptionally(new HotShotException(snapshots.lastTrouble));
    } else if (snapshots.now() - busyNanos > MAX_WAIT_NANOS) {
      snapshots.requested = SnapshotManager.NONE;
      result.completeExceptionally(
          new HotShotException(
              "For 60 s, the application has been busy or has had no block that allows a snapshot"));
    }
  }

  /** Returns whether the snapshot waits only for a block after which it can be taken. */
  public boolean isWaiting() {
    return snapshots.requested > snapshots.newestHeight() && !snapshots.isTaking();
  }

  /** Tries the last applied block, because a halted network decides no other. */
  public CompletionStage<Void> tryAt(BlockHeight applied, BlockLogReader log) {
    try {
      var block = log.decidedBlock(applied).filter(_ -> applied.value() > 0);
      return block.isPresent()
          ? snapshots.takeIfDue(block.get(), applied)
          : CompletableFuture.allOf();
    } catch (UncheckedIOException _) {
      return CompletableFuture.allOf(); // The next block serves instead.
    }
  }
}
