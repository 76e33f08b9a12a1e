package io.hotshot4j.state.internal.trie;

import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Loads the nodes of a trie. Failures are unchecked exceptions. */
public interface Nodes {
  /** Returns a node that is likely to be needed again. */
  Node load(Ref ref);

  /** Returns a node if it is available without reading from storage, or else null. */
  default @Nullable Node inMemory(Ref ref) {
    return load(ref);
  }

  /** Passes on nodes that are needed only once, in any order, with as few reads as possible. */
  default void loadAll(List<Ref> refs, BiConsumer<Ref, Node> loaded) {
    refs.forEach(ref -> loaded.accept(ref, load(ref)));
  }
}
