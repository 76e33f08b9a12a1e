package io.hotshot4j.state.internal.trie;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.thread.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterProperty;
import org.jspecify.annotations.Nullable;

/** Compares the merge on a pool of real threads with the merge on one thread. */
class ParallelMergeProperties {
  private final ExecutorService pool = Executors.newFixedThreadPool(16);

  /** Each task has ended on another thread before the caller can take part. */
  private final Workers eager =
      new Workers(2, task -> CompletableFuture.runAsync(task, pool).join());

  /** Stored nodes, which only the thread that has created this may read. */
  private static final class Storage implements TrieNodeLoader {
    final Map<Hash, TrieNode> records = new ConcurrentHashMap<>();
    final Thread owner = Thread.currentThread();
    @Nullable RuntimeException failure;
    boolean isCached;

    @Override
    public @Nullable TrieNode inMemory(SubtreeRef ref) {
      TrieNode node = ref.unsaved();
      return node == null && isCached ? records.get(ref.hash()) : node;
    }

    @Override
    public TrieNode load(SubtreeRef ref) {
      assertSame(owner, Thread.currentThread());
      TrieNode node = ref.unsaved();
      if (node == null && failure != null) {
        throw failure;
      }
      return node != null ? node : Objects.requireNonNull(records.get(ref.hash()));
    }

    void flush(@Nullable SubtreeRef ref) {
      TrieNode node = ref == null ? null : ref.unsaved();
      if (ref != null && node != null) {
        node.children().forEach(this::flush);
        records.put(ref.hash(), node);
        ref.onSaved();
      }
    }
  }

  @AfterProperty
  void stop() {
    pool.shutdownNow();
  }

  /** Returns writes in two key spaces. Keys often repeat, and are often prefixes of each other. */
  private static SortedMap<Bytes, Optional<Bytes>> writes(
      Random random, int count, double deletions) {
    SortedMap<Bytes, Optional<Bytes>> writes = new TreeMap<>();
    while (writes.size() < count) {
      byte[] key = new byte[1 + random.nextInt(4)];
      for (int i = 0; i < key.length; i++) {
        key[i] = (byte) (random.nextInt(i == 0 ? 2 : 12) * 7);
      }
      byte[] value = new byte[random.nextInt(300)];
      random.nextBytes(value);
      writes.put(
          Bytes.wrap(key),
          Optional.of(Bytes.wrap(value)).filter(_ -> random.nextDouble() >= deletions));
    }
    return writes;
  }

  private static PathPrefetcher prefetch(Trie trie, SortedMap<Bytes, Optional<Bytes>> writes) {
    PathPrefetcher prefetcher = new PathPrefetcher(trie);
    writes.keySet().forEach(prefetcher::add);
    return prefetcher;
  }

  /** Applies random blocks, with flushes before and after the prefetch, or during the merge. */
  private void compareChains(long seed, int blocks, Workers workers) {
    Random random = new Random(seed);
    Storage storage = new Storage();
    Trie trie = new Trie(storage, null);
    for (int block = 0; block < blocks; block++) {
      var writes = writes(random, 1 + random.nextInt(800), random.nextDouble());
      if (random.nextInt(8) == 0) {
        TrieCursor all = trie.from(Bytes.EMPTY);
        writes.replaceAll((_, _) -> Optional.empty());
        for (var entry = all.next(); entry != null; entry = all.next()) {
          writes.put(entry.getKey(), Optional.empty());
        }
      }
      List<SubtreeRef> expectedGone = new ArrayList<>();
      Trie expected = trie.with(writes, expectedGone::add);
      SubtreeRef root = trie.root();
      int flush = random.nextInt(4);
      storage.isCached = random.nextBoolean();
      storage.flush(flush == 0 ? root : null);
      PathPrefetcher prefetcher = prefetch(trie, writes);
      storage.flush(flush == 1 ? root : null);
      var flushing =
          CompletableFuture.runAsync(() -> storage.flush(flush == 2 ? root : null), pool);
      List<SubtreeRef> gone = new ArrayList<>();
      trie = prefetcher.with(writes, gone::add, workers);
      flushing.join();
      assertEquals(expected.commitment(), trie.commitment(), "seed " + seed);
      assertEquals(expectedGone, gone, "seed " + seed);
      for (var write : writes.entrySet()) {
        assertEquals(write.getValue(), trie.get(write.getKey()), "seed " + seed);
      }
    }
  }

