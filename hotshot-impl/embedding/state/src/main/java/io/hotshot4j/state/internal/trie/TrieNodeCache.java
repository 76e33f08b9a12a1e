package io.hotshot4j.state.internal.trie;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Keeps stored nodes in memory, up to a total weight. A node is kept in the reference through which
 * it was loaded, so a look-up follows pointers, and takes no lock. Nodes leave in the order of
 * their arrival, but one that has been used since its last turn gets another. Thread-safe.
 */
public final class TrieNodeCache {
  /** The references with a node, and some whose node has been removed. */
  private final ArrayDeque<SubtreeRef> queue = new ArrayDeque<>();

  private long free;
  private int count;

  public TrieNodeCache(long capacity) {
    this.free = capacity;
  }

  /** Returns the node of a reference, if it is cached. */
  public @Nullable TrieNode get(SubtreeRef ref) {
    TrieNode node = ref.cached;
    if (node != null && !ref.isUsed) {
      ref.isUsed = true; // Without the lock: a lost update only changes what is evicted.
    }
    return node;
  }

  /**
   * Adds a node, and returns it or the equal one that another thread has added. Using that one
   * keeps the nodes that are cached below it reachable.
   */
  public synchronized TrieNode add(SubtreeRef ref, TrieNode node) {
    TrieNode known = ref.cached;
    if (known != null) {
      return known;
    }
    ref.cached = node;
    ref.isUsed = false;
    free -= node.weight();
    count++;
    if (!ref.isQueued) {
      ref.isQueued = true;
      queue.add(ref);
    }
    // Limit the second turns, because readers keep marking nodes meanwhile.
    for (int turns = queue.size(); free < 0; turns--) {
      SubtreeRef oldest = queue.remove();
      if (oldest.isUsed && oldest.cached != null && turns > 0) {
        oldest.isUsed = false;
        queue.add(oldest);
      } else {
        oldest.isQueued = false;
        release(oldest);
      }
    }
    return node;
  }

  /** Removes the node of a reference that the latest state no longer has. */
  public void remove(SubtreeRef ref) {
    if (ref.cached != null) {
      synchronized (this) {
        release(ref);
        if (queue.size() > 2L * count) {
          queue.removeIf(TrieNodeCache::leavesQueue);
        }
      }
    }
  }

  private static boolean leavesQueue(SubtreeRef ref) {
    ref.isQueued = ref.cached != null;
    return !ref.isQueued;
  }

  private void release(SubtreeRef ref) {
    TrieNode node = ref.cached;
    if (node != null) {
      ref.cached = null;
      free += node.weight();
      count--;
    }
  }

  /** Returns the number of references that it holds, which is at most twice its peak of nodes. */
  synchronized int references() {
    return queue.size();
  }
}
