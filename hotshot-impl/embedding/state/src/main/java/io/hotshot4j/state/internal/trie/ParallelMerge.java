package io.hotshot4j.state.internal.trie;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.thread.Workers;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Computes the same as {@link Trie#with}, but merges and hashes subtrees on several threads. It
 * walks the top of the trie twice: to list the subtrees, and to join their results.
 *
 * @param trie its loader is used only by the calling thread, so that a slow or failing database
 *     never occupies the pool
 * @param inMemory the same trie for any thread. Its loader throws {@link NoSuchElementException}
 *     instead of reading from storage
 */
record ParallelMerge(Trie trie, Trie inMemory, Workers workers) {
  /** With fewer writes, waking other threads costs more than it saves. */
  static final int MIN_WRITES = 128;

  /** The most writes in a subtree that one thread merges. */
  private static final int MAX_PART_WRITES = 32;

  /** Returns the version after some writes. Calls {@code replaced} on the calling thread. */
  Trie with(SortedMap<Bytes, Optional<Bytes>> writes, Consumer<SubtreeRef> replaced) {
    if (workers.threads() <= 1 || writes.size() < MIN_WRITES) {
      return trie.with(writes, replaced);
    }
    var sorted = new ArrayList<>(writes.entrySet());
    List<Part> parts = new ArrayList<>();
    Trie.ChildMerge list =
        (old, known, own, unused) -> {
          parts.add(new Part(old, known, own));
          return null;
        };
    top(list).merge(trie.root(), 0, sorted, unused -> {});
    workers.runAll(parts);
    Iterator<Part> next = parts.iterator();
    Trie.ChildMerge join = (old, known, own, gone) -> next.next().finish(gone);
    return new Trie(trie.nodes(), top(join).merge(trie.root(), 0, sorted, replaced));
  }

  /** Returns a merge that leaves each subtree with few writes to {@code parts}. */
  private Trie.ChildMerge top(Trie.ChildMerge parts) {
    return (old, known, writes, replaced) ->
        writes.size() <= MAX_PART_WRITES
            ? parts.merge(old, known, writes, replaced)
            : trie.merge(old, known, writes, replaced, top(parts));
  }

  /** The merge of one subtree. */
  private final class Part implements Runnable {
    private final @Nullable SubtreeRef old;
    private final int known;
    private final List<Map.Entry<Bytes, Optional<Bytes>>> writes;
    private final List<SubtreeRef> gone = new ArrayList<>();
    private @Nullable SubtreeRef result;
    private boolean isMerged;

    Part(@Nullable SubtreeRef old, int known, List<Map.Entry<Bytes, Optional<Bytes>>> writes) {
      this.old = old;
      this.known = known;
      this.writes = writes;
    }

    @Override
    public void run() {
      try {
        result = inMemory.merge(old, known, writes, gone::add, null);
        isMerged = true;
      } catch (NoSuchElementException e) {
        // A flush has taken a node from memory since it was prefetched, so finish() merges this.
      }
    }

    @Nullable SubtreeRef finish(Consumer<SubtreeRef> replaced) {
      if (!isMerged) {
        return trie.merge(old, known, writes, replaced, null);
      }
      gone.forEach(replaced);
      return result;
    }
  }
}
