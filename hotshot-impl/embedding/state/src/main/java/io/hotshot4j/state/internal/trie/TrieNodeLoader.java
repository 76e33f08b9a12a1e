package io.hotshot4j.state.internal.trie;

import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Loads the nodes of a trie. Failures are unchecked exceptions. */
public interface TrieNodeLoader {
  /** Returns a node that is likely to be needed again. */
  TrieNode load(SubtreeRef ref);

  /** Returns a node if it is available without reading from storage, or else null. */
  default @Nullable TrieNode inMemory(SubtreeRef ref) {
    return load(ref);
  }

  /** Passes on nodes that are needed only once, in any order, with as few reads as possible. */
  default void loadAll(List<SubtreeRef> refs, BiConsumer<SubtreeRef, TrieNode> loaded) {
    refs.forEach(ref -> loaded.accept(ref, load(ref)));
  }
}
