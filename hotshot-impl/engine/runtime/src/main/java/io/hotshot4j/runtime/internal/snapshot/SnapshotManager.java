package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.pruning.LogRetention;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Schedules snapshots of the application and keeps the record of the latest one in the storage. How
 * the state is taken, served, downloaded and restored depends on the format: {@link
 * InMemorySnapshotManager} or {@link StreamedSnapshotManager}.
 */
public abstract sealed class SnapshotManager
    permits InMemorySnapshotManager, StreamedSnapshotManager {
  /**
   * The minimum time for which a snapshot is still served after a peer has asked for it, even if a
   * newer one exists.
   */
  static final long HOLD_NANOS = 60_000_000_000L;

  /**
   * The download rate that {@link #holdNanos} allows for: half the rate that all non-members share.
   */
  private static final long USUAL_BYTES_PER_SECOND = 512 << 10;

  static final long NONE = -1;

  private static final long RELOAD_PAUSE_NANOS = 5_000_000_000L;

  /**
   * A placeholder that is stored to mark the snapshot as unreadable. It is too short to decode as a
   * record.
   */
  private static final Bytes UNREADABLE = Bytes.ofHex("ff");

  final int chunkBytes;
  final Consumer<String> trouble;
  private final ConsensusStorage storage;
  private final Application application;
  private final long every;
  private final long retainedBlocks;
  private final LogRetention retention;
  private final SnapshotSchedule schedule = new SnapshotSchedule();
  private final LongSupplier nanoTime;

  private volatile long keptHeight = NONE;
  private volatile long keptBytes;
  private volatile boolean unreadable;

  /** Whether the stored snapshot cannot be offered, so that the next one is due at once. */
  private volatile boolean lost;

  /** Whether the stored snapshot is known to be useless, and has not merely failed to be read. */
  private volatile boolean isDamaged;

  /** The lowest height whose state must stay within reach of a replay from the stored snapshot. */
  private volatile LongSupplier oldestRetainedState = () -> Long.MAX_VALUE;

  /** The lowest height of the snapshot that the host has last requested, or {@code NONE}. */
  private volatile long lastRequested = NONE;

  /** The height of a peer's snapshot that has replaced this node's. Guarded by this. */
  private long replacedBy = NONE;

  /** When a stored snapshot that could not be read may be read again. */
  private volatile long reloadNanos = Long.MAX_VALUE;

  /** The height of a stored snapshot that may be invalid, or {@code NONE}. Guarded by this. */
  private long distrusted = NONE;

  /** Whether the next load must check the snapshot that an earlier run stored. Guarded by this. */
  private boolean isUnchecked;

  /** Heights of snapshots handed out, and until when the blocks above them are needed. */
  private final ConcurrentSkipListMap<Long, Long> handedOut = new ConcurrentSkipListMap<>();

  /** The height at which the next snapshot is due. On the application lane. */
  private long due;

  /** The height at which a failed snapshot is tried again. Used on the application lane. */
  private long retry = Long.MAX_VALUE;

  /** The lowest height of a requested snapshot that has not begun. On the application lane. */
  long requested = NONE;

  /** The last problem that was reported, which explains why a requested snapshot has failed. */
  volatile String lastTrouble = "the snapshot was discarded";

  /** Whether the storage has been seen to keep a snapshot. Guarded by this. */
  private boolean isStorageChecked;

  /**
   * The number of blocks between a failed snapshot and its retry, or 0 before the first failure for
   * a due height. Used on the application lane.
   */
  private long retryDistance;

  SnapshotManager(
      ConsensusStorage storage,
      Application application,
      NodeOptions options,
      int chunkBytes,
      LongSupplier nanoTime,
      Consumer<String> trouble) {
    this.storage = storage;
    this.application = application;
    this.every = options.snapshotEvery();
    this.due = every == 0 || every == NodeOptions.AUTOMATIC ? Long.MAX_VALUE : 0;
    this.retainedBlocks = options.retainedBlocks();
    this.retention = new LogRetention(this::freeBytes, every > 0);
    this.chunkBytes = chunkBytes;
    this.nanoTime = nanoTime;
    this.trouble = trouble.andThen(text -> lastTrouble = text);
  }

  /**
   * Checks the stored snapshot and starts any background work, once the application is known to be
   * at this height.
   */
  public synchronized void start(BlockHeight applied) {
    isUnchecked = true;
    if (keptHeight != NONE) {
      load();
    }
  }

  /**
   * Registers the stored blocks up to this height with automatic retention, which decides when to
   * prune them. Must be called before any block is applied.
   */
  public final void resumeRetention(BlockHeight applied, BlockLogReader log) {
    if (retainedBlocks == NodeOptions.AUTOMATIC) {
      retention.resume(
          applied.value(),
          height ->
              log.readable(new BlockHeight(height))
                  .map(it -> it.record().block().header().timestampMillis()));
    }
  }

  /** Applies {@code NodeBuilder.retainStatesFrom}. Must be called before {@link #start}. */
  public final void retainStatesFrom(Supplier<BlockHeight> oldest) {
    oldestRetainedState = () -> oldest.get().value();
  }

  /**
   * Returns whether a snapshot at this height may replace the stored one, which the retained states
   * may need. A damaged one is replaced at once, because a pruned node cannot do without. Any
   * thread.
   */
  final boolean mayStore(long height) {
    return isDamaged || height <= oldestRetainedState.getAsLong();
  }

  /** Returns whether some state must stay within reach of a replay, or may have to. Any thread. */
  public final boolean retainsStates() {
    return oldestRetainedState.getAsLong() < View.MAX_VALUE;
  }

  /** Returns whether a complete snapshot waits to be stored. */
  boolean hasDeferred() {
    return false;
  }

  /** Returns whether the stored snapshot's file has failed, and has not been verified since. */
  boolean isFileWithdrawn() {
    return false;
  }

  /** Returns whether a snapshot at this height serves a request that the stored one does not. */
  final boolean servesRequest(long height) {
    return lastRequested > keptHeight && height >= lastRequested;
  }

  /**
   * Returns the height of the newest complete snapshot, whether it is stored or deferred, or -1.
   */
  long newestHeight() {
    return keptHeight;
  }

  /** Returns whether the node takes snapshots by itself. */
  public final boolean isScheduled() {
    return every > 0;
  }

  /** Returns the lowest height that the configured retention keeps. Any thread. */
  public final long retainedFrom(BlockHeight applied) {
    return retainedBlocks == NodeOptions.AUTOMATIC
        ? retention.keptFrom()
        : Math.max(0, applied.value() - retainedBlocks);
  }

  /** Estimates whether the configured retention keeps a block. Any thread. */
  public final boolean retains(long blocksAbove, long meanPayloadBytes, long ageMillis) {
    return retainedBlocks == NodeOptions.AUTOMATIC
        ? retention.covers(blocksAbove, meanPayloadBytes, ageMillis)
        : blocksAbove <= retainedBlocks;
  }

  /**
   * Returns the storage's free bytes, or 0 if it does not report them. Such a storage may be on the
   * heap, so it counts as full.
   */
  private long freeBytes() {
    try {
      Optional<SnapshotStore> store = storage.snapshotStore();
      long free = store.isPresent() ? store.get().freeBytes() : 0;
      return free == Long.MAX_VALUE ? 0 : free;
    } catch (IOException _) {
      return 0;
    }
  }

  /**
   * Takes a snapshot after an applied block, if one is due. On the application lane.
   *
   * @return a stage that the next block must wait for unless payloads are dispersed; it never fails
   */
  public final CompletionStage<Void> onApplied(DecidedBlock block, BlockHeight decided) {
    long height = block.height().value();
    BlockHeader header = block.block().header();
    if (retainedBlocks == NodeOptions.AUTOMATIC) {
      retention.onApplied(height, header.timestampMillis(), header.payloadLength());
    }
    if (every == NodeOptions.AUTOMATIC) {
      long estimate =
          application instanceof StreamingSnapshotApplication it ? it.snapshotBytes() : 0;
      long bytes = Math.max(keptBytes, estimate);
      schedule.onSnapshot(keptHeight);
      if (schedule.onApplied(height, header.timestampMillis(), header.payloadLength(), bytes)) {
        due = height;
      }
    }
    return takeIfDue(block, decided);
  }

  abstract CompletionStage<Void> takeIfDue(DecidedBlock block, BlockHeight decided);

  /** Returns whether a snapshot is being taken or stored. */
  abstract boolean isTaking();

  /** Makes a snapshot of this height or above due at once, and returns its lowest height. */
  final long request(BlockHeight applied) {
    requested = Math.max(Math.max(1, applied.value()), lost ? keptHeight + 1 : 0);
    lastRequested = requested;
    return requested;
  }

  /** Returns the answer to a peer. Any thread. */
  public abstract SnapshotResponse answer(SnapshotRequest request, BlockLogReader log);

  /** Returns whether a request is for a streamed snapshot of more than this length. Any thread. */
  public boolean isForStreamAbove(SnapshotRequest request, long bytes) {
    return false;
  }

  /**
   * Returns the manager of the downloads for a new search for snapshots above a height. One search
   * at a time.
   */
  public abstract SnapshotDownloads downloads(
      BlockHeight above, PayloadCheck payloads, int maxBlockBytes);

  /** Throws unless the file that a stored record refers to is complete. */
  abstract void requireFile(SnapshotWithBlockRecord.Chunks file) throws IOException;

  /** Returns whether the stored snapshot's file, if it has one, is verified. Any thread. */
  boolean isFileVerified() {
    return true;
  }

  /** Called with the record that the storage holds, after it has been read or written. */
  void onStored(Optional<SnapshotWithBlockRecord> record) {}

  /**
   * Returns how long a snapshot of this length stays available to a peer that has asked for it,
   * unless further requests extend that time.
   */
  static long holdNanos(long length) {
    return HOLD_NANOS + (long) (length * 1e9 / USUAL_BYTES_PER_SECOND);
  }

  /** Returns the stored snapshot, unless it is unusable. Any thread. */
  public synchronized Optional<SnapshotWithBlockRecord> load() {
    Optional<SnapshotWithBlockRecord> loaded = Optional.empty();
    unreadable = false;
    reloadNanos = Long.MAX_VALUE;
    try {
      Optional<Bytes> stored = storage.snapshot();
      if (stored.isPresent()) {
        SnapshotWithBlockRecord record = SnapshotWithBlockRecord.decode(stored.get());
        if (record.chunks().isPresent()) {
          requireFile(record.chunks().get());
        }
        loaded = Optional.of(record);
        keptBytes = lengthOf(record);
        if (heightOf(loaded) != NONE && !isFileWithdrawn()) {
          onIntact();
        }
      }
      onStored(loaded);
    } catch (IOException | DecodeException e) {
      unreadable = true;
      reloadNanos = e instanceof IOException ? now() + RELOAD_PAUSE_NANOS : Long.MAX_VALUE;
      lost = true;
      isDamaged |= e instanceof DecodeException || e instanceof DamagedSnapshotException;
      trouble.accept(
          "ignoring the unreadable stored snapshot: "
              + e.getMessage()
              + ". The node fetches or takes another one");
    }
    if (isUnchecked && loaded.isPresent()) {
      isUnchecked = false;
      // A streamed snapshot may be large, so it is verified in the background.
      loaded.filter(record -> record.chunks().isEmpty()).ifPresent(this::checkStored);
    }
    keptHeight = heightOf(loaded); // Follows the check, because neededFrom takes no lock.
    return loaded;
  }

  /** Distrusts a stored snapshot that fails the check. It may have been stored without one. */
  private void checkStored(SnapshotWithBlockRecord record) {
    try {
      requireCommitment(record.block(), record.state());
    } catch (DecodeException | RuntimeException e) {
      // Failure policy: the node continues as if it had no snapshot.
      distrusted = record.block().height().value();
      onLost();
      trouble.accept(
          "the stored snapshot at height %s is invalid: %s"
                  .formatted(record.block().height(), FailureText.describe(e))
              + ". The node does not offer it, and prunes nothing until it has taken a valid one."
              + " Check the application, and keep its state until then");
    }
  }

  /**
   * Throws unless a snapshot that is not streamed can be restored and holds the state that its
   * block commits to. Any thread.
   */
  final void requireCommitment(Block at, Bytes state) throws DecodeException {
    Optional<Hash> actual = wholeSnapshots().snapshotCommitment(at, state);
    if (actual.isEmpty()) {
      throw new DecodeException("the application's snapshotCommitment returned no commitment");
    }
    if (!actual.get().equals(at.header().stateCommitment())) {
      throw new DecodeException("its state does not match its block's state commitment");
    }
  }

  /**
   * Reads the stored snapshot again once the pause after a read error has passed. The node cannot
   * rely on a new snapshot instead, because a halted chain produces none.
   */
  final void reloadIfDue() {
    if (now() >= reloadNanos) {
      synchronized (this) {
        if (now() >= reloadNanos) {
          load();
        }
      }
    }
  }

  private void store(SnapshotWithBlockRecord record) throws IOException {
    Bytes encoded = record.encoded();
    Optional<SnapshotStore> disk = storage.snapshotStore();
    if (disk.isPresent() && record.chunks().isEmpty()) {
      SnapshotDiskSpaceCheck.require(disk.get(), encoded.length(), encoded.length());
    }
    keep(record, encoded);
    // The default methods of ConsensusStorage discard snapshots silently.
    if (!isStorageChecked && storage.snapshot().isEmpty()) {
      throw new IOException(
          "the storage does not keep snapshots (implement ConsensusStorage.keepSnapshot and snapshot)");
    }
    isStorageChecked = true;
  }

  /** Stores a snapshot without a check of free space. Any thread. */
  public final synchronized void keep(SnapshotWithBlockRecord record) throws IOException {
    keep(record, record.encoded());
  }

  void keep(SnapshotWithBlockRecord record, Bytes encoded) throws IOException {
    storage.keepSnapshot(encoded);
    isUnchecked = false;
    reloadNanos = Long.MAX_VALUE;
    keptBytes = lengthOf(record);
    lost = false;
    isDamaged = false;
  }

  /**
   * Marks the last loaded snapshot as possibly invalid. It stays in the storage, but the node
   * neither serves it nor prunes blocks up to it, and takes a snapshot of its own as soon as it
   * can.
   */
  public final synchronized void distrust() {
    distrusted = keptHeight == NONE ? distrusted : keptHeight;
    keptHeight = NONE;
    onLost();
  }

  /**
   * Returns whether the last {@link #load} found a stored snapshot that cannot be read.
   * Thread-safe.
   */
  public boolean isUnreadable() {
    return unreadable;
  }

  /**
   * Stores a peer's snapshot in place of this node's. If the node stops before its chain has been
   * restarted at the snapshot's block, the next start finds the snapshot above the last decided
   * block and completes the switch.
   *
   * @return the previous snapshot, for {@link #putBack} if the application rejects this one
   * @throws IOException if it cannot be kept
   */
  public synchronized Optional<SnapshotWithBlockRecord> replaceBy(SnapshotWithBlockRecord record)
      throws IOException {
    Optional<SnapshotWithBlockRecord> before = load();
    store(record);
    replacedBy = record.block().height().value();
    return before;
  }

  /**
   * Starts offering the snapshot stored by {@link #replaceBy}, now that the stored chain begins
   * with its block at this height.
   */
  public synchronized void onBegun(BlockHeight height) {
    keptHeight = height.value();
    distrusted = NONE;
  }

  /**
   * Undoes {@link #replaceBy}, or discards the stored snapshot if there was none before. If the
   * previous snapshot was unreadable, an unreadable placeholder is stored, which tells the next
   * start why the application may be ahead of the chain.
   *
   * @throws IOException if it cannot be kept
   */
  public synchronized void putBack(Optional<SnapshotWithBlockRecord> before) throws IOException {
    replacedBy = NONE;
    keptHeight = heightOf(before);
    if (before.isPresent()) {
      keep(before.get()); // No check of free space: this snapshot has been on the disk before.
    } else {
      storage.keepSnapshot(unreadable ? UNREADABLE : Bytes.EMPTY);
    }
  }

  private static long lengthOf(SnapshotWithBlockRecord record) {
    return record
        .chunks()
        .map(SnapshotWithBlockRecord.Chunks::length)
        .orElse((long) record.content().length());
  }

  private long heightOf(Optional<SnapshotWithBlockRecord> record) {
    return record
        .map(kept -> kept.block().height().value())
        .filter(it -> it != distrusted)
        .orElse(NONE);
  }

  /**
   * Returns the lowest height that this node or a peer needs after a restore of one of this node's
   * snapshots, or 0 without a checked snapshot at or below the oldest retained state. Any thread.
   */
  public long neededFrom() {
    long kept = keptHeight; // Read first: the file of a snapshot is known before its height.
    long needed = isFileVerified() && kept <= oldestRetainedState.getAsLong() ? kept : NONE;
    long now = nanoTime.getAsLong();
    handedOut.values().removeIf(until -> now >= until);
    Map.Entry<Long, Long> lowest = handedOut.firstEntry();
    if (lowest != null) {
      needed = Math.min(needed, lowest.getKey());
    }
    return Math.max(0, needed);
  }

  /**
   * Prevents the blocks above a snapshot's height from being pruned for {@code nanos}, because a
   * peer is downloading that snapshot.
   */
  final void retainAbove(BlockHeight snapshot, long nanos) {
    handedOut.put(snapshot.value(), now() + nanos);
  }

  final long now() {
    return nanoTime.getAsLong();
  }

  /** Returns the height of the stored snapshot, or -1. */
  public final long keptHeight() {
    return keptHeight;
  }

  /**
   * Records that the stored snapshot is useless for good, so that a new one replaces it at once.
   */
  public final void onLost() {
    isDamaged = true;
    lost = true;
  }

  /**
   * Records that the stored snapshot's file has failed. A new snapshot is due at once, but the
   * retained states keep the stored one unless it is damaged.
   */
  final void onFailed(IOException why) {
    onCheckFailed(why);
    lost = true;
  }

  /** Records another failure of a file that is not offered. */
  final void onCheckFailed(IOException why) {
    if (why instanceof DamagedSnapshotException) {
      isDamaged = true;
    }
  }

  /** Records that the stored snapshot is usable after all, if retained states depend on it. */
  final void onIntact() {
    if (retainsStates()) {
      isDamaged = false;
      lost = false;
    }
  }

  /** Returns whether a snapshot after this block is requested, or replaces a lost one. */
  final boolean isUrgent(DecidedBlock block) {
    // Repeated read errors must not keep replacing a deferred snapshot, or it is never stored.
    boolean replacesLost = lost && (isDamaged || !hasDeferred());
    return (replacesLost || requested > newestHeight()) && block.height().value() > newestHeight();
  }

  /**
   * Returns whether to take a snapshot after this block. A snapshot is skipped if the next one is
   * due among the blocks that are already decided. It is postponed to the next block if this
   * block's commit proof proves it only indirectly, through a descendant.
   */
  final boolean isDue(DecidedBlock block, BlockHeight decided, boolean urgent) {
    long height = block.height().value();
    long interval = every == NodeOptions.AUTOMATIC ? SnapshotSchedule.BLOCKS : every;
    if (requested <= newestHeight() && (every == 0 || decided.value() - height >= interval)) {
      return false;
    }
    if (due == 0) { // Computes the first due height since the node started.
      due = (height + every - 1) / every * every;
    }
    return (urgent || height >= Math.min(due, retry))
        && block.proof().isAbout(block.block().commitment());
  }

  /**
   * Records that a snapshot is attempted after this block, schedules the next one, and returns
   * whether this attempt is a retry.
   */
  final boolean claim(DecidedBlock block, boolean urgent) {
    long height = block.height().value();
    boolean isRetry = retry != Long.MAX_VALUE;
    retry = Long.MAX_VALUE;
    retryDistance = urgent || height >= due ? 0 : retryDistance;
    // An urgent attempt replaces a lost snapshot. Clears that flag now, so that if the attempt
    // fails, the next one waits for its scheduled height.
    lost &= !urgent;
    requested = urgent ? NONE : requested;
    due =
        every == 0 || every == NodeOptions.AUTOMATIC
            ? Long.MAX_VALUE
            : (height / every + 1) * every;
    return isRetry;
  }

  /**
   * Reports that the application cannot take a snapshot after this block, and schedules a retry.
   * The cause may be the block itself, which one leader chooses. After a block with no payload and
   * no application data, which any leader can propose, the retry comes at the next block. Otherwise
   * the distance to the retry doubles, because the cause may persist. Runs on the application lane.
   */
  final void onRefused(DecidedBlock block, @Nullable Throwable why) {
    BlockHeader header = block.block().header();
    boolean mayBeFallback = header.payloadLength() == 0 && header.application().isEmpty();
    if (retryDistance == 0 || !mayBeFallback) {
      reportFailure(block, why);
    }
    retryDistance = Math.max(1, mayBeFallback ? retryDistance : 2 * retryDistance);
    retry = block.height().value() + (mayBeFallback ? 1 : retryDistance);
  }

  final void reportFailure(DecidedBlock at, @Nullable Throwable why) {
    trouble.accept(
        "cannot take a snapshot at height "
            + at.height()
            + ": "
            + FailureText.describe(why)
            + ". The node tries again at a later block; if this repeats, check the application"
            + " and the free disk space");
  }

  /** Stores a snapshot that this node has taken. Returns false if it was obsolete. */
  final synchronized boolean write(SnapshotWithBlockRecord record) {
    BlockHeight height = record.block().height();
    if (height.value() < replacedBy) {
      // Drops this snapshot: the node has since switched to a peer's later one, and could not
      // restart from this older one.
      return false;
    }
    try {
      store(record);
      onStored(Optional.of(record));
      keptHeight = height.value();
      distrusted = NONE;
    } catch (IOException e) {
      trouble.accept(
          "cannot store the snapshot at height "
              + height
              + ": "
              + e.getMessage()
              + ". The node takes another one later; check the disk");
    }
    return true;
  }

  /** Returns the call that restores a snapshot and yields the commitment to the restored state. */
  Supplier<CompletionStage<Hash>> restoration(SnapshotWithBlockRecord record)
      throws DecodeException {
    Bytes state = record.state();
    SnapshotApplication able = wholeSnapshots();
    return () -> able.restore(record.block(), state);
  }

  private SnapshotApplication wholeSnapshots() throws DecodeException {
    if (application instanceof SnapshotApplication able) {
      return able;
    }
    throw new DecodeException("it is not streamed, and the application is no SnapshotApplication");
  }
}
