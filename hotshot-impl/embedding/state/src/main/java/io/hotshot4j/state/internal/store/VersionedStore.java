package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.state.internal.trie.SubtreeRef;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.trie.TrieNode;
import io.hotshot4j.state.request.RequestException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the decided state, in its latest version and the retained past ones. Records are never
 * changed, and those of a pinned or retained version are not deleted, so readers and the writer do
 * not wait for each other.
 *
 * <p>The backend holds the state as of the last flush (batched write), and the consensus log the
 * blocks above it. A flush <i>begins</i> by numbering the new nodes of the latest version, and is
 * then written while further blocks are committed. At most one is unwritten at a time.
 */
public final class VersionedStore {
  private final StateBackend backend;
  private final CachingTrieNodeLoader nodes;
  private final StateRecordReader records = new BufferedRecords();
  private final VersionRebuilder rebuilder;
  private final BackendWriter writer;

  /** Guards the fields below, and is never held during a call to the backend of a running node. */
  private final Object lock = new Object();

  private final Set<Pin> pins = new HashSet<>();
  private final VersionHistory history;
  private UnflushedChanges unflushed = new UnflushedChanges();

  /**
   * The encoded writes of the latest block, from which its version can be rebuilt. Empty if no past
   * versions are retained, or the writes are too large for one record.
   */
  private Optional<Bytes> latestWrites = Optional.empty();

  /** The backend's root record as of the last queued flush, which may not be written yet. */
  private BackendHeadRecord head;

  private StaleRecordSweepProgress sweep;

  /**
   * How many further lists of obsolete records the next flush may start to delete. The limit works
   * off a backlog without a long pause.
   */
  private long sweepLists;

  private volatile StateVersion current;

  private volatile BackendBatchSettings batching = BackendBatchSettings.NONE;
  private volatile Runnable onWork = this::writeFlush;
  private volatile Consumer<StateVersion> onCommit = _ -> {};

  /** Keeps a version, and the records of all later ones, until it is closed. Any thread. */
  public final class Pin implements AutoCloseable {
    private StateVersion version;
    private final long firstList;
    private final StateVersion latest;

    private Pin(StateVersion version, long firstList, StateVersion latest) {
      this.version = version;
      this.firstList = firstList;
      this.latest = latest;
    }

    public StateVersion version() {
      return version;
    }

    /** Returns the version that was the latest when this one was pinned. */
    public StateVersion latest() {
      return latest;
    }

    /** Returns the leaf at a past height, if it is known without reading the backend. */
    public Optional<Leaf> leaf(long height) {
      synchronized (lock) {
        return history.at(height).flatMap(VersionHistory.Entry::leaf);
      }
    }

    /**
     * Returns the decided block and its commit proof at a height from the pinned version to the
     * latest, if it is kept.
     */
    public Optional<DecidedHeader> decision(long height) {
      return height == latest.height().value() ? latest.decision() : history.decision(height);
    }

    @Override
    public void close() {
      synchronized (lock) {
        pins.remove(this);
      }
    }
  }

  /**
   * Opens a backend without changing it.
   *
   * @throws HotShotException if it cannot be read, or belongs to another chain or node
   */
  public VersionedStore(StateBackend backend, Genesis genesis, PublicKey owner, long cacheBytes) {
    this.backend = backend;
    this.nodes = new CachingTrieNodeLoader(records, cacheBytes, () -> batching.idsPerRead());
    this.rebuilder = new VersionRebuilder(nodes);
    this.history = new VersionHistory(nodes);
    StateVersion empty =
        StateVersion.after(genesis.block(), new Trie(nodes, null), Optional.empty());
    Optional<Bytes> stored;
    try {
      stored = backend.head();
      head =
          stored.isPresent()
              ? BackendHeadRecord.decode(stored.get(), nodes)
              : new BackendHeadRecord(genesis.hash(), owner, 0, empty, 1, 1, 1);
    } catch (IOException e) {
      throw new BackendException("Cannot open " + backend + ": " + e.getMessage(), e);
    } catch (DecodeException e) {
      throw new BackendException(
          "Cannot read the head of " + backend + ": " + e.getMessage() + BackendException.REBUILD);
    }
    current = head.version();
    if (current().height().equals(BlockHeight.GENESIS) && !head.genesis().equals(genesis.hash())) {
      // Accept a state at height 0 with another genesis: a failed start may have left it, and it
      // holds nothing but the result of genesis().
      head = head.ofChain(genesis.hash());
    }
    requireOwn("chain", "genesis", head.genesis(), genesis.hash());
    requireOwn("node", "key", head.owner(), owner);
    sweep = new StaleRecordSweepProgress(head.firstStale());
    writer = new BackendWriter(backend, nodes, stored, head);
  }

