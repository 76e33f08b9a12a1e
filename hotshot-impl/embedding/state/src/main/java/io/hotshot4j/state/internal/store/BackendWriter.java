package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.trie.SubtreeRef;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes updates to a state backend one at a time. Each replaces the head record, which identifies
 * the stored version. Only queued flushes (batches of state changes) may be written from several
 * threads.
 */
final class BackendWriter {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(BackendWriter.class);

  /** The flush that waits to be written, or is being written. */
  private volatile @Nullable FlushBatch begun;

  private final StateBackend backend;
  private final CachingTrieNodeLoader nodes;
  private final Lock writing = new ReentrantLock();
  private volatile @Nullable RuntimeException failure;
  private Optional<Bytes> stored;
  private volatile BackendHeadRecord head;
  private volatile boolean closed;
  private volatile boolean isRestoring;

  private volatile BooleanSupplier isOnlyCopy = () -> false;

  /**
   * The height of the last write that this run knows to be durable. The head found at startup does
   * not count, because an earlier run may not have synced it.
   */
  private volatile BlockHeight durable = BlockHeight.GENESIS;

  private boolean hasWarned;

  /**
   * Whether an unfinished snapshot restore may have left records with ids above those of the state.
   * The next write deletes them.
   */
  private boolean mayHaveLeftovers = true;

  BackendWriter(
      StateBackend backend,
      CachingTrieNodeLoader nodes,
      Optional<Bytes> stored,
      BackendHeadRecord head) {
    this.backend = backend;
    this.nodes = nodes;
    this.stored = stored;
    this.head = head;
  }

  /** Returns the head record, which identifies the stored version, as last written. Any thread. */
  BackendHeadRecord head() {
    return head;
  }

  void syncIf(BooleanSupplier condition) {
    isOnlyCopy = condition;
  }

  /**
   * Returns the height of the state that is relied on to survive a power failure. A restart may
   * need to replay the blocks above it. Thread-safe.
   */
  BlockHeight recoverableHeight() {
    return isOnlyCopy.getAsBoolean() ? durable : head.version().height();
  }

  /** Returns whether the last flush has been written. Any thread. */
  boolean isIdle() {
    return begun == null;
  }

  /** Queues a flush for {@link #writeBegun}. The caller ensures that the writer is idle. */
  void begin(FlushBatch next) {
    begun = next;
  }

  /**
   * Returns the record with this id from the batch that is queued or being written, or null. Does
   * not find trie nodes. Any thread.
   */
  @Nullable Bytes unwrittenRecord(Long id) {
    FlushBatch next = begun;
    return next == null ? null : next.changes().record(id);
  }

  void writeBegun() {
    writing.lock();
    try {
      requireNoFailure();
      FlushBatch next = begun;
      if (next != null) {
        write(next);
        begun = null;
      }
    } catch (RuntimeException e) {
      // Failure policy: the write has thrown, so the backend's content is unknown; refuse all later
      // writes. A snapshot restore is exempt here: during one, write() itself asks the backend
      // whether the update took effect, and refuses later writes if it cannot tell.
      if (!isRestoring) {
        failure = e;
      }
      throw e;
    } finally {
      writing.unlock();
    }
  }

  void requireUsable() {
    if (closed) {
      throw new BackendException("cannot write to " + backend + ": the node has been closed");
    }
    requireNoFailure();
  }

  private void requireNoFailure() {
    RuntimeException known = failure;
    if (known != null) {
      throw known;
    }
  }

  void write(FlushBatch flush) {
    Map<Long, Bytes> added = flush.changes().copyOfAdded();
    for (SubtreeRef ref : flush.nodes()) {
      added.put(ref.id(), nodes.load(ref).record());
    }
    List<Range> removed = StaleRecordLists.read(nodes, flush.before(), flush.after());
    removed.addAll(flush.changes().removed());
    write(flush.head(), removed, added);
    flush.nodes().forEach(nodes::onSaved);
  }

  void write(BackendHeadRecord next, List<Range> ranges, Map<Long, Bytes> added) {
    requireUsable();
    List<Range> removed = new ArrayList<>(ranges);
    if (mayHaveLeftovers) {
      removed.add(new Range(head.nextId(), Long.MAX_VALUE));
    }

    Bytes encoded = next.encoded();
    StateVersion version = next.version();
    try {
      store(
          new StateBackend.Update(
              stored,
              encoded,
              version.height(),
              version.trie().commitment(),
              StaleRecordLists.merge(removed),
              added));
    } catch (IOException e) {
      // During a snapshot restore, check whether the failed write took effect: the node can keep
      // running after a failed restore only if it knows what the backend holds.
      var failed = new BackendException("cannot write to " + backend + ": " + e.getMessage(), e);
      if (!isRestoring || !isStored(encoded, failed)) {
        throw failed;
      }
    } catch (RuntimeException e) {
      // Failure policy: the write may still take effect, so nothing more is written.
      var failed = new BackendException("cannot write to " + backend + ": " + e, e);
      failure = failed;
      throw failed;
    }
    mayHaveLeftovers = false;
    stored = Optional.of(encoded);
    head = next;
  }

  private void store(StateBackend.Update update) throws IOException {
    if (!isOnlyCopy.getAsBoolean()) {
      backend.write(update);
    } else if (backend.writeDurably(update)) {
      durable = update.height();
      hasWarned = false;
    } else if (!hasWarned) {
      hasWarned = true;
      LOG.get()
          .warn(
              "The log keeps all blocks above height {}, because snapshots are off and {}"
                  + " may lose its flushes. To let it be pruned, set"
                  + " NodeOptions.withSnapshotEvery, or make the flushes durable. Otherwise the"
                  + " disk fills up",
              durable,
              backend);
    }
  }

  /** Returns whether a failed write took effect. If that is unknown, nothing more is written. */
  private boolean isStored(Bytes encoded, BackendException failed) {
    try {
      Optional<Bytes> found = backend.head();
      if (found.equals(stored) || found.equals(Optional.of(encoded))) {
        return !found.equals(stored);
      }
    } catch (IOException | RuntimeException e) {
      // Failure policy: attach this read error to the exception of the failed write.
      failed.addSuppressed(new IOException("cannot read the head either", e));
    }
    failure = failed;
    return false;
  }

  boolean hasFailed() {
    return failure != null;
  }

  void beginRestore() {
    isRestoring = true;
  }

  void endRestore() {
    isRestoring = false;
    mayHaveLeftovers = true;
  }

  /** Refuses further writes. Any thread. */
  void close() {
    closed = true;
  }
}
