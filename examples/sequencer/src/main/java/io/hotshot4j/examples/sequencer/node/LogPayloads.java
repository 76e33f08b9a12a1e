package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.query.PayloadLog;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.internal.shared.StorageView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads payloads for the query database from the blocks that consensus has stored: through the
 * engine's storage while that is open, and otherwise through a read-only view, so that a node that
 * waits for the network or for disk space still answers. Thread-safe.
 */
final class LogPayloads implements PayloadLog, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogPayloads.class);

  private final Path directory;
  private volatile @Nullable ConsensusStorage running;
  private volatile long anchor;
  private volatile Optional<HotShotNode> engine = Optional.empty();

  // Guarded by this.
  private @Nullable StorageView view;
  private boolean mayOpenView = true;

  /** Creates a reader for the engine's storage directory, which need not exist yet. */
  LogPayloads(Path directory) {
    this.directory = directory;
  }

  /** Wraps the storage for the engine, so that payloads can be read through it while it is open. */
  ConsensusStorage track(ConsensusStorage storage) {
    return new ForwardingStorage(storage) {
      @Override
      public RecoveredState recover() throws IOException {
        RecoveredState state = super.recover();
        anchor = state.lastDecided().map(BlockHeight::value).orElse(0L);
        running = storage;
        dropView(false);
        return state;
      }

      @Override
      public CompletionStage<Void> beginAnew(WriteBatch batch) {
        return super.beginAnew(batch)
            .thenRun(() -> anchor = batch.decided().getFirst().height().value());
      }

      @Override
      public void close() {
        if (storage.equals(running)) {
          dropView(true);
          running = null;
          engine = Optional.empty();
        }
        super.close();
      }
    };
  }

  /**
   * Returns the highest decided height that the consensus storage had when it was last opened or
   * reset to a snapshot.
   */
  long anchor() {
    return anchor;
  }

  /**
   * Returns the lowest height, at least {@code from}, from which the consensus storage has the
   * blocks up to {@code until}.
   */
  long lowest(long from, long until) {
    long low = from;
    long high = until;
    // The first attempt usually succeeds.
    for (long at = low; low < high; at = (low + high) >>> 1) {
      if (has(at)) {
        high = at;
      } else {
        low = at + 1;
      }
    }
    return low;
  }

  /**
   * Returns whether the consensus storage has the block at a height; true also while it is closed.
   * A damaged block counts as present, because it says nothing about where the stored blocks start.
   */
  private boolean has(long height) {
    ConsensusStorage storage = running;
    try {
      return storage == null || storage.decided(new BlockHeight(height)).isPresent();
    } catch (UncheckedIOException _) {
      return true;
    }
  }

  @Override
  public Optional<Bytes> payload(long height, Hash leaf) {
    try {
      Optional<StoredBlock> stored = decided(new BlockHeight(height));
      if (stored.isEmpty()) {
        return Optional.empty();
      }
      StoredRecords.Kept kept = StoredRecords.block(stored.get().block());
      if (kept.payload().isEmpty()) {
        requestRepair(engine, height); // A power failure can lose a retrieved payload.
      }
      return kept.block().commitment().equals(leaf) ? kept.payload() : Optional.empty();
    } catch (UncheckedIOException | DecodeException e) {
      requestRepair(engine, height);
      throw new QueryException(
          "cannot read block " + height + " from the consensus log: " + e.getMessage(), e);
    }
  }

  /** Sets the engine that repairs damaged blocks, until it closes its storage. */
  void repairWith(HotShotNode node) {
    engine = Optional.of(node);
  }

  /**
   * Makes the consensus engine read a block, so that it notices missing or damaged data and fetches
   * it from peers.
   */
  static void requestRepair(Optional<HotShotNode> engine, long height) {
    try {
      engine.ifPresent(node -> node.decided(new BlockHeight(height)));
    } catch (UncheckedIOException _) {
      // The engine has seen the damage now, and fetches the block.
    }
  }

  private Optional<StoredBlock> decided(BlockHeight height) {
    ConsensusStorage storage = running;
    return storage == null ? withoutEngine(height) : storage.decided(height);
  }

  private synchronized Optional<StoredBlock> withoutEngine(BlockHeight height) {
    ConsensusStorage storage = running;
    if (storage != null) {
      return storage.decided(height);
    }
    if (mayOpenView) {
      // Try only once: opening is slow, and a missing or damaged log stays so.
      mayOpenView = false;
      try {
        view = StorageView.openInUse(directory);
      } catch (IOException e) {
        LOG.info("cannot serve large payloads until the node has started: {}", e.getMessage());
      }
    }
    return view == null ? Optional.empty() : view.decided(height);
  }

  private synchronized void dropView(boolean mayOpenAgain) {
    Optional.ofNullable(view).ifPresent(StorageView::close);
    view = null;
    mayOpenView = mayOpenAgain;
  }

  @Override
  public void close() {
    dropView(false);
  }
}
