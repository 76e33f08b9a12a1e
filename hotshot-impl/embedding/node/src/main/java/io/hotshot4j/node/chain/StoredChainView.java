package io.hotshot4j.node.chain;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.internal.shared.StorageView;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** A read-only view of the chain in a home that may be in use. Any thread may read blocks. */
final class StoredChainView implements Closeable {
  /**
   * The maximum number of attempts to open a matching log and snapshot. A running node may
   * meanwhile replace its snapshot and prune the blocks below it.
   */
  private static final int ATTEMPTS = 10;

  final NodeHome home;
  final Genesis genesis;
  final StorageView storage;

  /** The verified epochs, which may reach further than the blocks. */
  final Epochs epochs;

  /** The snapshot of one of the blocks, if there is one and it was asked for. */
  final Optional<StoredSnapshot> snapshot;

  /**
   * The chunk file of a streamed snapshot, or an empty stream. Opened in the constructor, because a
   * running node deletes the file after its next snapshot.
   */
  private final DataInputStream chunks;

  private StoredChainView(
      NodeHome home,
      Genesis genesis,
      ChainToolSettings settings,
      StorageView storage,
      Optional<StoredSnapshot> snapshot)
      throws IOException {
    this.home = home;
    this.genesis = genesis;
    this.storage = storage;
    this.snapshot = snapshot;
    Optional<StoredRecords.Signed> signed = signed(storage);
    if (signed.isPresent()) {
      AuxiliaryFileChecks.ownership(home).requireGenesis(signed.get(), genesis);
    }
    this.epochs = EpochEndReader.read(home, genesis, settings, storage);
    Optional<Path> file =
        snapshot
            .flatMap(StoredSnapshot::file)
            .map(it -> home.consensus().resolve("snapshot-" + it.name()));
    this.chunks =
        new DataInputStream(
            file.isPresent() ? Files.newInputStream(file.get()) : InputStream.nullInputStream());
  }

  /** When a view includes the node's snapshot. */
  enum WithSnapshot {
    /** As a start needs it: an application may be unable to replay an old block. */
    ALWAYS,

    /** Only if the blocks do not begin at height 1. */
    IF_PRUNED
  }

