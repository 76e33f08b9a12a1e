package io.hotshot4j.runtime.internal.repair;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.core.Input;
import io.hotshot4j.runtime.internal.application.ApplicationLane;
import io.hotshot4j.runtime.internal.application.DecidedBlockApplier;
import io.hotshot4j.runtime.internal.blocklog.BlockLogWriter;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.epochswitch.EpochSwitch;
import io.hotshot4j.runtime.internal.health.ReadinessTracker;
import io.hotshot4j.runtime.internal.history.HistoryBackfill;
import io.hotshot4j.runtime.internal.loop.ComponentNotification;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.runtime.internal.snapshot.SnapshotDownloadCoordinator;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import io.hotshot4j.runtime.internal.start.ApplicationStartup;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Lets a running node continue when all members have pruned the blocks that it needs. It restores a
 * later snapshot from another member and restarts its chain there. Its safety record stays.
 *
 * <p>The snapshot is stored first, the application restored next, and last the chain begins. After
 * a crash in between the next start finds a snapshot above its chain and does the rest ({@code
 * SnapshotJoin}).
 */
public final class SnapshotSync {
  /** The delay before a search that found no snapshot is repeated. */
  private static final long AGAIN_NANOS = 30_000_000_000L;

  /** How long a restore waits for running builds and validations, which may never complete. */
  private static final long RUNNING_CALLS_NANOS = 5_000_000_000L;

  private final Optional<String> objection;
  private final NodeContext node;
  private final ApplicationStartup startup;
  private final BlockLogReader log;
  private final SnapshotManager snapshots;
  private final ApplicationLane application;
  private final DecidedBlockApplier cursor;
  private final BlockLogWriter logWriter;
  private final ReplicaLoop loop;
  private final EpochSwitch epochSwitch;
  private final HistoryBackfill history;
  private final ReadinessTracker readiness;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private volatile @Nullable SnapshotDownloadCoordinator fetch;

  // On the replica thread.
  private boolean underway;
  private BlockHeight restoredHeight = BlockHeight.GENESIS;
  private long notBeforeNanos;
  private Optional<BlockHeight> sought = Optional.empty();
  private Optional<BlockHeight> told = Optional.empty();

  public SnapshotSync(
      NodeContext node,
      ApplicationStartup startup,
      BlockLogReader log,
      ApplicationLane application,
      DecidedBlockApplier cursor,
      BlockLogWriter logWriter,
      ReplicaLoop loop,
      EpochSwitch epochSwitch,
      HistoryBackfill history,
      ReadinessTracker readiness) {
    this.node = node;
    this.objection = node.components().objectionToSnapshots();
    this.startup = startup;
    this.log = log;
    this.snapshots = startup.snapshots();
    this.application = application;
    this.cursor = cursor;
    this.logWriter = logWriter;
    this.loop = loop;
    this.epochSwitch = epochSwitch;
    this.history = history;
    this.readiness = readiness;
  }

  /** Looks for a snapshot, because no peer has the blocks above a height. On the replica thread. */
  public void seek(BlockHeight decided) {
    readiness.onPruned(decided);
    boolean losesNothing =
        decided.equals(BlockHeight.GENESIS)
            && node.components().objectionToFirstSnapshot().isEmpty();
    if (objection.isPresent() && !losesNothing) {
      // If the height has changed since the last call, blocks are still arriving: do not warn.
      if (sought.equals(Optional.of(decided))) {
        tell(decided, "cannot continue from a snapshot: " + objection.get());
      }
      sought = Optional.of(decided);
    } else if (!underway && node.nanoTime() >= notBeforeNanos) {
      begin(decided, new CompletableFuture<>());
    }
  }

  /**
   * Looks for a snapshot at or above a decided block that neither the storage nor a member
   * supplies, unless a search is under way or the node cannot use one. On the replica thread.
   *
   * @param repaired ends the search if it completes first
   */
  void replace(BlockHeight unreadable, CompletableFuture<?> repaired) {
    if (objection.isEmpty() && !underway) {
      begin(new BlockHeight(unreadable.value() - 1), repaired);
    }
  }

  private void begin(BlockHeight above, CompletableFuture<?> needless) {
    underway = true;
    node.scheduling().detach("snapshot-sync", () -> run(above, needless));
  }

  /** Returns whether a snapshot search or restore is running. Runs on the replica thread. */
  boolean isUnderway() {
    return underway;
  }

  /** The height of the last snapshot that was restored, or genesis. On the replica thread. */
  BlockHeight restoredHeight() {
    return restoredHeight;
  }

  /** Warns that no reachable member retains the blocks above this height, once for each height. */
  private void tell(BlockHeight decided, String why) {
    if (!told.equals(Optional.of(decided))) {
      told = Optional.of(decided);
      node.reporter()
          .trouble(
              "no reachable member retains the blocks above height %s, and this node %s"
                      .formatted(decided, why)
                  + ". See doc/network/storage.md#pruning");
    }
  }

  private void ended(BlockHeight decided, boolean found) {
    underway = false;
    if (!found) {
      notBeforeNanos = node.nanoTime() + AGAIN_NANOS;
      tell(
          decided,
          "has not obtained a later snapshot; it will keep trying"
              + startup.peerSnapshots().ignoredOffer());
    }
  }

  /**
   * Passes a snapshot frame to the running search, and returns whether there is one. Any thread.
   */
  public boolean takes(PeerId from, Bytes frame) {
    SnapshotDownloadCoordinator waiting = fetch;
    if (waiting == null) {
      return false;
    }
    waiting.onFrame(from, frame);
    return true;
  }

