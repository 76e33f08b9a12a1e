package io.hotshot4j.examples.sequencer.http;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.NamespaceTree;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Caches the payload Merkle trees of recently requested blocks. Each submitter fetches its own
 * transaction, and would otherwise make the node read and hash the whole block again. Thread-safe.
 */
final class RecentTrees {
  static final long CAPACITY_BYTES = 8 << 20;

  /**
   * The estimated heap overhead in bytes, counted once per cached tree and once per transaction.
   */
  private static final int OVERHEAD = 256;

  private final Cache<Hash, NamespaceTree> trees =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(CAPACITY_BYTES)
          .weigher((Hash _, NamespaceTree tree) -> weight(tree.payload()))
          .build();

  private static int weight(Payload payload) {
    return payload.encoded().length() + OVERHEAD * (1 + payload.transactions().size());
  }

  /**
   * Returns the Merkle tree over a block's payload, building it if it is not cached. Returns empty
   * if its root is not {@code commitment}.
   *
   * @param leaf the cache key, because a block with an invalid payload may copy a valid block's
   *     commitment
   */
  Optional<NamespaceTree> of(Hash leaf, Hash commitment, Supplier<Payload> payload) {
    NamespaceTree tree = trees.getIfPresent(leaf);
    if (tree == null) {
      tree = NamespaceTree.of(payload.get());
      if (!tree.commitment().equals(commitment)) {
        return Optional.empty();
      }
      trees.put(leaf, tree);
    }
    return Optional.of(tree);
  }
}
