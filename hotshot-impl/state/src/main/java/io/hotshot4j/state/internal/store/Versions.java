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
import io.hotshot4j.state.internal.trie.Node;
import io.hotshot4j.state.internal.trie.Ref;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.request.RequestException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The decided state. Records are never changed, and those of a pinned or retained version are not
 * deleted, so readers and the writer do not wait for each other.
 */
public final class Versions {
  private final StateBackend backend;
  private final StoredNodes nodes;
  private final Set<Pin> pins = new HashSet<>();

  /** Guarded by {@link #pins}. */
  private final History history;

  private volatile Head head;
  private volatile boolean closed;
  private Optional<Bytes> stored;

  /** Whether an unfinished restore may have left records above those of the state. */
  private boolean mayHaveLeftovers = true;

  private boolean restoring;

  /** Keeps a version, and the records of all later ones, until it is closed. Any thread. */
  public final class Pin implements AutoCloseable {
    private final Version version;
    private final long firstList;
    private final Version latest;

    private Pin(Version version, long firstList, Version latest) {
      this.version = version;
      this.firstList = firstList;
      this.latest = latest;
    }

    public Version version() {
      return version;
    }

    /** Returns the version that was the latest when this one was pinned. */
    public Version latest() {
      return latest;
    }

    /** Returns the leaf at a past height, if it is known without reading the backend. */
    public Optional<Leaf> leaf(long height) {
      synchronized (pins) {
        return history.at(height).flatMap(History.Entry::leaf);
      }
    }

    /** Returns the decision at a height from the pinned version to the latest, if it is kept. */
    public Optional<Decision> decision(long height) {
      return height == latest.height().value() ? latest.decision() : history.decision(height);
    }

    @Override
    public void close() {
      synchronized (pins) {
        pins.remove(this);
      }
    }
  }

  /**
   * Opens a backend without changing it.
   *
   * @throws HotShotException if it cannot be read, or belongs to another chain or node
   */
  public Versions(StateBackend backend, Genesis genesis, PublicKey owner, long cacheBytes) {
    this.backend = backend;
    this.nodes = new StoredNodes(backend, cacheBytes);
    this.history = new History(nodes);
    Version empty = Version.after(genesis.block(), new Trie(nodes, null), Optional.empty());
    try {
      stored = backend.head();
      head =
          stored.isPresent()
              ? Head.decode(stored.get(), nodes)
              : new Head(genesis.hash(), owner, 0, empty, 1, 1, 1);
    } catch (IOException e) {
      throw new BackendException("Cannot open " + backend + ": " + e.getMessage(), e);
    } catch (DecodeException e) {
      throw new BackendException(
          "Cannot read the head of " + backend + ": " + e.getMessage() + BackendException.REBUILD);
    }
    if (current().height().equals(BlockHeight.GENESIS) && !head.genesis().equals(genesis.hash())) {
      // A failed start may have left it, and it holds nothing but the result of genesis().
      head = head.ofChain(genesis.hash());
    }
    requireOwn("chain", "genesis", head.genesis(), genesis.hash());
    requireOwn("node", "key", head.owner(), owner);
  }

