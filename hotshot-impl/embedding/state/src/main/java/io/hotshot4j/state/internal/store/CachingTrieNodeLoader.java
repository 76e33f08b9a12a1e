package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.state.internal.trie.SubtreeRef;
import io.hotshot4j.state.internal.trie.TrieNode;
import io.hotshot4j.state.internal.trie.TrieNodeLoader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

  private final IntSupplier idsPerRead;
  private final LruCache<Long, TrieNode> cache;
  private final StateRecordReader backend;

  CachingTrieNodeLoader(StateRecordReader backend, long cacheBytes, IntSupplier idsPerRead) {
    this.idsPerRead = idsPerRead;
    this.backend = backend;
    this.cache = new LruCache<>(cacheBytes, TrieNode::weight);
  }

  @Override
  public TrieNode load(SubtreeRef ref) {
    TrieNode node = inMemory(ref);
    if (node == null) {
      node = decode(ref, read(List.of(ref.id())));
      cache.put(ref.id(), node);
    }
    return node;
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
    if (unsaved != null) {
      return unsaved;
    }
    // Compare the hash: no hash covers the ids, so a damaged id may refer to another cached node.
    TrieNode cached = cache.get(ref.id());
    return cached != null && cached.hash().equals(ref.hash()) ? cached : null;
  }

  /** Moves a node that has been written from its trie to the cache. */
  void onSaved(SubtreeRef ref) {
    cache.put(ref.id(), load(ref));
    ref.onSaved();
  }

  void evict(SubtreeRef ref) {
    cache.remove(ref.id());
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
