package io.hotshot4j.state.internal.trie;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.thread.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Applies sorted writes to a trie. The workers use the loader too. */
final class TrieMerge {
  /** With fewer writes in a subtree, waking other threads costs more than it saves. */
  static final int MIN_PARALLEL_WRITES = 128;

  /** Deeper subtrees are merged on one thread, which needs less stack. In nibbles. */
  private static final int MAX_PARALLEL_DEPTH = 64;

  private final TrieNodeLoader nodes;
  private final Bytes[] keys;
  private final List<Optional<Bytes>> values;
  private final Workers workers;

  TrieMerge(TrieNodeLoader nodes, SortedMap<Bytes, Optional<Bytes>> writes, Workers workers) {
    this.nodes = nodes;
    this.keys = writes.keySet().toArray(Bytes[]::new);
    this.values = new ArrayList<>(writes.values());
    this.workers = workers;
  }

  /** Returns the root after the writes. Only the calling thread calls {@code replaced}. */
  @Nullable SubtreeRef into(@Nullable SubtreeRef root, Consumer<SubtreeRef> replaced) {
    return keys.length == 0 ? root : merge(root, 0, 0, keys.length, replaced);
  }

  /**
   * Applies a non-empty range of the writes, whose keys share {@code known} nibbles, to a subtree.
   */
  private @Nullable SubtreeRef merge(
      @Nullable SubtreeRef old, int known, int from, int until, Consumer<SubtreeRef> replaced) {
    TrieNode node = old == null ? null : nodes.load(old);
    Bytes first = keys[from];
    int end = 2 * first.length() + 1;
    int depth = until - from == 1 ? end : TrieNode.shared(first, keys[until - 1], known, end);
    if (node != null) {
      depth = TrieNode.shared(first, node.path, known, Math.min(depth, node.depth));
    }
    TrieNode same = node != null && node.depth == depth ? node : null;
    if (same != null) {
      replaced.accept(Objects.requireNonNull(old));
    }
    if (depth == end) {
      Optional<Bytes> value = values.get(from);
      return value.isEmpty() ? null : SubtreeRef.to(TrieNode.leaf(first, value.get()));
    }

    // The slots of a branch at this depth, which is at or above the old subtree's root.
    int slots =
        same != null ? same.slots() : node == null ? 0 : 1 << TrieNode.slot(node.path, depth);
    for (int i = from; i < until; i++) {
      slots |= 1 << TrieNode.slot(keys[i], depth);
    }
    @Nullable SubtreeRef[] children = new SubtreeRef[Integer.bitCount(slots)];
    Parts parts = isParallel(known, until - from) ? new Parts() : null;
    for (int index = 0, left = slots, next = from; left != 0; index++, left &= left - 1) {
      int slot = Integer.numberOfTrailingZeros(left);
      int start = next;
      while (next < until && TrieNode.slot(keys[next], depth) == slot) {
        next++;
      }
      if (same != null) {
        children[index] = same.child(slot);
      } else if (node != null && TrieNode.slot(node.path, depth) == slot) {
        children[index] = old;
      }
      if (next > start && parts != null) {
        parts.add(children, index, depth + 1, start, next);
      } else if (next > start) {
        children[index] = merge(children[index], depth + 1, start, next, replaced);
      }
    }
    if (parts != null) {
      parts.run(replaced);
    }
    return branch(first, depth, same, slots, children);
  }

  private boolean isParallel(int known, int writes) {
    return writes >= MIN_PARALLEL_WRITES && known < MAX_PARALLEL_DEPTH && workers.threads() > 1;
  }

  /** The children of one branch that the workers merge. */
  private final class Parts {
    private final List<Runnable> tasks = new ArrayList<>();
    private final List<List<SubtreeRef>> replacedByTask = new ArrayList<>();

    void add(@Nullable SubtreeRef[] children, int index, int known, int from, int until) {
      List<SubtreeRef> gone = new ArrayList<>();
      replacedByTask.add(gone);
      tasks.add(() -> children[index] = merge(children[index], known, from, until, gone::add));
    }

    void run(Consumer<SubtreeRef> replaced) {
      workers.runAll(tasks);
      replacedByTask.forEach(gone -> gone.forEach(replaced));
    }
  }

  /**
   * Returns the subtree with these children, of which some may have been deleted. A single child
   * needs no branch above it.
   *
   * @param same the branch that it replaces, if there is one
   */
  private static @Nullable SubtreeRef branch(
      Bytes key, int depth, @Nullable TrieNode same, int slots, @Nullable SubtreeRef[] children) {
    int filled = 0;
    for (int index = 0, left = slots; left != 0; index++, left &= left - 1) {
      filled |= children[index] == null ? 0 : Integer.lowestOneBit(left);
    }
    SubtreeRef[] present = new SubtreeRef[Integer.bitCount(filled)];
    int count = 0;
    for (SubtreeRef child : children) {
      if (child != null) {
        present[count++] = child;
      }
    }
    if (count < 2) {
      return count == 0 ? null : present[0];
    }
    return SubtreeRef.to(
        same != null
            ? same.withChildren(filled, present)
            : TrieNode.branch(key, depth, filled, present));
  }
}
