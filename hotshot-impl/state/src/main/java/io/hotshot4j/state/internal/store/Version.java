package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.state.internal.trie.Trie;

/**
 * The state after a decided block.
 *
 * @param leaf the block's commitment
 * @param millis its timestamp
 */
public record Version(BlockHeight height, Hash leaf, long millis, Trie trie) {
  static Version after(Block block, Trie trie) {
    return new Version(block.height(), block.commitment(), block.header().timestampMillis(), trie);
  }
}
