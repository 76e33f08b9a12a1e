package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.state.internal.trie.SubtreeRef;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.trie.TrieNodeLoader;
import java.util.Objects;
import java.util.Optional;

/**
 * The state after a decided block.
 *
 * @param leaf the block's commitment
 * @param millis its timestamp
 * @param decision the block and its commit proof; present only in a latest version that the node
 *     has applied since it started
 */
public record StateVersion(
    BlockHeight height, Hash leaf, long millis, Trie trie, Optional<DecidedHeader> decision) {
  static StateVersion after(Block block, Trie trie, Optional<DecidedHeader> decision) {
    return new StateVersion(
        block.height(), block.commitment(), block.header().timestampMillis(), trie, decision);
  }

  /**
   * Returns a copy with another trie, and without {@code decision}, the block and its commit proof.
   */
  StateVersion with(Trie other) {
    return new StateVersion(height, leaf, millis, other, Optional.empty());
  }

  /**
   * Encodes the trie's root and the block's height, commitment and time, but not {@code decision}.
   */
  CanonicalWriter write(CanonicalWriter writer) {
    SubtreeRef root = Objects.requireNonNullElse(trie.root(), new SubtreeRef(Hash.ZERO, 0, 0));
    return root.write(writer).i64(root.id()).i64(height.value()).hash(leaf).i64(millis);
  }

  static StateVersion read(CanonicalReader reader, TrieNodeLoader nodes) throws DecodeException {
    SubtreeRef root = SubtreeRef.read(reader);
    root.assign(reader.i64());
    Trie trie = new Trie(nodes, root.id() == 0 ? null : root);
    BlockHeight height = new BlockHeight(reader.counter("height"));
    return new StateVersion(height, reader.hash(), reader.i64(), trie, Optional.empty());
  }
}
