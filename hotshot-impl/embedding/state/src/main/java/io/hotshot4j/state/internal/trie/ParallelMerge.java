package io.hotshot4j.state.internal.trie;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.trie.Trie.Change;
import io.hotshot4j.support.internal.thread.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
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
    var all = new Change(trie.root(), 0, new ArrayList<>(writes.entrySet()));
    List<Change> parts = new ArrayList<>();
    mergeTop(
        all,
        unused -> {},
        part -> {
          parts.add(part);
          return null;
        });
    var results = workers.map(parts, part -> mergePart(part, replaced)).iterator();
    return new Trie(trie.nodes(), mergeTop(all, replaced, part -> results.next().get()));
  }

  /** Merges a change, but leaves each subtree with few writes to {@code parts}. */
  private @Nullable SubtreeRef mergeTop(
      Change change, Consumer<SubtreeRef> replaced, Function<Change, @Nullable SubtreeRef> parts) {
    return change.writes().size() <= MAX_PART_WRITES
        ? parts.apply(change)
        : trie.merge(change, replaced, child -> mergeTop(child, replaced, parts));
  }

  /** Merges a subtree on any thread, and returns the rest of the work for the calling thread. */
  private Supplier<@Nullable SubtreeRef> mergePart(Change part, Consumer<SubtreeRef> replaced) {
    try {
      List<SubtreeRef> gone = new ArrayList<>();
      SubtreeRef result = inMemory.merge(part, gone::add, null);
      return () -> {
        gone.forEach(replaced);
        return result;
      };
    } catch (NoSuchElementException e) {
      // A flush has taken a node from memory since it was prefetched.
      return () -> trie.merge(part, replaced, null);
    }
  }
}
