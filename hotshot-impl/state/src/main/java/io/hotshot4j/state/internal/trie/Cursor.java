package io.hotshot4j.state.internal.trie;

import io.hotshot4j.api.types.Bytes;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Walks a trie in pre-order, which is the order of the keys. Used by one thread at a time. */
public final class Cursor {
  /** Siblings are loaded together if they hold at most this many bytes. */
  private static final long READ_AHEAD_BYTES = 256 << 10;

  private final Nodes nodes;
  private final ArrayDeque<Ref> ahead = new ArrayDeque<>();
  private final Map<Ref, Node> loaded = new HashMap<>();

  Cursor(Trie trie, Bytes from) {
    nodes = trie.nodes();
    int known = 0;
    for (Ref next = trie.root(); next != null; ) {
      Node node = nodes.load(next);
      known = Node.shared(from, node.path, known, node.depth);
      if (known < node.depth || node.isLeaf() || Node.slot(from, known) == 0) {
        if (Node.slot(from, known) <= Node.slot(node.path, known)) {
          ahead.push(next);
        }
        return;
      }
      int slot = Node.slot(from, node.depth);
      push(node.children(), node.childrenBefore(slot + 1));
      next = node.child(slot);
    }
  }

  /** Returns the next entry, or null at the end. */
  public Map.@Nullable Entry<Bytes, Bytes> next() {
    while (hasNode()) {
      Node node = nextNode();
      if (node.isLeaf()) {
        return Map.entry(node.path, node.value);
      }
    }
    return null;
  }

  boolean hasNode() {
    return !ahead.isEmpty();
  }

  Node nextNode() {
    Ref ref = ahead.pop();
    Node node = loaded.remove(ref);
    if (node == null) {
      node = nodes.loadAll(List.of(ref)).get(0);
    }
    List<Ref> children = node.children();
    push(children, 0);
    if (!node.isLeaf() && ref.size() <= READ_AHEAD_BYTES) {
      Iterator<Node> all = nodes.loadAll(children).iterator();
      children.forEach(child -> loaded.put(child, all.next()));
    }
    return node;
  }

  private void push(List<Ref> children, int from) {
    for (int i = children.size() - 1; i >= from; i--) {
      ahead.push(children.get(i));
    }
  }
}
