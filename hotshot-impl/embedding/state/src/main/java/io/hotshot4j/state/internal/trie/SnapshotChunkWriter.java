package io.hotshot4j.state.internal.trie;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Cuts a trie into snapshot chunks: first its header, then its nodes in pre-order. */
public final class SnapshotChunkWriter {
  /** The target length of a chunk. A chunk ends with the first node that reaches this length. */
  static final int CHUNK_BYTES = 256 << 10;

  private final Trie trie;
  private @Nullable TrieCursor cursor;

  public SnapshotChunkWriter(Trie trie) {
    this.trie = trie;
  }

  /** Returns the next chunk, or empty after the last one. */
  public Optional<Bytes> next() {
    TrieCursor nodes = cursor;
    if (nodes == null) {
      cursor = trie.from(Bytes.EMPTY);
      return Optional.of(Trie.header(trie.root()));
    }
    CanonicalWriter chunk = new CanonicalWriter(5 << 10);
    int length = 0;
    while (length < CHUNK_BYTES && nodes.hasNode()) {
      TrieNode node = nodes.nextNode();
      node.write(chunk);
      length += node.length();
    }
    return length == 0 ? Optional.empty() : Optional.of(chunk.toBytes());
  }
}
