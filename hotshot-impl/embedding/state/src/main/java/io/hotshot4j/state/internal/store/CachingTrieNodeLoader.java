package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.state.internal.trie.SubtreeRef;
import io.hotshot4j.state.internal.trie.TrieNode;
import io.hotshot4j.state.internal.trie.TrieNodeCache;
import io.hotshot4j.state.internal.trie.TrieNodeLoader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Loads nodes from the backend through a cache, and checks each against its hash. */
final class CachingTrieNodeLoader implements TrieNodeLoader {
  /** The most records that any backend reads in one call. */
  static final int BATCH = 32;

  /**
   * The estimated size at which a batch of reads ends, even with few ids, since a leaf may have 1
   * MiB.
   */
  private static final long BATCH_BYTES = 16 << 20;

  /** The largest subtree that is loaded whole while the cache warms up: about 30 accounts. */
  private static final long WARMED_SUBTREE_BYTES = 2 << 10;

  /**
   * The number of misses before that begins. It moves work to the first calls, which must not take
   * longer while the code is still interpreted, and pays only under load.
   */
  static final int MISSES_BEFORE_WARMING = 8192;

  private final AtomicLong misses = new AtomicLong();

  /** The weight that may still be loaded before it is needed. It starts at half the cache. */
  private final AtomicLong warmingBytes;

  private final IntSupplier idsPerRead;
  private final TrieNodeCache cache;
  private final StateRecordReader backend;

  CachingTrieNodeLoader(StateRecordReader backend, long cacheBytes, IntSupplier idsPerRead) {
    this.idsPerRead = idsPerRead;
    this.backend = backend;
    this.cache = new TrieNodeCache(cacheBytes);
    this.warmingBytes = new AtomicLong(cacheBytes / 2);
  }

  @Override
  public TrieNode load(SubtreeRef ref) {
    TrieNode node = inMemory(ref);
    return node != null ? node : loadStored(ref);
  }

  private TrieNode loadStored(SubtreeRef ref) {
    TrieNode node = cache.add(ref, decode(ref, read(List.of(ref.id()))));
    if (misses.incrementAndGet() > MISSES_BEFORE_WARMING
        && ref.size() <= WARMED_SUBTREE_BYTES
        && warmingBytes.get() > 0) {
      warm(node.children());
    }
    return node;
  }

  /**
   * Loads small subtrees into the cache, level by level. After a start, most look-ups miss, and a
   * record costs several times less in a batch than alone.
   */
  private void warm(List<SubtreeRef> roots) {
    try {
      for (List<SubtreeRef> level = roots; !level.isEmpty(); ) {
        List<SubtreeRef> below = new ArrayList<>();
        loadAll(
            level,
            (ref, node) -> {
              warmingBytes.addAndGet(-node.weight());
              below.addAll(cache.add(ref, node).children());
            });
        level = below;
      }
    } catch (BackendException _) {
      // Failure policy: an unreadable record fails only a look-up that needs it.
      warmingBytes.set(0);
    }
  }

  /**
   * Loads nodes in batches and passes each to {@code loaded}. Does not cache them, because a scan
   * would evict everything else.
   */
  @Override
  public void loadAll(List<SubtreeRef> refs, BiConsumer<SubtreeRef, TrieNode> loaded) {
    List<SubtreeRef> missing = new ArrayList<>();
    long bytes = 0;
    for (SubtreeRef ref : refs) {
      TrieNode node = inMemory(ref);
      if (node != null) {
        loaded.accept(ref, node);
        continue;
      }
      missing.add(ref);
      bytes += Math.min(ref.size(), StateBackend.MAX_RECORD_BYTES / 2);
      if (missing.size() >= idsPerRead.getAsInt() || bytes >= BATCH_BYTES) {
        fetch(missing, loaded);
        missing.clear();
        bytes = 0;
      }
    }
    if (!missing.isEmpty()) {
      fetch(missing, loaded);
    }
  }

  private void fetch(List<SubtreeRef> refs, BiConsumer<SubtreeRef, TrieNode> loaded) {
    Map<Long, Bytes> records = read(refs.stream().map(SubtreeRef::id).toList());
    refs.forEach(ref -> loaded.accept(ref, decode(ref, records)));
  }

  @Override
  public @Nullable TrieNode inMemory(SubtreeRef ref) {
    TrieNode unsaved = ref.unsaved();
    return unsaved != null ? unsaved : cache.get(ref);
  }

  /** Moves a node that has been written from its trie to the cache. */
  void onSaved(SubtreeRef ref) {
    cache.add(ref, load(ref));
    ref.onSaved();
  }

  void evict(SubtreeRef ref) {
    cache.remove(ref);
  }

  Map<Long, Bytes> read(List<Long> ids) {
    try {
      return backend.read(ids);
    } catch (IOException e) {
      throw new BackendException("cannot read from " + backend + ": " + e.getMessage(), e);
    }
  }

  private TrieNode decode(SubtreeRef ref, Map<Long, Bytes> records) {
    Bytes record = records.get(ref.id());
    if (record == null) {
      throw damaged("record " + ref.id() + " is missing");
    }
    try {
      return TrieNode.decodeRecord(record, ref.hash());
    } catch (DecodeException e) {
      throw damaged("record " + ref.id() + ": " + e.getMessage());
    }
  }

  BackendException damaged(String how) {
    return new BackendException(backend + " is damaged: " + how + BackendException.REBUILD);
  }
}
