package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.trie.Ref;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Writes one head after the other to a backend. Only checkpoints are written by several threads.
 */
final class BackendWriter {
  /** The checkpoint that waits to be written, or is being written. */
  volatile @Nullable Checkpoint begun;

  private final StateBackend backend;
  private final StoredNodes nodes;
  private final Lock writing = new ReentrantLock();
  private volatile @Nullable RuntimeException failure;
  private Optional<Bytes> stored;
  private volatile Head head;
  private volatile boolean closed;
  private volatile boolean isRestoring;

  /** Whether an unfinished restore may have left records above those of the state. */
  private boolean mayHaveLeftovers = true;

  BackendWriter(StateBackend backend, StoredNodes nodes, Optional<Bytes> stored, Head head) {
    this.backend = backend;
    this.nodes = nodes;
    this.stored = stored;
    this.head = head;
  }

  /** Returns the head of the last write. Any thread. */
  Head head() {
    return head;
  }

  void writeBegun() {
    writing.lock();
    try {
      Checkpoint next = begun;
      if (next != null) {
        write(next);
        begun = null;
      }
    } catch (RuntimeException e) {
      // Failure policy: what the backend holds is unknown, so nothing more is written.
      // A node outlives a failed restore, which has checked the head, so it tries again.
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
    RuntimeException known = failure;
    if (known != null) {
      throw known;
    }
  }

  void write(Checkpoint checkpoint) {
    Map<Long, Bytes> added = new LinkedHashMap<>(checkpoint.changes().added);
    for (Ref ref : checkpoint.nodes()) {
      added.put(ref.id(), nodes.load(ref).record());
    }
    List<Range> removed = Stale.read(nodes, checkpoint.before(), checkpoint.after());
    removed.addAll(checkpoint.changes().removed);
    write(checkpoint.head(), removed, added);
    for (Ref ref : checkpoint.nodes()) {
      nodes.cache.put(ref.id(), nodes.load(ref));
      ref.onSaved();
    }
  }

  void write(Head next, List<Range> ranges, Map<Long, Bytes> added) {
    requireUsable();
    List<Range> removed = new ArrayList<>(ranges);
    if (mayHaveLeftovers) {
      removed.add(new Range(head.nextId(), Long.MAX_VALUE));
    }

    Bytes encoded = next.encoded();
    Version version = next.version();
    try {
      backend.write(
          new StateBackend.Update(
              stored,
              encoded,
              version.height(),
              version.trie().commitment(),
              Stale.merge(removed),
              added));
    } catch (IOException e) {
      // The node keeps running after a failed restore, so it must know what the backend holds.
      if (!isRestoring || !isStored(encoded, e)) {
        throw new BackendException("cannot write to " + backend + ": " + e.getMessage(), e);
      }
    }
    mayHaveLeftovers = false;
    stored = Optional.of(encoded);
    head = next;
  }

  /** Returns whether a write that reported a failure took effect nevertheless. */
  private boolean isStored(Bytes encoded, IOException failure) {
    try {
      return backend.head().equals(Optional.of(encoded));
    } catch (IOException e) {
      failure.addSuppressed(new IOException("cannot read the head either", e));
      return false;
    }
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
