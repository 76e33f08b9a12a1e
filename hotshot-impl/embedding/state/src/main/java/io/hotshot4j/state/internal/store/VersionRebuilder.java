package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.state.internal.trie.PathPrefetcher;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.support.internal.thread.Workers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Rebuilds a past version of the state by applying each later block's {@link BlockWritesRecord} to
 * the last trie that was stored before it. Thread-safe.
 */
final class VersionRebuilder {
  private static final int CACHE_BYTES = 16 << 20;

  /** The estimated heap size of the new trie nodes for each written key. */
  private static final int BYTES_PER_KEY = 1024;

  private final CachingTrieNodeLoader records;

  /**
   * The recently rebuilt tries, by height. Readers tend to ask for one height many times, or for
   * consecutive heights.
   */
  private final LruCache<Long, Rebuilt> cache =
      new LruCache<>(CACHE_BYTES, it -> (int) Math.min(CACHE_BYTES, it.bytes()));

  private record Rebuilt(long height, Trie trie, long bytes) {}

  VersionRebuilder(CachingTrieNodeLoader records) {
    this.records = records;
  }

  /** Returns the trie of a pinned version. */
  Trie trieOf(VersionHistory.Entry entry) {
    long height = entry.version().height().value();
    Rebuilt from = nearest(entry);
    if (from.height() == height) {
      return from.trie();
    }
    SortedMap<Bytes, Optional<Bytes>> writes = new TreeMap<>();
    long bytes = from.bytes() + read(from.height() + 1, height, writes);
    PathPrefetcher prefetcher = new PathPrefetcher(from.trie());
    writes.keySet().forEach(prefetcher::add);
    Trie trie = prefetcher.with(writes, _ -> {}, Workers.NONE);
    if (!trie.commitment().equals(entry.commitment())) {
      throw records.damaged("its history gives another state at height " + height);
    }
    cache.put(height, new Rebuilt(height, trie, bytes + BYTES_PER_KEY * (writes.size() + 1L)));
    return trie;
  }

  private Rebuilt nearest(VersionHistory.Entry entry) {
    for (long height = entry.version().height().value(); height > entry.flush(); height--) {
      Rebuilt known = cache.get(height);
      if (known != null) {
        return known;
      }
    }
    return new Rebuilt(entry.flush(), entry.version().trie(), 0);
  }

  /** Collects the writes of some blocks, and returns the length of their records. */
  private long read(long first, long last, Map<Bytes, Optional<Bytes>> writes) {
    long bytes = 0;
    for (long from = first; from <= last; from += CachingTrieNodeLoader.BATCH) {
      List<Long> ids =
          LongStream.rangeClosed(from, last)
              .limit(CachingTrieNodeLoader.BATCH)
              .mapToObj(VersionHistory::writesId)
              .toList();
      Map<Long, Bytes> found = records.read(ids);
      for (long id : ids) {
        Bytes record = found.getOrDefault(id, Bytes.EMPTY);
        bytes += record.length();
        try {
          BlockWritesRecord.decode(record, writes);
        } catch (DecodeException e) {
          throw records.damaged("record " + id + ": " + e.getMessage());
        }
      }
    }
    return bytes;
  }
}
