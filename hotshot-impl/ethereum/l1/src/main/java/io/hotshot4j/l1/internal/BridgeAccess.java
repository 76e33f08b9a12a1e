package io.hotshot4j.l1.internal;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Position;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Supplies the proofs that a bridge contract on L1 needs from a replicated state machine: how far
 * the chain has read L1, and which withdrawals it has made. The futures fail like those of {@code
 * ReplicatedState.read}, with a {@code RequestException}. Thread-safe.
 */
public interface BridgeAccess {
  /**
   * The state that a bridge contract needs after a decided block, with Merkle proofs: the L1
   * position, and the bridge's account (its balance, and the count and root of its withdrawals).
   *
   * @param withdrawals the number of withdrawals in the account, or 0 if there is no account
   * @param positionProof the encoded {@code StateProof} of the position (state key 5)
   * @param accountProof the encoded {@code StateProof} of the account (state key 7)
   */
  record Account(
      Block block,
      Optional<L1Position> position,
      long withdrawals,
      Bytes positionProof,
      Bytes accountProof) {}

  /** Returns whether a block's payload has neither a client request nor a message from L1. */
  boolean isIdle(Payload payload) throws DecodeException;

  /**
   * Returns whether a failure is a {@code RequestException} with the reason {@code NOT_RETAINED},
   * which means that the node no longer has the requested state.
   */
  boolean isNotRetained(HotShotException failure);

  /** Returns the number of withdrawals and refunds in the latest applied state. */
  CompletableFuture<Long> withdrawals();

  /**
   * Returns the L1 position and withdrawal count in the latest applied state, with proofs. This
   * needs no history. If the node lacks that state's block, or has none yet, it requests a new
   * block. During a state migration, it waits until the migration has ended.
   */
  CompletableFuture<Account> proveLatest();

  /** Like {@link #proveLatest}, but first has the chain decide a new block. */
  CompletableFuture<Account> proveNewBlock();

  /**
   * Starts or stops keeping the proofs of each block as it is applied, in a bounded cache that is
   * independent of the state's history. Stopping empties the cache. Repeat the call regularly,
   * because a restart of the node's engine stops it too.
   */
  void keepProofs(boolean isWanted);

  /** Returns the proofs at a height, if {@link #keepProofs} has kept them. */
  Optional<Account> keptProofs(BlockHeight height);

  /**
   * Returns the L1 position and withdrawal count at a height, with proofs. Fails with {@code
   * NOT_RETAINED} if this node cannot prove that state.
   */
  CompletableFuture<Account> proveAt(BlockHeight height);

  /**
   * Returns the proofs of up to {@code limit} withdrawals to a recipient, starting at {@code
   * fromIndex}, against the Merkle root of the first {@code count} withdrawals. Also works during a
   * state migration. Fails with {@code UNAVAILABLE} if this node has not reached that count.
   */
  CompletableFuture<List<Claim>> claims(Bytes to, long fromIndex, long count, int limit);
}
