package io.hotshot4j.node.chain;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.internal.shared.StorageView;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.Parallel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Imports a chain from an untrusted file into a node's storage. A block is written once it is known
 * to be final and to extend the previous block. An interrupted import can be repeated with the same
 * file. A node can also start on a partial import, unless it was a restore or had a checkpoint
 * ({@link UnfinishedImportGuard}), or the chain begins above block 1 and its snapshot has not been
 * imported yet.
 */
final class ChainImport {
  /** The number of blocks that are verified in parallel. */
  private static final int AT_ONCE = 256;

  /**
   * The total size of the blocks that are verified in parallel. The last block of a batch may
   * exceed it.
   */
  private static final long BYTES_AT_ONCE = 8 << 20;

  /**
   * The maximum number of consecutive blocks that may wait for a later block to prove them final.
   */
  private static final int MAX_UNPROVEN = 1 << 16;

  private final Path place;
  private final ChainToolSettings settings;
  private final ChainFileReader file;
  private final FileStorage storage;
  private final UnfinishedImportGuard guard;
  private final Epochs epochs;
  private final ChainVerifier check;
  private final RecoveredState before;

  /** The height of the highest block that was stored before this import, or 0. */
  private final long present;

  /** The first epoch whose end record (its last block and finality proof) is not in the storage. */
  private Epoch unended;

