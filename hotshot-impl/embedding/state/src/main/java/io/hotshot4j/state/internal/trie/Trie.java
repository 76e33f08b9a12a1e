package io.hotshot4j.state.internal.trie;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.support.internal.thread.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One immutable version of a sorted map. Its shape depends only on its content. */
public record Trie(TrieNodeLoader nodes, @Nullable SubtreeRef root) {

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
    return lookUp(key, null);
  }

  /** Returns the canonical forms of the nodes that {@link #get} visits, which prove its result. */
  public List<Bytes> path(Bytes key) {
    List<Bytes> path = new ArrayList<>();
    lookUp(key, node -> path.add(node.write(new CanonicalWriter(node.length())).toBytes()));
    return path;
  }

  private Optional<Bytes> lookUp(Bytes key, @Nullable Consumer<TrieNode> visited) {
    for (SubtreeRef next = root; next != null; ) {
      TrieNode node = nodes.load(next);
      if (visited != null) {
        visited.accept(node);
      }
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
    return new Trie(nodes, new TrieMerge(nodes, writes, Workers.NONE).into(root, replaced));
  }
}
