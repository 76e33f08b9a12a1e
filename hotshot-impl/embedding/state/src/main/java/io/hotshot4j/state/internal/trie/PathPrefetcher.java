package io.hotshot4j.state.internal.trie;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.thread.Workers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Prefetches the stored trie nodes on the paths to the keys that a block writes. They are loaded
 * level by level, in batches, and held until the writes are applied, however small the cache is.
 * Used by one thread.
 */
public final class PathPrefetcher {
  /**
   * The number of waiting keys at which their paths are loaded. Loading during a call's writes, and
   * not only at the end of the block, makes that time count towards the time limits for building
   * and validating the block.
   */
  private static final int KEYS_PER_ROUND = 512;

  private final Trie trie;
  private final Map<Hash, TrieNode> held = new HashMap<>();

  /** Whether cached nodes are held too, because the cache has lost one since its prefetch. */
  private boolean holdsCached;

  private List<Descent> waiting = new ArrayList<>();

  private record Descent(Bytes key, SubtreeRef next) {}

  public PathPrefetcher(Trie trie) {
    this.trie = trie;
  }

  /** Registers a key that will be written, so that the nodes on its path are loaded. */
  public void add(Bytes key) {
    descend(key, trie.root());
    if (waiting.size() >= KEYS_PER_ROUND) {
      loadWaiting();
    }
  }

  /**
   * Loads the remaining paths, and returns the trie after these writes, like {@link Trie#with}. The
   * workers help with hashing, but never read from storage, so that a slow or failing database
   * cannot occupy them.
   */
  public Trie with(
      SortedMap<Bytes, Optional<Bytes>> writes, Consumer<SubtreeRef> replaced, Workers workers) {
    loadWaiting();
    try {
      return merge(writes, replaced, workers);
    } catch (NoSuchElementException _) {
      holdsCached = true;
      writes.keySet().forEach(this::add);
      loadWaiting();
      // Only a node that has been saved and evicted since this prefetch is loaded alone.
      return new Trie(
          trie.nodes(), new Trie(this::load, trie.root()).with(writes, replaced).root());
    }
  }

  /** Merges without reading from storage, and throws if a node is not in memory. */
  private Trie merge(
      SortedMap<Bytes, Optional<Bytes>> writes, Consumer<SubtreeRef> replaced, Workers workers) {
    List<SubtreeRef> gone = new ArrayList<>();
    SubtreeRef root =
        new TrieMerge(this::requireInMemory, writes, workers).into(trie.root(), gone::add);
    gone.forEach(replaced);
    return new Trie(trie.nodes(), root);
  }

  /** Returns a node without adding to {@code held}, so several threads may call this at once. */
  private TrieNode requireInMemory(SubtreeRef ref) {
    TrieNode node = trie.nodes().inMemory(ref);
    return node != null ? node : Optional.ofNullable(held.get(ref.hash())).orElseThrow();
  }

  private TrieNode load(SubtreeRef ref) {
    TrieNode node = inMemory(ref);
    return node != null ? node : trie.nodes().load(ref);
  }

  private void descend(Bytes key, @Nullable SubtreeRef from) {
    for (SubtreeRef next = from; next != null; ) {
      TrieNode node = inMemory(next);
      if (node == null) {
        waiting.add(new Descent(key, next));
        return;
      }
      next = node.child(TrieNode.slot(key, node.depth));
    }
  }

  private @Nullable TrieNode inMemory(SubtreeRef ref) {
    TrieNode node = trie.nodes().inMemory(ref);
    if (node == null) {
      return held.get(ref.hash());
    }
    if (holdsCached && ref.unsaved() == null) {
      hold(ref, node);
    }
    return node;
  }

  private void hold(SubtreeRef ref, TrieNode node) {
    held.put(ref.hash(), node.outline());
  }

  private void loadWaiting() {
    while (!waiting.isEmpty()) {
      List<Descent> level = waiting;
      waiting = new ArrayList<>();
      trie.nodes().loadAll(level.stream().map(Descent::next).distinct().toList(), this::hold);
      level.forEach(each -> descend(each.key(), each.next()));
    }
  }
}