  /**
   * Returns the write counter in an encoded head record (the backend's root record), or {@code
   * Long.MAX_VALUE} if the record is damaged.
   */
  public static long revisionOf(Bytes stored) {
    try {
      return BackendHeadRecord.decode(stored, ref -> Objects.requireNonNull(ref.unsaved()))
          .revision();
    } catch (DecodeException _) {
      return Long.MAX_VALUE;
    }
  }

  /**
   * Opens the state of whichever node has written a backend, with all its past versions, to read
   * them.
   *
   * @throws HotShotException if it cannot be read, is empty, or belongs to another chain
   */
  public static VersionedStore ofAnyOwner(StateBackend backend, Genesis genesis, long cacheBytes) {
    try {
      Bytes stored =
          backend
              .head()
              .orElseThrow(
                  () -> new BackendException(backend + " has no state; check its address"));
      PublicKey owner =
          BackendHeadRecord.decode(stored, ref -> Objects.requireNonNull(ref.unsaved())).owner();
      VersionedStore store = new VersionedStore(backend, genesis, owner, cacheBytes);
      store.retain(new VersionRetention(Long.MAX_VALUE, Long.MAX_VALUE));
      return store;
    } catch (IOException | DecodeException e) {
      throw new BackendException("Cannot open " + backend + ": " + e.getMessage(), e);
    }
  }

  /** Returns the lowest height that can be pinned. Any thread. */
  public BlockHeight oldestHeight() {
    synchronized (lock) {
      return history.oldest().map(VersionHistory.Entry::version).orElse(current).height();
    }
  }

  private void requireOwn(String kind, String name, Object found, Object own) {
    if (!found.equals(own)) {
      throw new BackendException(
          ("The state at height %s in %s belongs to another %s: it has %s %s, but this node has %s."
                  + " It is unchanged. Give this node its own database, which may be empty")
              .formatted(current().height(), backend, kind, name, found, own));
    }
  }

  /** Returns the latest version. Other threads than the writer must pin it to read its entries. */
  public StateVersion current() {
    return current;
  }

  /** Returns the height of the state in the backend. Any thread. */
  public BlockHeight storedHeight() {
    return writer.head().version().height();
  }

  /**
   * Returns the height of the state that is relied on to survive a power failure. A restart may
   * need to replay the blocks above it. Thread-safe.
   */
  public BlockHeight recoverableHeight() {
    return writer.recoverableHeight();
  }

  /**
   * Makes flushes durable while a condition holds. Only durable flushes then advance the
   * recoverable height.
   *
   * @param isOnlyCopy whether no snapshot could replace a flush that is lost
   */
  public void syncIf(BooleanSupplier isOnlyCopy) {
    writer.syncIf(isOnlyCopy);
  }

  /** Returns the records, including those that a commit has added since the last flush. */
  public StateRecordReader records() {
    return records;
  }

  /**
   * Switches from writing each block during its commit to batched flushes in the background. Call
   * it before the first commit.
   *
   * @param listener called when a flush has begun, and for the first block after it
   */
  public void writeBehind(BackendBatchSettings limits, Runnable listener) {
    batching = limits;
    onWork = listener;
  }

  /** Retains past versions, including those that are stored. Call it before the first commit. */
  public void retain(VersionRetention limits) {
    synchronized (lock) {
      history.open(limits, current().height().value());
    }
  }

  /** Pins the latest version. */
  public Pin pin() {
    return pin(Optional.empty());
  }

  /**
   * Pins the version at a height that has been applied, or else the latest.
   *
   * @throws RequestException if it is not retained
   */
  public Pin pin(Optional<BlockHeight> height) {
    Pin pin;
    VersionHistory.Entry entry;
    Optional<Trie> recent;
    synchronized (lock) {
      if (height.isEmpty() || height.get().equals(current.height())) {
        pin = new Pin(current, head.nextStale(), current);
        pins.add(pin);
        return pin;
      }
      entry = history.at(height.get().value()).orElseThrow(() -> notRetained(height.get()));
      recent = history.recentTrie(height.get().value());
      pin = new Pin(entry.version(), entry.firstList(), current);
      pins.add(pin);
    }
    try {
      pin.version = entry.version().with(recent.orElseGet(() -> rebuilder.trieOf(entry)));
      return pin;
    } catch (RuntimeException | Error e) {
      // Failure policy: only this read fails.
      pin.close();
      throw e;
    }
  }

