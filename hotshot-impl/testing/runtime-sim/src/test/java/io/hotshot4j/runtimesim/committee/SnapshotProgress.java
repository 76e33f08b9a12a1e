package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.sim.kit.Violation;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Checks that snapshots and pruning keep advancing: in a calm network, each honest node takes a
 * snapshot at or above a height, and prunes the blocks below that height.
 */
final class SnapshotProgress {
  private static final int MAX_INTERVALS = 4;

  /** Longer than a node keeps the blocks above a snapshot that a peer has asked for. */
  private static final Duration MAX_TIME = Duration.ofMinutes(3);

  private final World world;
  private final long height;
  private final long deadline;

  SnapshotProgress(World world, long height) {
    this.world = world;
    this.height = height;
    deadline = world.time.nanoTime() + MAX_TIME.toNanos();
  }

  /** Returns whether all have done so. Throws once they have had enough blocks and time. */
  boolean isComplete() throws IOException, DecodeException {
    boolean isOverdue =
        world.oracle.height() > height + MAX_INTERVALS * world.snapshotEvery
            && world.time.nanoTime() > deadline;
    for (Site site : world.honest()) {
      long snapshot = snapshotHeight(site);
      if (snapshot < height || !site.hasPruned(height - 1)) {
        Violation.unless(
            !isOverdue,
            "snapshots and pruning advance",
            () ->
                "at height %d, the snapshot of %s is at %d, and it %s block %d"
                    .formatted(
                        world.oracle.height(),
                        site,
                        snapshot,
                        site.hasPruned(height - 1) ? "has pruned" : "still has",
                        height - 1));
        return false;
      }
    }
    return true;
  }

  private static long snapshotHeight(Site site) throws IOException, DecodeException {
    Optional<Bytes> stored = site.snapshot();
    return stored.isEmpty()
        ? 0
        : SnapshotWithBlockRecord.decode(stored.get()).block().height().value();
  }
}