  /** Ends a search. Any thread. */
  public void close() {
    closed.completeExceptionally(new IllegalStateException("closed"));
  }

  // ---------------------------------------------------------------- on a thread of its own

  private void run(BlockHeight decided, CompletableFuture<?> needless) {
    SnapshotDownloadCoordinator search =
        startup.peerSnapshots().fetch(decided, false, log::lastDecided);
    fetch = search;
    boolean found = false;
    try {
      search.start();
      Optional<SnapshotWithBlockRecord> own = own(decided);
      found = own.isPresent() && take(own.get(), decided);
      while (!found) {
        CompletableFuture<Optional<SnapshotWithBlockRecord>> next = search.next();
        await(CompletableFuture.anyOf(next, needless));
        if (!needless.isDone() && next.join().isEmpty()) {
          break;
        }
        found = needless.isDone() || take(next.join().orElseThrow(), decided);
      }
    } catch (IOException | RuntimeException e) {
      // Failure policy: reports the failure and keeps the node running, because a storage that
      // cannot store a snapshot may still be able to store blocks.
      if (!closed.isDone()) {
        node.reporter()
            .trouble(
                "cannot use another member's snapshot: "
                    + FailureText.describe(e)
                    + ". The node looks for another one");
      }
    } finally {
      fetch = null;
      search.close();
    }
    boolean done = found;
    loop.execute(() -> ended(decided, done));
  }

  /** The stored snapshot, if it covers a block in the node's own chain above this height. */
  private Optional<SnapshotWithBlockRecord> own(BlockHeight above) {
    BlockHeight decided = loop.status().decided().height();
    return !decided.isAfter(above)
        ? Optional.empty()
        : snapshots
            .load()
            .filter(record -> record.block().height().isAfter(above))
            .filter(record -> !record.block().height().isAfter(decided));
  }

  /** Restores a snapshot, and returns whether the search is over. */
  private boolean take(SnapshotWithBlockRecord record, BlockHeight decided) throws IOException {
    BlockHeight height = record.block().height();
    if (isFork(record)) {
      loop.execute(() -> restored(record));
      return true; // The replica halts on the fork, and the stored chain stays intact.
    }
    if (startup.peerSnapshots().objectionToOffer(log.lastDecided(), record.block()).isPresent()) {
      return false; // The log has grown since the offer.
    }
    BlockHeight applied = await(cursor.pause());
    if (!height.isAfter(applied)) {
      cursor.goOn(applied); // The blocks have come after all.
      return true;
    }
    Optional<SnapshotWithBlockRecord> own;
    try {
      own = snapshots.replaceBy(record);
    } catch (IOException | RuntimeException e) {
      cursor.goOn(applied);
      throw e;
    }
    await(suspended());
    history.suspend();
    if (!await(startup.restorer().restore(record)).isRestored()) {
      try {
        // The restore has failed, so put this node's own snapshot back, before the application
        // resumes and takes a newer one.
        snapshots.putBack(own);
      } finally {
        history.resume();
        cursor.goOn(applied);
        application.resume();
      }
      return false;
    }
    await(history.scheduleBelow(height));
    await(begun(record));
    history.resume();
    snapshots.onBegun(height);
    application.onRestored(
        height, block -> loop.post(new ComponentNotification.StateDiscarded(block)));
    cursor.onStateAfter(record.block());
    cursor.goOn(height);
    application.resume();
    node.reporter()
        .info(
            "continuing from the snapshot at height %s: no member retains the blocks above %s"
                .formatted(height, decided));
    return true;
  }

  /**
   * Suspends the application lane's use of the state. The future completes when the running builds
   * and validations have ended, or after 5 s.
   */
  private CompletableFuture<Void> suspended() {
    CompletableFuture<Void> idle = application.suspend();
    long latest = node.nanoTime() + RUNNING_CALLS_NANOS;
    loop.execute(() -> loop.timers().set(latest, () -> idle.complete(null)));
    return idle;
  }

  /**
   * Restarts the chain at the snapshot's block, unless the log already has that block. The future
   * completes once the restart is durable.
   */
  private CompletableFuture<Void> begun(SnapshotWithBlockRecord record) {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    loop.execute(() -> {
      BlockHeight height = record.block().height();
      restoredHeight = height;
      if (height.isAfter(loop.status().decided().height())) {
        if (!isFork(record)) {
          if (!record.block().leaf().epoch().equals(node.epochs().current().epoch())) {
            epochSwitch.jumpTo(record.block());
          }
          logWriter.beginAnew(record, () -> begun.complete(null));
        }
        restored(record);
      } else if (logWriter.waitsAtOrBelow(height)) {
        logWriter.beginAnew(record, () -> begun.complete(null));
      } else {
        begun.complete(null); // The log has the block already.
      }
    });
    return begun;
  }

  /** Returns whether the snapshot is above the last decided block but cannot descend from it. */
  private boolean isFork(SnapshotWithBlockRecord record) {
    Block decided = loop.status().decided();
    return record.block().height().isAfter(decided.height())
        && !record.block().view().isAfter(decided.view());
  }

  private void restored(SnapshotWithBlockRecord record) {
    loop.step(new Input.SnapshotRestored(record.block(), record.proof()));
  }

  /** Waits for a step, unless the node ends. */
  private <T> T await(CompletableFuture<T> step) {
    node.scheduling().await(CompletableFuture.anyOf(step, closed));
    return step.join();
  }
}
