package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.sequencer.node.SequencerException;
import io.hotshot4j.examples.sequencer.node.StateDirectory;
import io.hotshot4j.runtime.StoredRecords;
import io.hotshot4j.storage.StorageView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A read-only view of the chain in a state directory that may be in use. Any thread may read
 * blocks.
 */
final class StoredState implements AutoCloseable {
  /** A running node replaces its snapshot and forgets the blocks below it. */
  private static final int ATTEMPTS = 10;

  private final StateDirectory directory;
  private final Genesis genesis;
  private final StorageView storage;
  private final Epochs epochs;
  private final Optional<Bytes> snapshot;

  private StoredState(StateDirectory directory, Genesis genesis, StorageView storage)
      throws IOException {
    this.directory = directory;
    this.genesis = genesis;
    this.storage = storage;
    this.snapshot = snapshotIfNeeded(storage);
    requireSameNetwork();
    this.epochs = StoredEnds.read(directory, genesis, storage);
  }

  /**
   * Opens what there is now.
   *
   * @throws SequencerException if there is no chain, or it cannot be read
   */
  static StoredState open(Path path) {
    StateDirectory directory = StateDirectory.look(path);
    Optional<String> unfinished = directory.unfinishedImport();
    if (unfinished.isPresent()) {
      throw new SequencerException(unfinished.get());
    }
    if (!directory.hasRun()) {
      throw new SequencerException(
          path + " is not the state directory of a sequencer that has run: consensus/ is missing");
    }
    Genesis genesis =
        directory
            .genesis()
            .orElseThrow(
                () ->
                    new SequencerException(
                        path + " has no genesis.json: copy it from another node of the network"));
    try {
      for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
        Optional<StoredState> state = open(directory, genesis);
        if (state.isPresent()) {
          return state.get();
        }
      }
    } catch (IOException e) {
      throw new SequencerException(String.valueOf(e.getMessage()), e);
    }
    throw new SequencerException(
        path + " has a snapshot of a block that is not in its chain: start the node once");
  }

  /** Nothing if the snapshot is not of a block that is there. */
  private static Optional<StoredState> open(StateDirectory directory, Genesis genesis)
      throws IOException {
    StorageView storage = view(directory);
    try {
      StoredState state = new StoredState(directory, genesis, storage);
      if (state.holdsSnapshotBlock()) {
        return Optional.of(state);
      }
    } catch (IOException | RuntimeException e) {
      storage.close();
      throw e;
    }
    storage.close();
    return Optional.empty();
  }

  /** The storage as it is, whether a node writes to it or not. */
  static StorageView view(StateDirectory directory) throws IOException {
    return directory.isInUse()
        ? StorageView.openInUse(directory.consensus())
        : StorageView.open(directory.consensus());
  }

  /** Decodes the safety record, if there is one. Throws a SequencerException if it is damaged. */
  static Optional<StoredRecords.Signed> signed(StorageView storage) {
    Optional<Bytes> record = storage.state().safetyRecord();
    try {
      return record.isEmpty() ? Optional.empty() : Optional.of(StoredRecords.signed(record.get()));
    } catch (DecodeException e) {
      throw new SequencerException("the safety record cannot be read: " + e.getMessage(), e);
    }
  }

  private void requireSameNetwork() {
    Hash expected = genesis.hash();
    Hash found = signed(storage).map(StoredRecords.Signed::genesis).orElse(expected);
    if (!found.equals(expected)) {
      throw new SequencerException(
          "%s belongs to the network with genesis %s, but genesis.json has hash %s"
              .formatted(directory.consensus(), found, expected));
    }
  }

  /** A chain from the first block on is all that a node needs. */
  private static Optional<Bytes> snapshotIfNeeded(StorageView storage) throws IOException {
    boolean isWhole = storage.lowestDecided().filter(lowest -> lowest.value() > 1).isEmpty();
    return isWhole ? Optional.empty() : storage.snapshot();
  }

  private boolean holdsSnapshotBlock() {
    try {
      if (snapshot.isEmpty()) {
        return true;
      }
      long height = StoredRecords.snapshot(snapshot.get()).block().height().value();
      return first() <= height && height <= last();
    } catch (DecodeException e) {
      throw new SequencerException("the snapshot cannot be read: " + e.getMessage(), e);
    }
  }

  StateDirectory directory() {
    return directory;
  }

  Genesis genesis() {
    return genesis;
  }

  /** The verified epochs, which may reach further than the blocks. */
  Epochs epochs() {
    return epochs;
  }

  StorageView storage() {
    return storage;
  }

  /** The snapshot record, if the chain does not begin with the first block. */
  Optional<Bytes> snapshot() {
    return snapshot;
  }

  /** The lowest height there is; above {@link #last} if nothing is decided. */
  long first() {
    return storage.lowestDecided().map(BlockHeight::value).orElse(1L);
  }

  /** The highest height there is, or 0. */
  long last() {
    return storage.state().lastDecided().map(BlockHeight::value).orElse(0L);
  }

  /**
   * A block.
   *
   * @throws SequencerException naming its height, and the file if there is one
   */
  StoredBlock block(long height) {
    try {
      return read(height);
    } catch (SequencerException e) {
      throw isDropped(height) ? new BlockGoneException(height, e) : e;
    }
  }

  /** Whether a sequencer has dropped a block that was there when this was opened. */
  private boolean isDropped(long height) {
    if (!directory.isInUse()) {
      return false;
    }
    try (StorageView now = view(directory)) {
      return now.lowestDecided().filter(lowest -> lowest.value() > height).isPresent();
    } catch (IOException e) {
      return false;
    }
  }

  private StoredBlock read(long height) {
    try {
      return storage
          .decided(new BlockHeight(height))
          .orElseThrow(
              () ->
                  new SequencerException(
                      "block " + height + " is missing from " + directory.consensus()));
    } catch (UncheckedIOException e) {
      // Its message begins with the name of a class.
      String why = String.valueOf(e.getMessage()).replaceFirst("^[\\w.]+: ", "");
      throw new SequencerException("block " + height + ": " + why, e);
    }
  }

  /** Where a block is, for messages. */
  String placeOf(long height) {
    Path files = directory.consensus();
    return storage.fileOf(new BlockHeight(height)).map(files::resolve).orElse(files).toString();
  }

  @Override
  public void close() {
    storage.close();
  }
}