  /** Returns how many writes have led to a stored head; the maximum if it is damaged. */
  public static long revisionOf(Bytes stored) {
    try {
      return Head.decode(stored, ref -> Objects.requireNonNull(ref.unsaved())).revision();
    } catch (DecodeException e) {
      return Long.MAX_VALUE;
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
  public Version current() {
    return head.version();
  }

  /** Retains past versions, including those that are stored. Call it before the first commit. */
  public void retain(Retention limits) {
    synchronized (pins) {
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
    synchronized (pins) {
      Head now = head;
      Pin pin =
          height
              .filter(past -> !past.equals(now.version().height()))
              .map(past -> history.at(past.value()).orElseThrow(() -> notRetained(past)))
              .map(entry -> new Pin(entry.version(), entry.firstList(), now.version()))
              .orElseGet(() -> new Pin(now.version(), now.nextStale(), now.version()));
      pins.add(pin);
      return pin;
    }
  }

  private RequestException notRetained(BlockHeight height) {
    BlockHeight oldest = history.oldest().map(History.Entry::version).orElse(current()).height();
    return new RequestException(
        RequestException.Reason.NOT_RETAINED,
        false,
        ("the state at height %s is not retained: the oldest height at this node is %s, and the"
                + " latest %s. StateBuilder.history sets how much is kept")
            .formatted(height, oldest, current().height()));
  }

  /**
   * Stores a trie that was derived from the current one by replacing these nodes, and changes other
   * records in the same write.
   */
  public void commit(DecidedBlock decided, Trie trie, List<Ref> replaced, RecordChanges others) {
    Version next = Version.after(decided.block(), trie, Optional.of(Decision.of(decided)));
    save(next, Stale.ranges(replaced), others);
    replaced.forEach(ref -> nodes.cache.remove(ref.id()));
  }

  /** Stores a trie that shares nothing with the current one. */
  public void replace(Block block, Trie trie) {
    save(Version.after(block, trie, Optional.empty()), everything(), RecordChanges.NONE);
  }

  private List<Range> everything() {
    return List.of(new Range(0, head.nextId() - 1));
  }

  private void save(Version version, List<Range> stale, RecordChanges others) {
    Map<Ref, Node> unsaved = new LinkedHashMap<>();
    collect(version.trie().root(), unsaved);
    Map<Long, Bytes> added = new LinkedHashMap<>();
    unsaved.forEach((ref, node) -> added.put(ref.id(), node.record()));
    publish(version, head.nextId() + added.size(), added, stale, others);
    unsaved.forEach(
        (ref, node) -> {
          nodes.cache.put(ref.id(), node);
          ref.onSaved();
        });
  }

  private void collect(@Nullable Ref ref, Map<Ref, Node> unsaved) {
    Node node = ref == null ? null : ref.unsaved();
    if (ref != null && node != null) {
      ref.assign(head.nextId() + unsaved.size());
      unsaved.put(ref, node);
      for (Ref child : node.children()) {
        collect(child, unsaved);
      }
    }
  }

  /** Writes a snapshot beside the current state, and switches to it once it is complete. */
  public void restore(Block at, SnapshotChunks chunks) throws IOException, DecodeException {
    Staging staging = new Staging(at.header().stateCommitment(), head.nextId());
    restoring = true;
    try {
      while (!staging.fill(chunks)) {
        Head same = head.next(current(), head.nextId(), head.firstStale(), head.nextStale());
        write(same, new ArrayList<>(), staging.take());
      }
      Version restored = Version.after(at, new Trie(nodes, staging.root()), Optional.empty());
      publish(restored, staging.nextId(), staging.take(), everything(), RecordChanges.NONE);
    } finally {
      restoring = false;
      mayHaveLeftovers = true;
    }
  }

  private void publish(
      Version version,
      long nextId,
      Map<Long, Bytes> added,
      List<Range> stale,
      RecordChanges others) {
    long released = advanceHistory(version, added, stale);
    long nextStale = head.nextStale();
    for (Bytes list : Stale.encode(stale)) {
      added.put(-nextStale++, list);
    }
    // Deleting more lists than were added works off a backlog without a long pause.
    long lists = released + 2 * (nextStale - head.nextStale()) + 2;
    long firstStale = Math.min(firstNeeded(), head.firstStale() + lists);
    List<Range> removed = Stale.read(nodes, head.firstStale(), firstStale);
    removed.addAll(others.removed());
    added.putAll(others.added());
    write(head.next(version, nextId, firstStale, nextStale), removed, added);
  }

  /** Returns how many lists the history no longer needs. One large block can release many. */
  private long advanceHistory(Version next, Map<Long, Bytes> added, List<Range> stale) {
    synchronized (pins) {
      long before = firstRetained();
      if (next.decision().isPresent()) {
        history.supersede(head, next, added, stale);
      } else {
        history.clear();
      }
      return firstRetained() - before;
    }
  }

  /** The current version counts as retained, because a reader may pin it during the write. */
  private long firstRetained() {
    return history.oldest().map(History.Entry::firstList).orElse(head.nextStale());
  }

  private long firstNeeded() {
    synchronized (pins) {
      long first = firstRetained();
      for (Pin pin : pins) {
        first = Math.min(first, pin.firstList);
      }
      return first;
    }
  }

  private void write(Head next, List<Range> removed, Map<Long, Bytes> added) {
    if (closed) {
      throw new BackendException("cannot write to " + backend + ": the node has been closed");
    }
    if (mayHaveLeftovers) {
      removed.add(new Range(head.nextId(), Long.MAX_VALUE));
    }

    Bytes encoded = next.encoded();
    Version version = next.version();
    try {
      backend.write(
          new StateBackend.Update(
              stored, encoded, version.height(), version.trie().commitment(), removed, added));
    } catch (IOException e) {
      // The node keeps running after a failed restore, so it must know what the backend holds.
      if (!restoring || !isStored(encoded, e)) {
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

  /**
   * Refuses further writes, which a callback that the node has abandoned might make. Any thread.
   */
  public void close() {
    closed = true;
  }

  @Override
  public String toString() {
    return backend.toString();
  }
}
