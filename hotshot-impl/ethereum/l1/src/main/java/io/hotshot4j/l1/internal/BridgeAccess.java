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
 * Supplies the proofs that the bridge needs from a state machine: its L1 position and its account
 * of withdrawals. The futures fail like those of {@code ReplicatedState.read}, with a {@code
 * RequestException}. Thread-safe.
 */
public interface BridgeAccess {
  /**
   * The L1 position and the bridge's account after a decided block, with their proofs.
   *
   * @param withdrawals the number of withdrawals in the account, or 0 if there is no account
   * @param positionProof the encoded {@code StateProof} of the position (key 5)
   * @param accountProof the encoded {@code StateProof} of the account (key 7)
   */
  record Account(
      Block block,
      Optional<L1Position> position,
      long withdrawals,
      Bytes positionProof,
      Bytes accountProof) {}

  /** Returns whether a block has neither a request nor a message from L1. */
  boolean isIdle(Payload payload) throws DecodeException;

  /** Returns whether a future has failed with {@code NOT_RETAINED}. */
  boolean isNotRetained(HotShotException failure);

  /** Returns the number of withdrawals and refunds in the latest applied state. */
  CompletableFuture<Long> withdrawals();

  /**
   * Proves the latest applied state, which needs no history. If the node lacks that block, or has
   * none yet, it requests a new block. During a migration, it waits until that has ended.
   */
  CompletableFuture<Account> proveLatest();

  /** Proves the state at a height, or fails with {@code NOT_RETAINED} if that is not possible. */
  CompletableFuture<Account> proveAt(BlockHeight height);

  /**
   * Returns up to {@code limit} claims of a recipient, starting at {@code fromIndex}, with paths to
   * the root over {@code count} withdrawals. Also works during a migration. Fails with {@code
   * UNAVAILABLE} if this node has not reached that count.
   */
  CompletableFuture<List<Claim>> claims(Bytes to, long fromIndex, long count, int limit);
}
