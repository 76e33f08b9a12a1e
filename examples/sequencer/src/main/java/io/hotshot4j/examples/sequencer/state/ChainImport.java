package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.sequencer.node.BlockTreeFile;
import io.hotshot4j.examples.sequencer.node.SequencerException;
import io.hotshot4j.examples.sequencer.node.StateDirectory;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.runtime.StoredRecords;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.StorageView;
import java.io.IOException;
import java.io.InputStream;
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
 * file. A node can also start on a partial import, unless it had a checkpoint ({@link
 * ImportGuard}), or the chain begins above block 1 and the block of its snapshot has not been
 * imported yet.
 */
public final class ChainImport {
  /** Blocks checked together, by all processors. */
  private static final int AT_ONCE = 256;

  /** Bytes of them; one block more may be there. */
  private static final long BYTES_AT_ONCE = 8 << 20;

  /** Blocks in a row that only a later one proves. */
  private static final int MOST_UNPROVEN = 1 << 16;

  private final Path place;
  private final ChainFileReader file;
  private final FileStorage storage;
  private final ImportGuard guard;
  private final boolean own;
  private final Progress progress;
  private final Epochs epochs;
  private final ChainCheck check;

  /** The first epoch whose end is not in the storage. */
  private Epoch unended = Epoch.FIRST;

  /** The highest block that was there before. */
  private long present;