  private RequestException notRetained(BlockHeight height) {
    return new RequestException(
        RequestException.Reason.NOT_RETAINED,
        false,
        ("the state at height %s is not retained: the oldest height at this node is %s, and the"
                + " latest %s. StateBuilder.history sets how much is kept")
            .formatted(height, oldestHeight(), current().height()));
  }

  /**
   * Makes a decided block's trie, which {@code writes} derived from the current one, the latest
   * version, and applies the changes to other records along with it. Blocks if a flush is due
   * before the previous one is written.
   *
   * @throws BackendException if a flush has failed. The state must then be opened again
   */
  public void commit(
      DecidedBlock decided,
      Trie trie,
      List<SubtreeRef> replaced,
      SortedMap<Bytes, Optional<Bytes>> writes,
      NonStateRecordChanges others) {
    writer.requireUsable();
    Optional<Bytes> record = history.isKept() ? BlockWritesRecord.encode(writes) : Optional.empty();
    boolean isFirst;
    boolean isDue;
    synchronized (lock) {
      isFirst = !hasChanges();
      // A block replaces about as much as it writes, plus what the state shrinks by.
      long space = unflushed.create(trie.root()) + Math.max(0, current.trie().size() - trie.size());
      drop(replaced, unflushed);
      others.removed().forEach(unflushed::remove);
      others.added().forEach(unflushed::add);
      if (history.isKept()) {
        long before = firstRetained();
        history.supersede(head, current, latestWrites, space, unflushed);
        history.limitRecent(batching.flushBytes() / 4);
        sweepLists += firstRetained() - before;
      }
      latestWrites = record;
      current = StateVersion.after(decided.block(), trie, Optional.of(DecidedHeader.of(decided)));
      isDue = unflushed.bytes() >= batching.flushBytes() || history.isKept() && record.isEmpty();
    }
    while (isDue && !tryBegin()) {
      writeFlush();
    }
    if (isDue || isFirst) {
      onWork.run();
    }
    onCommit.accept(current);
  }

  /**
   * Sets the listener that gets each new version on the writer's thread, where it can read the
   * entries before the next commit. It must not throw. Any thread.
   */
  public void onCommit(Consumer<StateVersion> listener) {
    onCommit = listener;
  }

  private void drop(List<SubtreeRef> replaced, UnflushedChanges changes) {
    for (SubtreeRef ref : replaced) {
      changes.replace(ref);
      nodes.evict(ref);
    }
  }

  private boolean hasChanges() {
    return current.height().isAfter(head.version().height());
  }

  /** Returns whether a flush would be cheap now. Any thread. */
  boolean hasFewChanges() {
    synchronized (lock) {
      return unflushed.bytes() <= batching.flushBytes() / 16;
    }
  }

  /**
   * Queues the unwritten changes as a flush to the backend, unless the previous flush is still
   * unwritten. Any thread.
   */
  public void beginFlush() {
    if (tryBegin()) {
      onWork.run();
    }
  }

  /** Writes the flush that has begun, if any, or waits for the thread that does. Any thread. */
  public void writeFlush() {
    writer.writeBegun();
  }

  /** Brings the backend up to date. Any thread. */
  public void flush() {
    while (!tryBegin()) {
      writeFlush();
    }
    writeFlush();
  }

  /**
   * Begins a flush if there are changes and the previous flush is written. Returns whether the
   * current version is now part of a flush that has begun.
   */
  private boolean tryBegin() {
    synchronized (lock) {
      if (writer.isIdle() && hasChanges()) {
        // Schedule the records that describe past versions for later deletion. Their ids are
        // negative, so they are listed before the trie nodes of those versions.
        history
            .recordsBetween(head.version().height().value(), current.height().value())
            .forEach(unflushed::markStale);
        FlushBatch next =
            plan(current, head.nextId(), unflushed, batching.stripes(current.trie().size()));
        sweep = next.after();
        head = next.head();
        writer.begin(next);
        unflushed = new UnflushedChanges();
      }
      return !hasChanges();
    }
  }

