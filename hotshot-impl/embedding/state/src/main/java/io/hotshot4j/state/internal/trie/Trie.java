package io.hotshot4j.state.internal.trie;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.support.internal.thread.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One immutable version of a sorted map. Its shape depends only on its content. */
public record Trie(TrieNodeLoader nodes, @Nullable SubtreeRef root) {
  /** With fewer writes in a subtree, waking other threads costs more than it saves. */
  static final int MIN_PARALLEL_WRITES = 128;

  /** Deeper subtrees are merged on one thread, which needs less stack. In nibbles. */
  private static final int MAX_PARALLEL_DEPTH = 64;

  /** Returns the commitment to the content and its total size. */
  public Hash commitment() {
    return Sha256.hash(header(root));
  }

  /**
   * Returns the trie's header, which encodes the root's hash and size. The commitment is the hash
   * of the header, and a snapshot starts with it.
   */
  static Bytes header(@Nullable SubtreeRef root) {
    SubtreeRef top = root == null ? new SubtreeRef(Hash.ZERO, 0, 0) : root;
    return top.write(CanonicalWriter.tagged("hotshot4j/state", 40)).toBytes();
  }

  /** Returns the total length of all keys and values. */
  public long size() {
    return root == null ? 0 : root.size();
  }

  /** Returns the value of a key. */
  public Optional<Bytes> get(Bytes key) {
    return lookUp(key, visited -> {});
  }

  /** Returns the canonical forms of the nodes that {@link #get} visits, which prove its result. */
  public List<Bytes> path(Bytes key) {
    List<Bytes> path = new ArrayList<>();
    lookUp(key, node -> path.add(node.write(new CanonicalWriter(node.length())).toBytes()));
    return path;
  }

  private Optional<Bytes> lookUp(Bytes key, Consumer<TrieNode> visited) {
    for (SubtreeRef next = root; next != null; ) {
      TrieNode node = nodes.load(next);
      visited.accept(node);
      if (node.isLeaf()) {
        return node.path.equals(key) ? Optional.of(node.value) : Optional.empty();
      }
      next = node.child(TrieNode.slot(key, node.depth));
    }
    return Optional.empty();
  }

  /** Returns a cursor before the first key that is not less than this one. */
  public TrieCursor from(Bytes key) {
    return new TrieCursor(this, key);
  }

  /**
   * Returns the version after some writes, of which an empty one is a deletion.
   *
   * @param replaced receives the nodes of this version that are not in the new one
   */
  public Trie with(SortedMap<Bytes, Optional<Bytes>> writes, Consumer<SubtreeRef> replaced) {
    return new Trie(
        nodes, merge(root, 0, new ArrayList<>(writes.entrySet()), replaced, Workers.NONE));
  }

  /**
   * Applies sorted writes to a subtree. All their keys share {@code known} nibbles. The workers use
   * the loader too, but only the calling thread calls {@code replaced}.
   */
  @Nullable SubtreeRef merge(
      @Nullable SubtreeRef old,
      int known,
      List<Map.Entry<Bytes, Optional<Bytes>>> writes,
      Consumer<SubtreeRef> replaced,
      Workers workers) {
    if (writes.isEmpty()) {
      return old;
    }
    TrieNode node = old == null ? null : nodes.load(old);
    Bytes first = writes.get(0).getKey();
    int end = 2 * first.length() + 1;
    int depth = TrieNode.shared(first, writes.get(writes.size() - 1).getKey(), known, end);
    if (node != null) {
      depth = TrieNode.shared(first, node.path, known, Math.min(depth, node.depth));
      if (old != null && depth == node.depth) {
        replaced.accept(old);
      }
    }
    if (depth == end) {
      return writes
          .get(0)
          .getValue()
          .map(value -> SubtreeRef.to(TrieNode.leaf(first, value)))
          .orElse(null);
    }
    @Nullable SubtreeRef[] bySlot = new SubtreeRef[TrieNode.SLOTS];
    List<Runnable> tasks = new ArrayList<>();
    List<List<SubtreeRef>> replacedByTask = new ArrayList<>();
    for (int slot = 0, from = 0; slot < TrieNode.SLOTS; slot++) {
      int until = from;
      while (until < writes.size() && TrieNode.slot(writes.get(until).getKey(), depth) == slot) {
        until++;
      }
      bySlot[slot] = part(old, node, depth, slot);
      if (until > from) {
        int at = slot;
        int below = depth + 1;
        var own = writes.subList(from, until);
        if (workers.threads() > 1
            && writes.size() >= MIN_PARALLEL_WRITES
            && known < MAX_PARALLEL_DEPTH) {
          List<SubtreeRef> gone = new ArrayList<>();
          replacedByTask.add(gone);
          tasks.add(() -> bySlot[at] = merge(bySlot[at], below, own, gone::add, workers));
        } else {
          bySlot[at] = merge(bySlot[at], below, own, replaced, workers);
        }
      }
      from = until;
    }
    if (!tasks.isEmpty()) {
      workers.runAll(tasks);
      replacedByTask.forEach(gone -> gone.forEach(replaced));
    }
    return branch(first, depth, bySlot);
  }

  /** Returns the subtree with these children. A single child needs no branch above it. */
  private static @Nullable SubtreeRef branch(Bytes path, int depth, @Nullable SubtreeRef[] bySlot) {
    int slots = 0;
    List<SubtreeRef> children = new ArrayList<>();
    for (int slot = 0; slot < bySlot.length; slot++) {
      if (bySlot[slot] != null) {
        slots |= 1 << slot;
        children.add(bySlot[slot]);
      }
    }
    if (children.size() < 2) {
      return children.isEmpty() ? null : children.get(0);
    }
    return SubtreeRef.to(TrieNode.branch(path, depth, slots, children));
  }

  /**
   * Returns the part of subtree {@code ref}, whose root is {@code node}, that belongs under child
   * {@code slot} of a branch at nibble {@code depth}, or null. That branch is at or above the
   * subtree's root.
   */
  private static @Nullable SubtreeRef part(
      @Nullable SubtreeRef ref, @Nullable TrieNode node, int depth, int slot) {
    if (node == null) {
      return null;
    }
    if (node.depth == depth) {
      return node.child(slot);
    }
    return TrieNode.slot(node.path, depth) == slot ? ref : null;
  }
}