  private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);
  private List<WriteBatch.DecidedRecord> unproven = new ArrayList<>();

  /** The file's snapshot, if a node needs it to start, until it is stored. */
  private Optional<StoredSnapshot> snapshot = Optional.empty();

  /**
   * The error that stopped the reading of the file. It is thrown once the blocks read before it are
   * written.
   */
  private @Nullable NodeException early;

  /**
   * A final step that writes the data directory's files other than the chain. It runs once the
   * chain is durable, and before any node may start on that directory.
   */
  interface Completion {
    void run() throws IOException;
  }

  private ChainImport(
      Path place,
      ChainToolSettings settings,
      ChainFileReader file,
      FileStorage storage,
      Epochs epochs,
      UnfinishedImportGuard guard)
      throws IOException {
    this.place = place;
    this.settings = settings;
    this.file = file;
    this.storage = storage;
    this.guard = guard;
    this.epochs = epochs;
    this.before = storage.recover();
    this.present = before.lastDecided().map(BlockHeight::value).orElse(0L);
    this.unended = new Epoch(Epoch.FIRST.value() + storage.ends().size());
    addEnds();
    this.check = beginCheck();
  }

  /**
   * Imports a file into a new data directory, or into one that holds an earlier import.
   *
   * @throws NodeException with the height of the first error
   */
  static ChainReport run(
      NodeHome target, ChainToolSettings settings, ChainFileReader file, Completion completion)
      throws IOException {
    settings.genesis.ifPresent(genesis -> requireSame(file, genesis, "the expected genesis"));
    settings.checkpoint.ifPresent(
        trusted -> UnfinishedImportGuard.requireCheckpoint(file, trusted));
    try (NodeHome home = target.lockForImport()) {
      Path place = home.path();
      home.genesis().ifPresent(genesis -> requireSame(file, genesis, "the genesis in " + place));
      Epochs epochs = importedEpochs(home, file.genesis, settings);
      UnfinishedImportGuard guard = new UnfinishedImportGuard(home, settings.checkpoint, file.kind);
      ChainReport report;
      try {
        if (!home.hasRun()) {
          guard.beforeWrite();
        }
        home.store(file.genesis);
        try (FileStorage storage = FileStorage.open(home.consensus())) {
          report = new ChainImport(place, settings, file, storage, epochs, guard).run();
        }

      } catch (NodeException | IOException e) {
        throw guard.undo(String.valueOf(e.getMessage()), e);
      } catch (CompletionException e) {
        throw guard.undo("cannot write to " + place + ": " + FailureText.describe(e.getCause()), e);
      }
      completion.run();
      guard.release();
      return report;
    }
  }

  private static void requireSame(ChainFileReader file, Genesis known, String which) {
    if (!file.genesis.equals(known)) {
      throw new NodeException(
          "%s belongs to the network with genesis %s, but %s is %s"
              .formatted(file.name, file.genesis.hash(), which, known.hash()));
    }
  }

  /** Returns the epochs of what was imported before. */
  private static Epochs importedEpochs(NodeHome home, Genesis genesis, ChainToolSettings settings)
      throws IOException {
    if (!home.hasRun()) {
      return settings.firstEpoch(genesis);
    }
    try (StorageView view = StorageView.open(home.consensus())) {
      requireImported(home, view);
      return EpochEndReader.read(home, genesis, settings, view);
    }
  }

  /**
   * Throws unless the storage is empty or holds only earlier imports. An import must never replace
   * the safety record of a node that may have signed, because that record keeps it from voting
   * twice.
   */
  private static void requireImported(NodeHome home, StorageView view) {
    boolean isImported =
        StoredChainView.signed(view)
            .map(signed -> signed.key().isEmpty())
            .orElse(view.state().lastDecided().isEmpty());
    if (!isImported) {
      throw new NodeException(
          home.path()
              + " belongs to a node that has already run and gets its blocks from the network:"
              + " specify a new directory");
    }
  }

  private ChainReport run() throws IOException {
    WriteBatch recordLost = StoredRecords.withoutMemory(file.genesis, file.member());
    if (before.safetyRecord().isEmpty()) {
      append(recordLost, Durability.SYNCED);
    }
    long height = file.first;
    for (List<ChainBlock> blocks = read(height); !blocks.isEmpty(); blocks = read(height)) {
      List<Optional<String>> objections = Parallel.map("hotshot-import", blocks, check::objection);
      for (int i = 0; i < blocks.size(); i++, height++) {
        require(height, objections.get(i));
        take(height, blocks.get(i));
      }
      written.join(); // This limits the blocks that wait for the disk.
      if (snapshot.flatMap(StoredSnapshot::file).isEmpty()) {
        keepSnapshot(height);
      }
      settings.progress.at("blocks imported", height - file.first, file.last - file.first + 1);
    }
    if (!file.certified.isEmpty() && file.kind == ChainFileFormat.Kind.BACKUP) {
      long last = height - 1 - unproven.size();
      CommitProof proof = stored(last).orElseThrow(() -> fault(last, "it is missing")).proof();
      append(CertifiedBlocksBackup.toRestore(file.certified, proof, check), Durability.BUFFERED);
    }
    // Write the safety record (what the node has signed), marked as lost, again: that write also
    // records how much of the log is durable, so that later damage is detected.
    append(recordLost, Durability.SYNCED);
    written.join();
    keepChunks();
    keepSnapshot(height);
    if (snapshot.isPresent()) {
      throw fault(file.last, "the snapshot refers to a block that is not in the file");
    }
    return new DefaultChainReport(file.first, height - 1 - unproven.size(), file.read());
  }

  /**
   * Adds the file's epoch ends (each epoch's last block and its proof) to the known epochs, and
   * throws if one conflicts with the stored blocks or ends. A former committee could sign a second,
   * different end of its epoch.
   */
  private void addEnds() {
    for (EpochEnd end : file.epochs.ends(Epoch.FIRST, Integer.MAX_VALUE)) {
      Block block = end.block();
      boolean isOther =
          stored(block.height().value()).filter(it -> !it.block().equals(block)).isPresent();
      if (isOther || epochs.add(end).isPresent()) {
        throw new NodeException(
            "the file ends epoch %s with block %s, but %s holds another chain: check where both came from"
                .formatted(end.epoch(), block.height(), place));
      }
    }
  }

  /**
   * Stores the end records (last block and finality proof) of the epochs that end at or below this
   * height. Each record is thus stored just before its block, and only once the import has reached
   * that block.
   */
  private void keepEnds(BlockHeight reached) throws IOException {
    while (epochs.at(reached.next()).epoch().compareTo(unended) > 0) {
      storage.keepEnd(epochs.end(unended).orElseThrow().encoded());
      unended = unended.next();
    }
  }

  private ChainVerifier beginCheck() {
    Optional<Block> parent =
        file.first == 1
            ? Optional.of(file.genesis.block())
            : stored(file.first - 1).map(ChainBlock::block);
    if (file.first == 1 && file.kind == ChainFileFormat.Kind.BACKUP) {
      snapshot = file.extra(ChainFileFormat.SNAPSHOT).map(StoredSnapshot::of);
    } else if (parent.isEmpty()) {
      // The file's snapshot is usable if the storage is empty, or already has the file's first
      // block, as after an interrupted import of the same file.
      boolean begins = present == 0 || stored(file.first).isPresent();
      snapshot = file.extra(ChainFileFormat.SNAPSHOT).filter(_ -> begins).map(StoredSnapshot::of);
      // Rejects a file that has neither a stored parent block nor a snapshot to start from. A
      // backup may be exempt, because it has no snapshot if the application keeps its own state.
      if (snapshot.isEmpty()
          && (file.kind != ChainFileFormat.Kind.BACKUP || settings.needsSnapshot)) {
        throw new NodeException(
            "the file begins with block %s, but %s%s: import the earlier blocks first"
                .formatted(
                    file.first,
                    place,
                    present == 0 ? " has no blocks" : " ends with block " + present));
      }
    }
    return new ChainVerifier(settings, epochs, parent, snapshot);
  }

  /** Returns the next blocks, or none after the last one. */
  private List<ChainBlock> read(long from) {
    List<ChainBlock> blocks = new ArrayList<>();
    long until = file.read() + BYTES_AT_ONCE;
    try {
      while (early == null && blocks.size() < AT_ONCE && file.read() <= until) {
        Optional<StoredBlock> next = file.next();
        if (next.isEmpty()) {
          break;
        }
        blocks.add(decoded(from + blocks.size(), next.get()));
      }
    } catch (NodeException e) {
      early = e;
    }
    if (blocks.isEmpty() && early != null) {
      throw early;
    }
    return blocks;
  }

  private Optional<ChainBlock> stored(long height) {
    return storage.decided(new BlockHeight(height)).map(block -> decoded(height, block));
  }

  private static ChainBlock decoded(long height, StoredBlock stored) {
    try {
      return ChainBlock.of(stored);
    } catch (DecodeException e) {
      throw fault(height, String.valueOf(e.getMessage()));
    }
  }

  private void take(long height, ChainBlock next) throws IOException {
    Block block = next.block();
    require(height, check.follow(height, next));
    if (height < present) {
      return;
    }
    if (height == present && stored(height).filter(it -> it.block().equals(block)).isEmpty()) {
      throw fault(height, place + " has a different block at this height");
    }
    if (height > present) {
      guard.beforeWrite();
    }
    keepEnds(block.height());
    if (height == present) {
      return;
    }
    unproven.add(
        new WriteBatch.DecidedRecord(
            block.height(), block.commitment(), sameAsBefore(next.encodedProof())));
    if (unproven.size() > MAX_UNPROVEN) {
      throw fault(
          height, "no proof of finality for it or the " + MAX_UNPROVEN + " blocks before it");
    }
    List<Bytes> parts =
        file.kind == ChainFileFormat.Kind.BACKUP ? next.kept().own() : next.kept().common();
    append(
        new WriteBatch(
            Optional.empty(),
            List.of(new WriteBatch.BlockRecord(block.commitment(), block.view(), parts)),
            check.isProven() ? unproven : List.of()),
        Durability.BUFFERED);
    if (check.isProven()) {
      unproven = new ArrayList<>();
    }
  }

  /**
   * Returns the previous unproven block's proof instance if it equals this proof, and otherwise
   * this proof. Blocks that the same later block proves thus share one long proof in memory.
   */
  private Bytes sameAsBefore(Bytes proof) {
    Bytes previous = unproven.isEmpty() ? proof : unproven.getLast().proof();
    return previous.equals(proof) ? previous : proof;
  }

  private void append(WriteBatch batch, Durability durability) {
    if (written.isCompletedExceptionally()) {
      written.join();
    }
    written = storage.append(batch, durability).toCompletableFuture();
  }

  /**
   * Reads the rest of the file, and stores the chunks of its streamed snapshot if the node needs
   * that snapshot.
   */
  private void keepChunks() throws IOException {
    SnapshotStore store = storage.snapshotStore().orElseThrow();
    Optional<String> name =
        snapshot.flatMap(StoredSnapshot::file).map(StoredRecords.Streamed::name);
    file.finish((offset, chunk) -> {
      if (name.isPresent()) {
        store.write(name.get(), offset, new CanonicalWriter(4).bytes(chunk).toBytes());
      }
    });
    if (name.isPresent()) {
      store.sync(name.get());
    }
  }

  /**
   * Stores the snapshot record and the Merkle tree over the block hashes, if the snapshot's block
   * is among the file's blocks below this height.
   */
  private void keepSnapshot(long reached) throws IOException {
    long height = snapshot.map(it -> it.block().height().value()).orElse(0L);
    if (snapshot.isPresent() && file.first <= height && height < reached) {
      Optional<BlockTree> tree = file.tree();
      if (tree.isPresent()) {
        DurableFiles.write(
            place.resolve(ChainFileFormat.BLOCK_TREE_FILE), tree.get().encoded().toByteArray());
      }
      storage.keepSnapshot(snapshot.get().encoded());
      snapshot = Optional.empty();
    }
  }

  private static void require(long height, Optional<String> objection) {
    if (objection.isPresent()) {
      throw fault(height, objection.get());
    }
  }

  private static NodeException fault(long height, @Nullable String what) {
    return new NodeException("block " + height + " of the file: " + what);
  }
}
