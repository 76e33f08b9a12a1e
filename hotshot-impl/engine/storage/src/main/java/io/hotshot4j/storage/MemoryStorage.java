package io.hotshot4j.storage;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.storage.internal.InMemoryByteLog;
import io.hotshot4j.storage.internal.MemorySnapshotStore;
import io.hotshot4j.storage.internal.WriteBatchValidator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Stores a node's state on the heap. After {@link #close}, {@link #recover} returns the state
 * again, so a node can be restarted on the same instance within one JVM. It is for networks that
 * end with their JVM: on a new instance, a member is ready to bootstrap, unless it has both a
 * stored key and a transport that leaves the JVM.
 *
 * <p>Appends complete synchronously. When the decided blocks exceed a size limit, the oldest ones
 * are evicted, as far as {@link #prune} allows.
 */
public final class MemoryStorage implements ConsensusStorage {
  private static final long DEFAULT_DECIDED_BYTES = 256L << 20;

  /**
   * A stored block. An undecided block is kept in {@code parts}; a decided block is kept in the
   * history queue at {@code position}, followed by its proof.
   */
  private record Held(
      Hash leaf,
      View view,
      List<Bytes> parts,
      long position,
      int length,
      int proofLength,
      int beside) {
    private static final int NO_PROOF = -1;

    static Held undecided(WriteBatch.BlockRecord block) {
      List<Bytes> parts = List.copyOf(block.parts());
      int length = parts.stream().mapToInt(Bytes::length).reduce(0, Math::addExact);
      return new Held(block.leaf(), block.view(), parts, 0, length, NO_PROOF, 0);
    }

    Held decided(long at, Bytes why) {
      return new Held(leaf, view, List.of(), at, length, why.length(), 0);
    }

    /**
     * Returns a copy marked as decided, for a block that is added below the lowest retained height.
     * Its bytes stay in {@code parts}, because the queue that holds the other decided blocks' bytes
     * is ordered by height and grows only at the top.
     */
    Held prepended() {
      return new Held(leaf, view, List.of(join(parts)), 0, 0, 0, length);
    }

    boolean isDecided() {
      return proofLength != NO_PROOF;
    }

    long proofPosition() {
      return position + length;
    }

    /**
     * Returns a copy with the content of a newer record of the same block. A decided block keeps
     * its position in the queue of decided bytes, where its proof is.
     */
    Held superseded(WriteBatch.BlockRecord block) {
      Held later = undecided(block);
      return isDecided()
          ? new Held(leaf, view, later.parts, position, length, proofLength, later.length)
          : later;
    }

    long bytes() {
      return (long) length + beside + (isDecided() ? proofLength : 0);
    }
  }

  private final long maxDecidedBytes;
  private final Map<Hash, Held> blocks = new HashMap<>();

  /**
   * The undecided subset of {@code blocks}, kept separately so that pruning need not scan all
   * blocks.
   */
  private final Map<Hash, Held> undecided = new HashMap<>();

  private final TreeMap<BlockHeight, Hash> decided = new TreeMap<>();
  private final InMemoryByteLog history = new InMemoryByteLog();
  private final Map<Hash, Bytes> prependedProofs = new HashMap<>();
  private final List<Bytes> ends = new ArrayList<>();
  private long decidedBytes;
  private final SnapshotStore snapshotStore = new MemorySnapshotStore(this::requireOpen);
  private Optional<Bytes> safetyRecord = Optional.empty();
  private Optional<BlockHeight> lastDecided = Optional.empty();
  private BlockHeight pruneHeight = BlockHeight.GENESIS;
  private Optional<Bytes> snapshot = Optional.empty();
  private boolean open;
  private @Nullable Throwable failure;

  private MemoryStorage(long maxDecidedBytes) {
    if (maxDecidedBytes < 0) {
      throw new IllegalArgumentException(
          "the size limit for decided blocks must not be negative: " + maxDecidedBytes);
    }
    this.maxDecidedBytes = maxDecidedBytes;
  }

  /** Creates a storage that keeps 256 MiB of decided blocks, or more if they are not yet pruned. */
  public static MemoryStorage create() {
    return create(DEFAULT_DECIDED_BYTES);
  }

  /** Creates a storage with this size limit for decided blocks; unpruned blocks may exceed it. */
  public static MemoryStorage create(long maxDecidedBytes) {
    return new MemoryStorage(maxDecidedBytes);
  }

  @Override
  public boolean hasNewKey(boolean isFirstJvm) {
    return isFirstJvm;
  }

  @Override
  public synchronized RecoveredState recover() throws IOException {
    if (open) {
      throw new IOException("this memory storage is in use; close it before opening it again");
    }
    open = true;
    List<Bytes> left =
        undecided.values().stream()
            .sorted(Comparator.comparing(Held::view))
            .map(this::bytesOf)
            .toList();
    return new RecoveredState(safetyRecord, left, lastDecided, List.of());
  }

  @Override
  public synchronized CompletionStage<@Nullable Void> append(
      WriteBatch batch, Durability durability) {
    if (failure == null) {
      failure = problemWith(batch);
    }
    if (failure != null) {
      return CompletableFuture.failedStage(failure);
    }
    batch.safetyRecord().ifPresent(record -> safetyRecord = Optional.of(record));
    batch.blocks().forEach(this::add);
    if (!batch.blocks().isEmpty()
        && !decided.isEmpty()
        && WriteBatchValidator.prepends(batch, decided.firstKey().value())) {
      batch.decided().forEach(this::prepend);
    } else {
      batch.decided().forEach(this::decide);
    }
    evict();
    return CompletableFuture.completedStage(null);
  }

  @Override
  public boolean canPrepend() {
    return true;
  }

  @Override
  public boolean canBeginAnew() {
    return true;
  }

  @Override
  public synchronized CompletionStage<@Nullable Void> beginAnew(WriteBatch batch) {
    if (failure == null) {
      failure =
          open
              ? WriteBatchValidator.problemWithBeginning(batch, lastHeight(), blocks::containsKey)
              : notOpen();
    }
    if (failure != null) {
      return CompletableFuture.failedStage(failure);
    }
    batch.safetyRecord().ifPresent(record -> safetyRecord = Optional.of(record));
    batch.blocks().forEach(this::add);
    WriteBatch.DecidedRecord first = batch.decided().getFirst();
    while (!decided.isEmpty()) {
      forgetOldest();
    }
    decide(first);
    prune(Objects.requireNonNull(blocks.get(first.leaf())).view(), first.height());
    return CompletableFuture.completedStage(null);
  }

  @Override
  public synchronized Optional<StoredBlock> decided(BlockHeight height) {
    Hash leaf = decided.get(height);
    Held held = leaf == null ? null : blocks.get(leaf);
    return held == null || !held.isDecided()
        ? Optional.empty()
        : Optional.of(new StoredBlock(bytesOf(held), proofOf(held)));
  }

  @Override
  public synchronized Optional<Bytes> block(Hash leaf) {
    return Optional.ofNullable(blocks.get(leaf)).map(this::bytesOf);
  }

  @Override
  public synchronized void prune(View view, BlockHeight height) {
    List<Hash> over =
        undecided.values().stream()
            .filter(held -> view.isAfter(held.view()))
            .map(Held::leaf)
            .toList();
    over.forEach(undecided::remove);
    over.forEach(blocks::remove);
    if (height.isAfter(pruneHeight)) {
      pruneHeight = height;
    }
    evict();
  }

  @Override
  public synchronized void keepSnapshot(Bytes bytes) throws IOException {
    requireOpen();
    snapshot = Optional.of(bytes).filter(given -> !given.isEmpty());
  }

  @Override
  public synchronized Optional<Bytes> snapshot() {
    return snapshot;
  }

  @Override
  public Optional<SnapshotStore> snapshotStore() {
    return Optional.of(snapshotStore);
  }

  @Override
  public boolean keepsEnds() {
    return true;
  }

  @Override
  public synchronized void keepEnd(Bytes end) throws IOException {
    requireOpen();
    ends.add(end);
  }

  @Override
  public synchronized List<Bytes> ends() {
    return List.copyOf(ends);
  }

  private synchronized void requireOpen() throws IOException {
    if (!open) {
      throw new IOException("this memory storage is not open");
    }
  }

  @Override
  public synchronized void close() {
    open = false;
    failure = null;
  }

  private @Nullable Throwable problemWith(WriteBatch batch) {
    return open
        ? WriteBatchValidator.problemWith(batch, lastHeight(), blocks::containsKey)
        : notOpen();
  }

  private static IllegalStateException notOpen() {
    return new IllegalStateException("this memory storage is not open");
  }

  private long lastHeight() {
    return lastDecided.map(BlockHeight::value).orElse(WriteBatchValidator.NONE);
  }

  private void add(WriteBatch.BlockRecord block) {
    Held before = blocks.get(block.leaf());
    if (before == null) {
      keep(Held.undecided(block));
    } else if (block.supersedes()) {
      Held now = before.superseded(block);
      keep(now);
      decidedBytes += now.isDecided() ? now.bytes() - before.bytes() : 0;
    }
  }

  private void keep(Held held) {
    blocks.put(held.leaf(), held);
    if (held.isDecided()) {
      undecided.remove(held.leaf());
    } else {
      undecided.put(held.leaf(), held);
    }
  }

  private void decide(WriteBatch.DecidedRecord record) {
    if (lastDecided.isPresent() && !record.height().isAfter(lastDecided.get())) {
      return;
    }
    Held held = blocks.get(record.leaf());
    if (held == null) {
      throw new IllegalStateException("no block is stored for decided leaf " + record.leaf());
    }
    Held now = held.decided(history.append(held.parts()), record.proof());
    history.append(List.of(record.proof()));
    keep(now);
    decided.put(record.height(), record.leaf());
    decidedBytes += now.bytes();
    lastDecided = Optional.of(record.height());
  }

  private void prepend(WriteBatch.DecidedRecord record) {
    Held now = Objects.requireNonNull(blocks.get(record.leaf())).prepended();
    keep(now);
    decided.put(record.height(), record.leaf());
    prependedProofs.put(record.leaf(), record.proof());
    decidedBytes += now.bytes() + record.proof().length();
    if (pruneHeight.isAfter(record.height())) {
      pruneHeight = record.height();
    }
  }

  private void evict() {
    while (decidedBytes > maxDecidedBytes && pruneHeight.isAfter(decided.firstKey())) {
      forgetOldest();
    }
  }

  private void forgetOldest() {
    Held oldest = blocks.remove(decided.pollFirstEntry().getValue());
    if (oldest != null) {
      Bytes proof = prependedProofs.remove(oldest.leaf());
      decidedBytes -= oldest.bytes() + (proof == null ? 0 : proof.length());
      history.forgetBefore(oldest.proofPosition() + oldest.proofLength());
    }
  }

  private Bytes proofOf(Held held) {
    Bytes proof = prependedProofs.get(held.leaf());
    return proof != null ? proof : history.read(held.proofPosition(), held.proofLength());
  }

  private Bytes bytesOf(Held held) {
    return held.isDecided() && held.parts().isEmpty()
        ? history.read(held.position(), held.length())
        : join(held.parts());
  }

  private static Bytes join(List<Bytes> parts) {
    if (parts.size() == 1) {
      return parts.getFirst();
    }
    byte[] whole = new byte[parts.stream().mapToInt(Bytes::length).reduce(0, Math::addExact)];
    int position = 0;
    for (Bytes part : parts) {
      part.copyTo(whole, position);
      position += part.length();
    }
    return Bytes.wrap(whole);
  }
}
