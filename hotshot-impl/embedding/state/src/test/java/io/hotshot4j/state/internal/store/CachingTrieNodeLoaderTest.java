package io.hotshot4j.state.internal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.trie.PathPrefetcher;
import io.hotshot4j.state.internal.trie.SubtreeRef;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.support.internal.thread.Workers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Counts the reads of a stored trie with 1,000 entries. */
class CachingTrieNodeLoaderTest {
  private static final int KEYS = 1_000;
  private static final Bytes VALUE = Bytes.wrap(new byte[50]);

  private final Trie stored =
      new Trie(ref -> Objects.requireNonNull(ref.unsaved()), null).with(all(VALUE), _ -> {});
  private final Map<Long, Bytes> records = new HashMap<>();
  private int queries;
  private int rows;

  CachingTrieNodeLoaderTest() {
    List<SubtreeRef> created = new ArrayList<>();
    FlushBatch.number(stored.root(), 1, created);
    created.forEach(ref -> records.put(ref.id(), stored.nodes().load(ref).record()));
  }

  private static Bytes key(int number) {
    return Bytes.ofUtf8("%03d".formatted(number));
  }

  private static SortedMap<Bytes, Optional<Bytes>> all(Bytes value) {
    SortedMap<Bytes, Optional<Bytes>> writes = new TreeMap<>();
    for (int i = 0; i < KEYS; i++) {
      writes.put(key(i), Optional.of(value));
    }
    return writes;
  }

  private Map<Long, Bytes> read(List<Long> ids) {
    queries++;
    rows += ids.size();
    Map<Long, Bytes> found = new HashMap<>();
    ids.forEach(id -> found.computeIfAbsent(id, records::get));
    return found;
  }

  /**
   * Returns a loader that has had enough misses to warm its cache, and has read no more than those.
   */
  private CachingTrieNodeLoader loader(long cacheBytes) {
    var loader =
        new CachingTrieNodeLoader(this::read, cacheBytes, () -> CachingTrieNodeLoader.BATCH);
    while (queries < CachingTrieNodeLoader.MISSES_BEFORE_WARMING) {
      open(loader).get(key(0));
    }
    assertEquals(queries, rows);
    queries = 0;
    rows = 0;
    return loader;
  }

  private Trie open(CachingTrieNodeLoader loader) {
    SubtreeRef root = Objects.requireNonNull(stored.root());
    return new Trie(loader, new SubtreeRef(root.hash(), root.size(), root.id()));
  }

  private static void readAll(Trie trie) {
    for (int i = 0; i < KEYS; i++) {
      assertEquals(Optional.of(VALUE), trie.get(key(i)));
    }
  }

  @Test
  void aColdCacheIsFilledInBatchesAndEachRecordIsReadOnce() {
    Trie trie = open(loader(1 << 20));

    readAll(trie);
    readAll(trie);

    assertEquals(records.size(), rows);
    assertTrue(queries < rows / 5, queries + " queries");
  }

  @Test
  void onlyHalfTheCacheIsLoadedBeforeItIsNeeded() {
    Trie trie = open(loader(20_000));

    readAll(trie);

    assertTrue(rows - queries < 50, rows + " rows in " + queries + " queries");
  }

  @Test
  void aDamagedRecordFailsOnlyTheLookUpThatNeedsIt() {
    records.remove((long) records.size());
    Trie trie = open(loader(1 << 20));

    assertEquals(Optional.of(VALUE), trie.get(key(KEYS - 2)));
    assertThrows(BackendException.class, () -> trie.get(key(KEYS - 1)));
  }

  @Test
  void pathsThatTheCacheLosesAfterTheirPrefetchAreLoadedInBatches() {
    CachingTrieNodeLoader loader = loader(1 << 20);
    Trie trie = open(loader);
    readAll(trie);
    PathPrefetcher prefetcher = new PathPrefetcher(trie);
    var writes = all(Bytes.EMPTY);
    writes.keySet().forEach(prefetcher::add);
    loader.evict(Objects.requireNonNull(trie.root()));
    queries = 0;

    Trie after = prefetcher.with(writes, _ -> {}, Workers.NONE);

    assertEquals(stored.with(writes, _ -> {}).commitment(), after.commitment());
    assertTrue(queries < 50, queries + " queries");
  }
}