  @Property(tries = 20)
  @Tag("slow")
  void rootsAndReplacedNodesAreEqualForAnyNumberOfThreads(@ForAll long seed) {
    for (int threads : List.of(1, 2, 16)) {
      compareChains(seed, 6, new Workers(threads, pool));
    }
  }

  @Example
  void otherThreadsNeverReadFromStorage() {
    compareChains(1, 12, eager);
  }

  @Property(tries = 2)
  @Tag("slow")
  void severalChainsShareOnePool(@ForAll long seed) {
    Workers workers = new Workers(16, pool);
    IntStream.range(0, 6)
        .mapToObj(i -> CompletableFuture.runAsync(() -> compareChains(seed + i, 25, workers), pool))
        .toList()
        .forEach(CompletableFuture::join);
  }

  @Example
  void onlyALargeBlockUsesThePoolAndItNeedNotRun() {
    for (int count : List.of(TrieMerge.MIN_PARALLEL_WRITES - 1, TrieMerge.MIN_PARALLEL_WRITES)) {
      List<Runnable> queued = new ArrayList<>();
      Trie empty = new Trie(new Storage(), null);
      var writes = writes(new Random(1), count, 0);
      Trie next = prefetch(empty, writes).with(writes, _ -> {}, new Workers(16, queued::add));
      assertEquals(empty.with(writes, _ -> {}).commitment(), next.commitment());
      assertEquals(count < TrieMerge.MIN_PARALLEL_WRITES, queued.isEmpty());
    }
  }

  @Example
  void nodesThatAFlushHasMovedToTheCacheAreMergedInParallel() {
    Storage storage = new Storage();
    var writes = writes(new Random(1), 500, 0);
    Trie trie = new Trie(storage, null).with(writes, _ -> {});
    PathPrefetcher prefetcher = prefetch(trie, writes);
    storage.flush(trie.root());
    storage.isCached = true;
    List<Runnable> queued = new ArrayList<>();
    Trie next = prefetcher.with(writes, _ -> {}, new Workers(2, queued::add));
    assertEquals(trie.commitment(), next.commitment());
    assertFalse(queued.isEmpty());
  }

  @Example
  void theDeepestTrieNeedsOnlyASmallStack() {
    SortedMap<Bytes, Optional<Bytes>> writes = new TreeMap<>();
    for (int length = 1; length <= TrieNode.MAX_KEY_BYTES; length++) {
      int count = length == TrieNode.MAX_KEY_BYTES ? 256 : 17;
      for (int last = 0; last < count; last++) {
        byte[] key = new byte[length];
        key[length - 1] = (byte) last;
        writes.put(Bytes.wrap(key), Optional.of(Bytes.EMPTY));
      }
    }
    Executor smallStack = task -> new Thread(null, task, "merge", 512 << 10).start();
    Trie empty = new Trie(new Storage(), null);
    Hash expected = empty.with(writes, _ -> {}).commitment();
    for (Workers workers : List.of(new Workers(2, _ -> {}), new Workers(16, pool))) {
      PathPrefetcher prefetcher = prefetch(empty, writes);
      Supplier<Trie> merge = () -> prefetcher.with(writes, _ -> {}, workers);
      assertEquals(expected, CompletableFuture.supplyAsync(merge, smallStack).join().commitment());
    }
  }

  @Example
  void aFailedReadReachesTheCallerUnchanged() {
    Storage storage = new Storage();
    var writes = writes(new Random(1), 500, 0);
    Trie trie = new Trie(storage, null).with(writes, _ -> {});
    PathPrefetcher prefetcher = prefetch(trie, writes);
    SubtreeRef lowest = Objects.requireNonNull(trie.root());
    while (!storage.load(lowest).isLeaf()) {
      lowest = storage.load(lowest).children().getFirst();
    }
    storage.flush(lowest);
    storage.failure = new IllegalStateException("the database is down");
    assertSame(
        storage.failure,
        assertThrows(RuntimeException.class, () -> prefetcher.with(writes, _ -> {}, eager)));
  }

  @Example
  void anInterruptIsKeptAndChangesNoRoot() {
    assertFalse(Thread.interrupted());
    Thread.currentThread().interrupt();
    try {
      compareChains(1, 4, new Workers(16, pool));
    } finally {
      assertTrue(Thread.interrupted());
    }
  }
}