  /**
   * Prepares a write to the backend: assigns record ids to the new trie nodes, lists the records
   * that have become obsolete, and chooses which earlier obsolete records to delete.
   */
  private FlushBatch plan(
      StateVersion version, long firstId, UnflushedChanges changes, int stripes) {
    List<SubtreeRef> created = new ArrayList<>();
    FlushBatch.number(version.trie().root(), firstId, created);
    long nextStale = changes.addStaleLists(head.nextStale());
    sweepLists += 2 * (nextStale - head.nextStale()) + 2;
    long needed = firstNeeded();
    long until = Math.min(needed, sweep.newest() + sweepLists);
    // If obsolete records are left from before a restart, delete from all stripes (partitions of
    // the ids) at once. Otherwise a node that restarts often would never reduce the backlog.
    boolean isBacklog = until < needed && sweep.oldest() == sweep.newest();
    StaleRecordSweepProgress after =
        sweep.advance(isBacklog ? StaleRecordSweepProgress.STRIPES : stripes, until);
    sweepLists = 0;
    return new FlushBatch(
        head.next(version, firstId + created.size(), after.oldest(), nextStale),
        created,
        changes,
        sweep,
        after);
  }

  /** Stores a trie that shares nothing with the current one, before the first commit. */
  public void replace(Block block, Trie trie) {
    switchTo(StateVersion.after(block, trie, Optional.empty()), head.nextId(), replacingAll());
  }

  /** Stores a trie that was derived from the current one, while no commit is unflushed. */
  public void amend(Trie trie, List<SubtreeRef> replaced) {
    UnflushedChanges changes = new UnflushedChanges();
    drop(replaced, changes);
    switchTo(current.with(trie), head.nextId(), changes);
  }

  private UnflushedChanges replacingAll() {
    UnflushedChanges changes = new UnflushedChanges();
    changes.markStale(new Range(0, head.nextId() - 1));
    return changes;
  }

  /**
   * Writes a snapshot beside the current state, and switches to it once it is complete.
   *
   * @param verified sees each node before the switch
   */
  public void restore(Block at, SnapshotChunks chunks, Consumer<TrieNode> verified)
      throws IOException, DecodeException {
    writer.beginRestore();
    try {
      flush(); // No other thread has anything to write after this.
      SnapshotImportBatcher staging =
          new SnapshotImportBatcher(at.header().stateCommitment(), head.nextId(), verified);
      while (!staging.fill(chunks)) {
        writer.write(
            head.next(current, head.nextId(), head.firstStale(), head.nextStale()),
            List.of(),
            staging.take());
        adoptStored();
      }
      UnflushedChanges changes = replacingAll();
      staging.take().forEach(changes::add);
      switchTo(
          StateVersion.after(at, new Trie(nodes, staging.root()), Optional.empty()),
          staging.nextId(),
          changes);
    } finally {
      writer.endRestore();
      if (writer.hasFailed()) {
        onWork.run(); // Wake the flushing thread, which sees the failure and stops the node.
      }
    }
  }

  /**
   * Writes a version that does not result from executing a block (the initial state or a snapshot),
   * and only then makes it visible to readers.
   */
  private void switchTo(StateVersion version, long firstId, UnflushedChanges changes) {
    FlushBatch next;
    synchronized (lock) {
      sweepLists += head.nextStale() - firstRetained();
      history.clear();
      next = plan(version, firstId, changes, StaleRecordSweepProgress.STRIPES);
    }
    writer.write(next);
    synchronized (lock) {
      sweep = next.after();
      adoptStored();
    }
  }

  private void adoptStored() {
    synchronized (lock) {
      head = writer.head();
      current = head.version();
    }
  }

  /**
   * Returns the number of the first list of replaced records that must not be deleted yet, because
   * a retained version needs them. The last flushed version counts as retained, because the current
   * one builds on it.
   */
  private long firstRetained() {
    return history.oldest().map(VersionHistory.Entry::firstList).orElse(head.nextStale());
  }

  private long firstNeeded() {
    long first = firstRetained();
    for (Pin pin : pins) {
      first = Math.min(first, pin.firstList);
    }
    return first;
  }

  private final class BufferedRecords implements StateRecordReader {
    @Override
    public Map<Long, Bytes> read(List<Long> ids) throws IOException {
      Map<Long, Bytes> found = new HashMap<>();
      List<Long> others = new ArrayList<>(ids.size());
      for (Long id : ids) {
        if (id > 0 || found.computeIfAbsent(id, this::buffered) == null) {
          others.add(id);
        }
      }
      if (!others.isEmpty()) {
        found.putAll(backend.read(others));
      }
      return found;
    }

    private @Nullable Bytes buffered(Long id) {
      synchronized (lock) {
        Bytes record = unflushed.record(id);
        return record != null ? record : writer.unwrittenRecord(id);
      }
    }

    @Override
    public String toString() {
      return backend.toString();
    }
  }

  /**
   * Refuses further writes, which a callback that the node has abandoned might make. Any thread.
   */
  public void close() {
    writer.close();
  }

  @Override
  public String toString() {
    return backend.toString();
  }
}
