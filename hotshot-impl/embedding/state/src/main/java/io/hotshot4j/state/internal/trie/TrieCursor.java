package io.hotshot4j.state.internal.trie;

import io.hotshot4j.api.types.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Walks a trie in pre-order, which is the order of the keys, or backward. Used by one thread at a
 * time.
 */
public final class TrieCursor {
  /** Siblings are loaded together if they hold at most this many bytes. */
  private static final long READ_AHEAD_BYTES = 256 << 10;

  /** A whole subtree of up to this size is loaded level by level. */
  private static final long SUBTREE_BYTES = 32 << 10;

  /**
   * The subtree size that may be read ahead for each node visited so far, so that a short scan
   * reads less ahead.
   */
  private static final long SUBTREE_BYTES_PER_NODE = 256;

  /**
   * The number of nodes at the start of a scan that are loaded through the cache, because most
   * scans want only an entry or two.
   */
  private static final int CACHED_NODES = 8;

  private final TrieNodeLoader nodes;
  private final boolean isBackward;
  private final ArrayDeque<SubtreeRef> ahead = new ArrayDeque<>();
  private final Map<SubtreeRef, TrieNode> loaded = new HashMap<>();

  private long visited;

  TrieCursor(Trie trie, Bytes from) {
    this(trie, from, false);
  }

  /** Returns a cursor over the keys that are less than this one, in descending order. */
  public static TrieCursor before(Trie trie, Bytes key) {
    return new TrieCursor(trie, key, true);
  }

  private TrieCursor(Trie trie, Bytes from, boolean isBackward) {
    this.nodes = trie.nodes();
    this.isBackward = isBackward;
    int known = 0;
    for (SubtreeRef next = trie.root(); next != null; ) {
      TrieNode node = nodes.load(next);
      known = TrieNode.shared(from, node.path, known, node.depth);
      if (known < node.depth || node.isLeaf() || TrieNode.slot(from, known) == 0) {
        boolean isBelow = TrieNode.slot(node.path, known) < TrieNode.slot(from, known);
        if (isBelow == isBackward) {
          ahead.push(next);
        }
        return;
      }
      int slot = TrieNode.slot(from, node.depth);
      List<SubtreeRef> children = node.children();
      push(
          isBackward
              ? children.subList(0, node.childrenBefore(slot))
              : children.subList(node.childrenBefore(slot + 1), children.size()));
      next = node.child(slot);
    }
  }

  /** Returns the next entry, or null at the end. */
  public Map.@Nullable Entry<Bytes, Bytes> next() {
    while (hasNode()) {
      TrieNode node = nextNode();
      if (node.isLeaf()) {
        return Map.entry(node.path, node.value);
      }
    }
    return null;
  }

  boolean hasNode() {
    return !ahead.isEmpty();
  }

  TrieNode nextNode() {
    SubtreeRef ref = ahead.pop();
    boolean isEarly = visited++ < CACHED_NODES;
    if (!isEarly && !loaded.containsKey(ref)) {
      nodes.loadAll(List.of(ref), loaded::put);
    }
    TrieNode node = isEarly ? nodes.load(ref) : Objects.requireNonNull(loaded.remove(ref));
    List<SubtreeRef> children = node.children();
    push(children);
    if (!isEarly
        && !node.isLeaf()
        && ref.size() <= READ_AHEAD_BYTES
        && !loaded.containsKey(children.getFirst())) {
      readAhead(children, ref.size() <= Math.min(SUBTREE_BYTES, SUBTREE_BYTES_PER_NODE * visited));
    }
    return node;
  }

  private void readAhead(List<SubtreeRef> children, boolean withDescendants) {
    for (List<SubtreeRef> level = children; !level.isEmpty(); ) {
      List<SubtreeRef> below = new ArrayList<>();
      nodes.loadAll(
          level,
          (ref, node) -> {
            loaded.put(ref, node);
            below.addAll(node.children());
          });
      level = withDescendants ? below : List.of();
    }
  }

  private void push(List<SubtreeRef> children) {
    for (int i = 0; i < children.size(); i++) {
      ahead.push(children.get(isBackward ? i : children.size() - 1 - i));
    }
  }
}
