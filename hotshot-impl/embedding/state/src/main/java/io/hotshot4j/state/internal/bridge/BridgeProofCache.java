package io.hotshot4j.state.internal.bridge;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.l1.internal.BridgeAccess.Account;
import io.hotshot4j.state.internal.exec.ExecutionVersions;
import io.hotshot4j.state.internal.store.BackendException;
import io.hotshot4j.state.internal.store.LruCache;
import io.hotshot4j.state.internal.store.StateVersion;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.Optional;

/**
 * Holds the bridge's proofs for the latest blocks. It is bounded by blocks and not by what they
 * write, so large writes cannot empty it as they can the state's history. Thread-safe.
 */
final class BridgeProofCache {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(BridgeProofCache.class);

  /** Must exceed the blocks that are decided while a payer's transaction waits on L1. */
  private static final int BLOCKS = 16_384;

  private final LruCache<BlockHeight, Account> proofs = new LruCache<>(BLOCKS, _ -> 1);

  /** Adds the proofs of the version that has just been committed, unless it is half migrated. */
  void add(StateVersion version) {
    try {
      if (version.decision().isPresent() && !ExecutionVersions.of(version.trie()).isMigrating()) {
        proofs.put(
            version.height(), BridgeReads.prove(version.decision().get().block(), version.trie()));
      }
    } catch (BackendException e) {
      // The block is committed, and must not fail for a proof that a later block can replace.
      LOG.get().debug("cannot keep the bridge's proofs at height {}", version.height(), e);
    }
  }

  Optional<Account> at(BlockHeight height) {
    return Optional.ofNullable(proofs.get(height));
  }
}
