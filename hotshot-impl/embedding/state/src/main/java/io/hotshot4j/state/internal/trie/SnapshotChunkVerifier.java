package io.hotshot4j.state.internal.trie;

import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import java.util.ArrayDeque;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a snapshot chunk by chunk, and accepts only the exact chunks that {@link
 * SnapshotChunkWriter} produces. Each node's hash is known from its parent before the node arrives.
 */
public final class SnapshotChunkVerifier implements SnapshotVerifier {
  private final Hash commitment;
  private boolean hasHeader;
  private @Nullable SubtreeRef root;
  private ArrayDeque<SubtreeRef> expected = new ArrayDeque<>();

  public SnapshotChunkVerifier(Hash commitment) {
    this.commitment = commitment;
  }

  /** Returns the root that the first chunk has named; null for an empty trie. */
  public @Nullable SubtreeRef root() {
    return root;
  }

  @Override
  public boolean accept(Bytes chunk) throws DecodeException {
    return accept(chunk, (_, _) -> {});
  }

  /**
   * Verifies the next chunk, passes each of its nodes to {@code verified}, and returns whether the
   * snapshot is complete.
   */
  public boolean accept(Bytes chunk, BiConsumer<SubtreeRef, TrieNode> verified)
      throws DecodeException {
    if (!hasHeader) {
      return acceptHeader(chunk);
    }
    if (expected.isEmpty()) {
      throw new DecodeException("the snapshot is already complete");
    }
    ArrayDeque<SubtreeRef> rest = expected.clone();
    int length = 0;
    while (length < SnapshotChunkWriter.CHUNK_BYTES && !rest.isEmpty()) {
      SubtreeRef ref = rest.pop();
      TrieNode node = TrieNode.decode(chunk.slice(length, chunk.length() - length), ref.hash());
      length += node.length();
      for (int i = node.children().size() - 1; i >= 0; i--) {
        rest.push(node.children().get(i));
      }
      verified.accept(ref, node);
    }
    if (length != chunk.length()) {
      throw new DecodeException("the chunk has " + chunk.length() + " bytes instead of " + length);
    }
    expected = rest;
    return rest.isEmpty();
  }

  private boolean acceptHeader(Bytes chunk) throws DecodeException {
    if (!Sha256.hash(chunk).equals(commitment)) {
      throw new DecodeException("the first chunk does not match the commitment " + commitment);
    }
    CanonicalReader reader = new CanonicalReader(chunk);
    reader.raw(chunk.length() - Hash.LENGTH - Long.BYTES);
    SubtreeRef top = SubtreeRef.read(reader);
    if (!top.hash().equals(Hash.ZERO)) {
      root = top;
      expected.push(top);
    }
    hasHeader = true;
    return expected.isEmpty();
  }
}
