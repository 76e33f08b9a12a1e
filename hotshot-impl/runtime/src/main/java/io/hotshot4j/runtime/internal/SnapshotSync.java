package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.core.Input;
import io.hotshot4j.runtime.internal.apply.ApplyCursor;
import io.hotshot4j.runtime.internal.record.SnapshotRecord;
import io.hotshot4j.runtime.internal.snapshot.Restorer;
import io.hotshot4j.runtime.internal.snapshot.SnapshotFetch;
import io.hotshot4j.runtime.internal.snapshot.Snapshots;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Lets a running node go on that needs blocks which nobody keeps any more: it takes the
 * application's state after a later one from another member, and its chain begins anew there. The
 * record of what it has signed stays.
 *
 * <p>The snapshot is stored first, the application restored next, and last the chain begins. After
 * a crash in between the next start finds a snapshot above its chain and does the rest ({@code
 * Joining}).
 */
final class SnapshotSync {
  /** How long a search that found nothing is not repeated. */
  private static final long AGAIN_NANOS = 30_000_000_000L;

  private final Optional<String> objection;
  private final NodeContext node;
  private final Startup startup;
  private final Snapshots snapshots;
  private final ApplyCursor cursor;
  private final Decisions decisions;
  private final ReplicaLoop loop;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private volatile @Nullable SnapshotFetch fetch;

  // On the replica thread.
  private boolean underway;
  private long notBeforeNanos;
  private Optional<BlockHeight> sought = Optional.empty();
  private Optional<BlockHeight> told = Optional.empty();

  /** Of one node. */
  SnapshotSync(
      NodeContext node,
      Startup startup,
      Snapshots snapshots,
      ApplyCursor cursor,
      Decisions decisions,
      ReplicaLoop loop) {
    this.node = node;
    this.objection = objection(node.components);
    this.startup = startup;
    this.snapshots = snapshots;
    this.cursor = cursor;
    this.decisions = decisions;
    this.loop = loop;
  }

  /** Why a node cannot do this, if so. */
  private static Optional<String> objection(NodeComponents components) {
    if (!(components.application() instanceof SnapshotApplication)) {
      return Optional.of("its application does not support snapshots");
    }
    if (components.custody().isDispersed()) {
      return Optional.of("snapshots are not supported with dispersed payloads");
    }
    if (!components.storage().canBeginAnew()) {
      return Optional.of("its storage does not support beginAnew");
    }
    return components.options().retainedBlocks() == NodeOptions.RETAIN_ALL
        ? Optional.of("it is configured to retain all blocks")
        : Optional.empty();
  }

  /** Nobody has the blocks above a height. On the replica thread. */
  void seek(BlockHeight decided) {
    Optional<Restorer> restorer = startup.restorer();
    if (objection.isPresent() || restorer.isEmpty()) {
      if (sought.equals(Optional.of(decided))) { // Else some come, if slowly.
        tell(decided, "cannot continue from a snapshot: " + objection.orElse(""));
      }
      sought = Optional.of(decided);
    } else if (!underway && node.scheduling.nanoTime() >= notBeforeNanos) {
      underway = true;
      node.scheduling.detach("snapshot-sync", () -> run(decided, restorer.get()));
    }
  }

  /** Once for each height. */
  private void tell(BlockHeight decided, String why) {
    if (!told.equals(Optional.of(decided))) {
      told = Optional.of(decided);
      node.reports.trouble(
          "no reachable member retains the blocks above height %s, and this node %s"
              .formatted(decided, why));
    }
  }

  private void ended(BlockHeight decided, boolean found) {
    underway = false;
    if (!found) {
      notBeforeNanos = node.scheduling.nanoTime() + AGAIN_NANOS;
      tell(decided, "has not obtained a later snapshot; it will keep trying");
    }
  }

  /** Whether a frame is part of a snapshot that is awaited, and taken. Any thread. */
  boolean takes(PeerId from, Bytes frame) {
    SnapshotFetch waiting = fetch;
    if (waiting == null) {
      return false;
    }
    waiting.onFrame(from, frame);
    return true;
  }

  /** Ends a search. Any thread. */
  void close() {
    closed.completeExceptionally(new IllegalStateException("closed"));
  }

  // ---------------------------------------------------------------- on a thread of its own

  private void run(BlockHeight decided, Restorer restorer) {
    SnapshotFetch search = startup.fetch(decided);
    fetch = search;
    boolean found = false;
    try {
      search.start();
      Optional<SnapshotRecord> next = await(search.next());
      while (next.isPresent() && !found) {
        found = take(next.get(), decided, restorer);
        next = found ? next : await(search.next());
      }
    } catch (IOException | RuntimeException e) {
      // Failure policy: a storage that cannot keep a snapshot may be good for everything else.
      if (!closed.isDone()) {
        node.reports.trouble("cannot use another member's snapshot: " + e);
      }
    } finally {
      fetch = null;
      search.close();
    }
    boolean done = found;
    loop.execute(() -> ended(decided, done));
  }

  /** Whether the node can go on now. */
  private boolean take(SnapshotRecord record, BlockHeight decided, Restorer restorer)
      throws IOException {
    BlockHeight height = record.block().height();
    if (isFork(record)) {
      loop.execute(() -> restored(record));
      return true; // The replica stops on it, and nothing of the own chain is given up.
    }
    BlockHeight applied = await(cursor.pause());
    if (!height.isAfter(applied)) {
      cursor.goOn(applied); // The blocks have come after all.
      return true;
    }
    Optional<SnapshotRecord> own;
    try {
      own = snapshots.replaceBy(record);
    } catch (IOException | RuntimeException e) {
      cursor.goOn(applied);
      throw e;
    }
    if (!await(restorer.restored(record))) {
      try {
        snapshots.putBack(own); // Before the application takes one that is newer.
      } finally {
        cursor.goOn(applied);
      }
      return false;
    }
    await(begun(record));
    snapshots.onBegun(height);
    cursor.goOn(height);
    node.reports.info(
        "continuing from the snapshot at height %s: no member retains the blocks above %s"
            .formatted(height, decided));
    return true;
  }

  /** Completes once the chain has begun anew, and that is durable. */
  private CompletableFuture<Void> begun(SnapshotRecord record) {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    loop.execute(
        () -> {
          if (record.block().height().isAfter(loop.status().decided().height())) {
            if (!isFork(record)) {
              decisions.beginAnew(record, () -> begun.complete(null));
            }
            restored(record);
          } else {
            begun.complete(null); // It is in the log already: the blocks have come meanwhile.
          }
        });
    return begun;
  }

  /**
   * Whether the own last block is final and cannot be below that of the snapshot, which is, too.
   */
  private boolean isFork(SnapshotRecord record) {
    Block decided = loop.status().decided();
    return record.block().height().isAfter(decided.height())
        && !record.block().view().isAfter(decided.view());
  }

  private void restored(SnapshotRecord record) {
    loop.step(new Input.SnapshotRestored(record.block(), record.proof()));
  }

  /** Waits for a step, unless the node ends. */
  private <T> T await(CompletableFuture<T> step) {
    node.scheduling.await(CompletableFuture.anyOf(step, closed));
    return step.join();
  }
}
