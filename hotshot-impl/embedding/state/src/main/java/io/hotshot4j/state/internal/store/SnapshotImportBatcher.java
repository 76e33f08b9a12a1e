package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.state.internal.trie.SnapshotChunkVerifier;
import io.hotshot4j.state.internal.trie.SubtreeRef;
import io.hotshot4j.state.internal.trie.TrieNode;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Turns the chunks of a snapshot into batches of records with unused ids. */
final class SnapshotImportBatcher {
  private static final int BATCH_BYTES = 4 << 20;

  private final SnapshotChunkVerifier reader;
  private final Consumer<TrieNode> verified;
  private Map<Long, Bytes> batch = new TreeMap<>();
  private long nextId;

  SnapshotImportBatcher(Hash commitment, long firstId, Consumer<TrieNode> verified) {
    this.verified = verified;
    this.reader = new SnapshotChunkVerifier(commitment);
    this.nextId = firstId;
  }

  /** Reads one batch, and returns whether it is the last. */
  boolean fill(SnapshotChunks chunks) throws IOException, DecodeException {
    for (int length = 0; length < BATCH_BYTES; ) {
      Bytes chunk = chunks.next().orElseThrow(() -> new DecodeException("the snapshot ends early"));
      if (reader.accept(chunk, this::add)) {
        return true;
      }
      length += chunk.length();
    }
    return false;
  }

  private void add(SubtreeRef ref, TrieNode node) {
    if (ref.id() == 0) {
      ref.assign(nextId++);
    }
    node.children().forEach(child -> child.assign(nextId++));
    batch.put(ref.id(), node.record());
    verified.accept(node);
  }

  Map<Long, Bytes> take() {
    Map<Long, Bytes> taken = batch;
    batch = new TreeMap<>();
    return taken;
  }

  @Nullable SubtreeRef root() {
    return reader.root();
  }

  long nextId() {
    return nextId;
  }
}
