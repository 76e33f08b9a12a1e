package io.hotshot4j.state.internal.store;

import io.hotshot4j.state.internal.trie.Node;
import io.hotshot4j.state.internal.trie.Ref;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One write to the backend: its head, its new nodes, its other changes and its step of the sweep.
 */
record Flush(Head head, List<Ref> nodes, Unwritten changes, Sweep before, Sweep after) {
  /**
   * Collects the unsaved nodes of a trie, and gives them consecutive ids in the order of their
   * keys.
   */
  static void number(@Nullable Ref ref, long firstId, List<Ref> created) {
    Node node = ref == null ? null : ref.unsaved();
    if (ref != null && node != null) {
      ref.assign(firstId + created.size());
      created.add(ref);
      for (Ref child : node.children()) {
        number(child, firstId, created);
      }
    }
  }
}