  /**
   * Opens the chain as it is now.
   *
   * @throws NodeException if there is no chain, or it cannot be read
   */
  static StoredChainView open(NodeHome home, ChainToolSettings settings, WithSnapshot wanted) {
    Optional<String> unfinished = home.requireReadable().unfinishedImport();
    if (unfinished.isPresent()) {
      throw new NodeException(unfinished.get());
    }
    Genesis genesis = genesis(home);
    String problem = "a snapshot of a block that is not in its chain";
    Optional<StoredSnapshot> earlier = Optional.empty();
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      StorageView storage = null;
      try {
        StorageView view = storage = view(home);
        boolean isPruned = EpochEndReader.first(view) > 1;
        // Ignores a snapshot below the first block, which a node with durable state has outgrown.
        Optional<StoredSnapshot> latest =
            isPruned || wanted == WithSnapshot.ALWAYS
                ? view.snapshot()
                    .map(StoredSnapshot::of)
                    .filter(it -> it.block().height().value() >= EpochEndReader.first(view))
                : Optional.empty();
        // Pick a snapshot whose block is in this storage view. The latest may be newer than the
        // view, but the one from the previous attempt is not.
        Optional<StoredSnapshot> usable =
            Stream.concat(latest.stream(), earlier.stream())
                .filter(it -> it.block().height().value() >= EpochEndReader.first(view))
                .filter(it -> it.block().height().value() <= EpochEndReader.last(view))
                .findFirst();
        earlier = latest;
        // A snapshot that stays above the chain is a peer's, whose restore was interrupted.
        if (latest.isEmpty() || usable.isPresent() || !isPruned && attempt == ATTEMPTS) {
          StoredChainView state = new StoredChainView(home, genesis, settings, view, usable);
          storage = null;
          return state;
        }
      } catch (NoSuchFileException e) {
        problem = "lost the file " + e.getFile();
      } catch (IOException e) {
        throw new NodeException(String.valueOf(e.getMessage()), e);
      } finally {
        if (storage != null) {
          storage.close();
        }
      }
    }
    throw new NodeException(home.path() + " has " + problem + ": start the node once");
  }

  /** Returns the genesis of a home that has a chain. */
  static Genesis genesis(NodeHome home) {
    if (!home.hasRun()) {
      throw new NodeException(
          home.path() + " is not the data directory of a node that has run: consensus/ is missing");
    }
    String missing = " has no genesis.json: copy it from another node of the network";
    return home.genesis().orElseThrow(() -> new NodeException(home.path() + missing));
  }

  private static StorageView view(NodeHome home) throws IOException {
    return home.isInUse()
        ? StorageView.openInUse(home.consensus())
        : StorageView.open(home.consensus());
  }

  /**
   * Decodes the safety record (the node's record of what it has signed), if there is one. Throws a
   * NodeException if it is damaged.
   */
  static Optional<StoredRecords.Signed> signed(StorageView storage) {
    Optional<Bytes> record = storage.state().safetyRecord();
    try {
      return record.isEmpty() ? Optional.empty() : Optional.of(StoredRecords.signed(record.get()));
    } catch (DecodeException e) {
      throw new NodeException("the safety record cannot be read: " + e.getMessage(), e);
    }
  }

  /** Returns the lowest stored height, which is above {@link #last} if nothing is decided. */
  long first() {
    return EpochEndReader.first(storage);
  }

  long last() {
    return EpochEndReader.last(storage);
  }

  /**
   * Returns a verifier for consecutive blocks from height {@code first} on. {@code among} is the
   * snapshot taken at one of those blocks, if any.
   */
  ChainVerifier check(ChainToolSettings settings, long first, Optional<StoredSnapshot> among) {
    return new ChainVerifier(
        settings, epochs, Optional.of(genesis.block()).filter(_ -> first == 1), among);
  }

  /**
   * Returns the block at a height. If it is missing or damaged, throws an exception that names the
   * height and the file.
   */
  ChainBlock block(long height) {
    try {
      return ChainBlock.of(
          storage
              .decided(new BlockHeight(height))
              .orElseThrow(() -> new DecodeException("it is missing")));
    } catch (UncheckedIOException | DecodeException e) {
      if (isPruned(height)) {
        throw new BlockPrunedException(height, e);
      }
      throw fault(height, FailureText.describe(e));
    }
  }

  private boolean isPruned(long height) {
    if (!home.isInUse()) {
      return false;
    }
    try (StorageView now = view(home)) {
      return EpochEndReader.first(now) > height;
    } catch (IOException _) {
      return false;
    }
  }

  /** Reads the chunks of the snapshot, if it is streamed. Call this once. */
  void readChunks(ChainToolSettings settings, StoredSnapshot.Sink sink) throws IOException {
    if (snapshot.isPresent()) {
      snapshot.get().copyChunks(settings, this::nextChunk, sink);
    }
  }

  Bytes nextChunk() throws IOException, DecodeException {
    try {
      byte[] chunk = new byte[StoredSnapshot.requireChunkLength(chunks.readInt())];
      chunks.readFully(chunk);
      return Bytes.wrap(chunk);
    } catch (EOFException _) {
      throw new DecodeException("its file is truncated");
    }
  }

  /** Throws if a rejection reason is given for the block at a height. */
  void require(long height, Optional<String> objection) {
    if (objection.isPresent()) {
      throw fault(height, objection.get());
    }
  }

  NodeException fault(long height, String what) {
    Path files = home.consensus();
    Path place = storage.fileOf(new BlockHeight(height)).map(files::resolve).orElse(files);
    return new NodeException("block " + height + " in " + place + ": " + what);
  }

  @Override
  public void close() throws IOException {
    try (storage) {
      chunks.close();
    }
  }
}