  private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);
  private List<WriteBatch.DecidedRecord> unproven = new ArrayList<>();

  /** What a node needs to begin with the file's first block, until that is kept. */
  private Optional<Bytes> snapshot = Optional.empty();

  /** Why the file ends early; told once what came before is written. */
  private @Nullable SequencerException early;

  private ChainImport(
      Path directory,
      ChainFileReader file,
      FileStorage storage,
      Epochs epochs,
      ImportGuard guard,
      boolean own,
      Progress progress) {
    this.place = directory;
    this.file = file;
    this.storage = storage;
    this.guard = guard;
    this.own = own;
    this.progress = progress;
    this.epochs = epochs;
    this.check = new ChainCheck(epochs);
  }

  /**
   * Imports an exported chain into a new directory, or into one that holds an earlier import.
   *
   * @param name the file name, for error messages
   * @param expected the genesis that the chain must have, if known
   * @throws SequencerException with the height of the first error
   */
  public static ChainReport run(
      String name, InputStream in, Path directory, Optional<Genesis> expected, Progress progress) {
    return run(name, in, directory, expected, Optional.empty(), progress);
  }

  /**
   * The same, but refuses a file that lacks the checkpoint before it writes anything, and leaves
   * nothing that a node would start from if it fails later.
   */
  public static ChainReport run(
      String name,
      InputStream in,
      Path directory,
      Optional<Genesis> expected,
      Optional<Checkpoint> checkpoint,
      Progress progress) {
    ChainFileReader file = new ChainFileReader(name, in, ChainFile.Kind.EXPORT);
    expected.ifPresent(
        genesis -> requireSame(name, file.genesis(), genesis, "the expected genesis"));
    checkpoint.ifPresent(trusted -> requireCheckpoint(name, file, trusted));
    return fill(name, file, directory, false, checkpoint, progress);
  }

  private static void requireCheckpoint(String name, ChainFileReader file, Checkpoint trusted) {
    if (trusted.height().value() > file.last()) {
      throw new SequencerException(
          "%s ends with block %s, before the checkpoint: use a later export, or an earlier checkpoint"
              .formatted(name, file.last()));
    }
    Optional<EpochEnd> end = file.epochs().end(file.epochs().at(trusted.height()).epoch());
    if (!end.map(Checkpoint::of).equals(Optional.of(trusted))) {
      throw new SequencerException(
          "no epoch in %s ends with the checkpoint %s: the file holds another chain, or the checkpoint is not the last block of an epoch"
              .formatted(name, trusted));
    }
    if (file.first() > 1 && file.snapshot().isPresent()) {
      requireLinked(name, file, trusted, file.snapshot().get());
    }
  }

  /**
   * Former members can sign false ends and with them certify the real checkpoint. An end below the
   * checkpoint is therefore real only if it is among the file's blocks. The others may describe the
   * past, as for a node that fetches a snapshot, but must not name the members that it begins with.
   */
  private static void requireLinked(
      String name, ChainFileReader file, Checkpoint trusted, Bytes snapshot) {
    BlockHeight height;
    try {
      height = StoredRecords.snapshot(snapshot).block().height();
    } catch (DecodeException e) {
      throw unreadableSnapshot(file, e);
    }
    Membership members = file.epochs().at(height.next());
    long root = members.root().height().value();
    if (root > 0 && root < Math.min(file.first(), trusted.height().value())) {
      throw new SequencerException(
          ("%s begins with a snapshot of block %s, but nothing links the members of epoch %s to the"
                  + " checkpoint: use an export with a snapshot at or after the checkpoint, or one"
                  + " that includes block %s")
              .formatted(name, height, members.epoch(), root));
    }
  }

  private static SequencerException unreadableSnapshot(ChainFileReader file, DecodeException e) {
    return fault(file.first(), "the snapshot before it cannot be read: " + e.getMessage());
  }

  /** The same with a file that was opened, whose records may be a node's own. */
  static ChainReport fill(
      String name, ChainFileReader file, Path path, boolean own, Progress progress) {
    return fill(name, file, path, own, Optional.empty(), progress);
  }

  private static ChainReport fill(
      String name,
      ChainFileReader file,
      Path path,
      boolean own,
      Optional<Checkpoint> checkpoint,
      Progress progress) {
    try (StateDirectory directory = StateDirectory.openForImport(path)) {
      directory
          .genesis()
          .ifPresent(
              genesis ->
                  requireSame(name, file.genesis(), genesis, "the genesis in " + directory.path()));
      Epochs epochs = importedEpochs(directory, file.genesis());
      ImportGuard guard = new ImportGuard(directory, checkpoint);
      try {
        return write(directory, file, epochs, guard, own, progress);
      } catch (SequencerException e) {
        throw guard.undo(e);
      }
    } catch (IOException e) {
      throw new SequencerException(String.valueOf(e.getMessage()), e);
    }
  }

  private static ChainReport write(
      StateDirectory directory,
      ChainFileReader file,
      Epochs epochs,
      ImportGuard guard,
      boolean own,
      Progress progress) {
    try {
      if (!directory.hasRun()) {
        guard.beforeWrite();
      }
      directory.store(file.genesis());
      ChainReport report;
      try (FileStorage storage = FileStorage.open(directory.consensus())) {
        report =
            new ChainImport(directory.path(), file, storage, epochs, guard, own, progress).run();
      }
      guard.release();
      return report;
    } catch (IOException e) {
      throw new SequencerException(String.valueOf(e.getMessage()), e);
    } catch (CompletionException e) {
      throw new SequencerException("cannot write to " + directory.path() + ": " + e.getCause(), e);
    }
  }

  private static void requireSame(String name, Genesis said, Genesis known, String which) {
    if (!said.equals(known)) {
      throw new SequencerException(
          "%s belongs to the network with genesis %s, but %s is %s"
              .formatted(name, said.hash(), which, known.hash()));
    }
  }

  /** Returns the epochs of what was imported before. */
  private static Epochs importedEpochs(StateDirectory directory, Genesis genesis)
      throws IOException {
    if (!directory.hasRun()) {
      return new Epochs(genesis, Ed25519.quorumScheme());
    }
    try (StorageView view = StorageView.open(directory.consensus())) {
      requireImported(directory, view);
      return StoredEnds.read(directory, genesis, view);
    }
  }

  /** A node that has signed anything goes on by itself; nobody else may write to its storage. */
  private static void requireImported(StateDirectory directory, StorageView view) {
    boolean isImported =
        StoredState.signed(view)
            .map(signed -> signed.key().isEmpty())
            .orElse(view.state().lastDecided().isEmpty());
    if (!isImported) {
      throw new SequencerException(
          directory.path()
              + " belongs to a node that has already run and gets its blocks from the network:"
              + " specify a new directory");
    }
  }

  private ChainReport run() throws IOException {
    RecoveredState state = storage.recover();
    unended = new Epoch(Epoch.FIRST.value() + storage.ends().size());
    present = state.lastDecided().map(BlockHeight::value).orElse(0L);
    addEnds();
    beginCheck();
    if (state.safetyRecord().isEmpty()) {
      append(StoredRecords.withoutMemory(file.genesis(), file.member()), Durability.SYNCED);
    }
    long height = file.first();
    for (List<StoredBlock> blocks = read(); !blocks.isEmpty(); blocks = read()) {
      for (ChainBlock block : checked(height, blocks)) {
        take(height, block);
        height++;
      }
      written.join(); // No more than this waits for the disk.
      keepSnapshot();
      progress.at("blocks imported", height - file.first(), file.last() - file.first() + 1);
    }
    // Once more, as it also says up to where the log is durable: damage can be told from then on.
    append(StoredRecords.withoutMemory(file.genesis(), file.member()), Durability.SYNCED);
    written.join();
    if (snapshot.isPresent()) {
      throw fault(file.last(), "the snapshot refers to a block that is not in the file");
    }
    return new ChainReport(file.first(), height - 1 - unproven.size(), file.read());
  }

  /** A former committee could sign a second end, so the file must agree with the directory. */
  private void addEnds() {
    for (EpochEnd end : file.epochs().ends(Epoch.FIRST, Integer.MAX_VALUE)) {
      Block block = end.block();
      boolean isOther = storage.decided(block.height()).isPresent() && !isPresent(block);
      if (isOther || epochs.add(end).isPresent()) {
        throw new SequencerException(
            "the file ends epoch %s with block %s, but %s holds another chain: check where both came from"
                .formatted(end.epoch(), block.height(), place));
      }
    }
  }

  /** Each end is stored before its block, but not before a block of the file has reached it. */
  private void keepEnds(BlockHeight reached) throws IOException {
    while (epochs.at(reached.next()).epoch().compareTo(unended) > 0) {
      storage.keepEnd(epochs.end(unended).orElseThrow().encoded());
      unended = unended.next();
    }
  }

  private void beginCheck() {
    long first = file.first();
    if (first == 1) {
      return;
    }
    Optional<StoredBlock> below = storage.decided(new BlockHeight(first - 1));
    if (below.isPresent()) {
      check.beginBehind(decoded(first - 1, below.get()).block());
      return;
    }
    // Those that are there may be the beginning of the same file.
    boolean begins = present == 0 || storage.decided(new BlockHeight(first)).isPresent();
    snapshot = file.snapshot().filter(found -> begins);
    if (snapshot.isEmpty()) {
      throw new SequencerException(
          "the file begins with block %s, but %s%s: import the earlier blocks first"
              .formatted(
                  first, place, present == 0 ? " has no blocks" : " ends with block " + present));
    }
    check.beginAnywhere();
    try {
      check.expect(snapshot.get());
    } catch (DecodeException e) {
      throw unreadableSnapshot(file, e);
    }
  }

  private List<StoredBlock> read() {
    if (early != null) {
      throw early;
    }
    List<StoredBlock> blocks = new ArrayList<>();
    long until = file.read() + BYTES_AT_ONCE;
    try {
      Optional<StoredBlock> next = file.next();
      while (next.isPresent()) {
        blocks.add(next.get());
        boolean isFull = blocks.size() == AT_ONCE || file.read() > until;
        next = isFull ? Optional.empty() : file.next();
      }
    } catch (SequencerException e) {
      early = e;
    }
    if (blocks.isEmpty() && early != null) {
      throw early;
    }
    return blocks;
  }

  private List<ChainBlock> checked(long from, List<StoredBlock> stored) throws IOException {
    List<ChainBlock> blocks = new ArrayList<>();
    for (StoredBlock each : stored) {
      blocks.add(decoded(from + blocks.size(), each));
    }
    List<Optional<String>> objections = blocks.parallelStream().map(check::objection).toList();
    for (int i = 0; i < objections.size(); i++) {
      if (objections.get(i).isPresent()) {
        // Those below it are good.
        blocks = blocks.subList(0, i);
        for (ChainBlock good : blocks) {
          take(good.block().height().value(), good);
        }
        throw fault(from + i, objections.get(i).get());
      }
    }
    return blocks;
  }

  private ChainBlock decoded(long height, StoredBlock stored) {
    try {
      return ChainBlock.of(stored);
    } catch (DecodeException e) {
      throw fault(height, String.valueOf(e.getMessage()));
    }
  }

  private void take(long height, ChainBlock next) throws IOException {
    Block block = next.block();
    Optional<String> objection =
        block.height().value() == height
            ? check.follow(next)
            : Optional.of("found block " + block.height() + " instead");
    if (objection.isPresent()) {
      throw fault(height, objection.get());
    }
    if (height < present) {
      return;
    }
    if (height == present && !isPresent(block)) {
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
    if (unproven.size() > MOST_UNPROVEN) {
      throw fault(
          height, "no proof of finality for it or the " + MOST_UNPROVEN + " blocks before it");
    }
    List<Bytes> parts = own ? next.kept().own() : next.kept().common();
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

  private boolean isPresent(Block block) {
    return storage
        .decided(block.height())
        .filter(stored -> decoded(block.height().value(), stored).block().equals(block))
        .isPresent();
  }

  /** Blocks that are proven by the same later one share a proof, which is long then. */
  private Bytes sameAsBefore(Bytes proof) {
    Bytes before = unproven.isEmpty() ? proof : unproven.get(unproven.size() - 1).proof();
    return before.equals(proof) ? before : proof;
  }

  private void append(WriteBatch batch, Durability durability) {
    if (written.isCompletedExceptionally()) {
      written.join();
    }
    written = storage.append(batch, durability).toCompletableFuture();
  }

  private void keepSnapshot() throws IOException {
    if (snapshot.isPresent() && check.hasMetSnapshot()) {
      Optional<BlockTree> tree = file.tree();
      if (tree.isPresent()) {
        BlockTreeFile.write(place, tree.get());
      }
      storage.keepSnapshot(snapshot.get());
      snapshot = Optional.empty();
    }
  }

  private static SequencerException fault(long height, @Nullable String what) {
    return new SequencerException("block " + height + " of the file: " + what);
  }
}
