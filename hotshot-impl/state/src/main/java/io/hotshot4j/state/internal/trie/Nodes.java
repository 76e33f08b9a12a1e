package io.hotshot4j.state.internal.trie;

import java.util.List;

/** Where a trie gets its nodes. Failures are unchecked exceptions. */
public interface Nodes {
  /** Returns a node that is likely to be needed again. */
  Node load(Ref ref);

  /** Returns the children of one branch for a scan, in the same order. */
  default List<Node> loadAll(List<Ref> refs) {
    return refs.stream().map(this::load).toList();
  }
}
