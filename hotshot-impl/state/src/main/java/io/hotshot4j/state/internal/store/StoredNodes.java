package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.state.internal.trie.Node;
import io.hotshot4j.state.internal.trie.Nodes;
import io.hotshot4j.state.internal.trie.Ref;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Loads nodes from the backend through a cache, and checks each against its hash. */
final class StoredNodes implements Nodes {
  /** The most records that one call may read from a backend. */
  static final int BATCH = 32;

  final Lru<Long, Node> cache;
  private final StateBackend backend;

  StoredNodes(StateBackend backend, long cacheBytes) {
    this.backend = backend;
    this.cache = new Lru<>(cacheBytes, Node::weight);
  }

  @Override
  public Node load(Ref ref) {
    Node node = inMemory(ref);
    if (node == null) {
      node = decode(ref, read(List.of(ref.id())));
      cache.put(ref.id(), node);
    }
    return node;
  }

  /** A scan adds nothing to the cache, since it would evict everything else. */
  @Override
  public List<Node> loadAll(List<Ref> refs) {
    Node[] found = new Node[refs.size()];
    List<Long> missing = new ArrayList<>();
    for (int i = 0; i < found.length; i++) {
      found[i] = inMemory(refs.get(i));
      if (found[i] == null) {
        missing.add(refs.get(i).id());
      }
    }
    Map<Long, Bytes> records = read(missing);
    Arrays.setAll(found, i -> found[i] != null ? found[i] : decode(refs.get(i), records));
    return Arrays.asList(found);
  }

  private @Nullable Node inMemory(Ref ref) {
    Node unsaved = ref.unsaved();
    if (unsaved != null) {
      return unsaved;
    }
    // No hash covers the ids, so a damaged one may name another cached node.
    Node cached = cache.get(ref.id());
    return cached != null && cached.hash().equals(ref.hash()) ? cached : null;
  }

  Map<Long, Bytes> read(List<Long> ids) {
    try {
      return ids.isEmpty() ? Map.of() : backend.read(ids);
    } catch (IOException e) {
      throw new BackendException("cannot read from " + backend + ": " + e.getMessage(), e);
    }
  }

  private Node decode(Ref ref, Map<Long, Bytes> records) {
    Bytes record = records.get(ref.id());
    if (record == null) {
      throw damaged("record " + ref.id() + " is missing");
    }
    try {
      return Node.decodeRecord(record, ref.hash());
    } catch (DecodeException e) {
      throw damaged("record " + ref.id() + ": " + e.getMessage());
    }
  }

  BackendException damaged(String how) {
    return new BackendException(backend + " is damaged: " + how + BackendException.REBUILD);
  }
}
