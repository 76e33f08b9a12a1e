package io.hotshot4j.state.machine;

import io.hotshot4j.api.types.Transaction;

/**
 * The rules of a replicated application. All state must be in the {@link Store}.
 *
 * <p>Both methods must be deterministic: no clock, randomness, I/O or mutable fields. They must
 * have no other effects either, because a transaction is executed before its block is decided, and
 * again if that block is abandoned.
 *
 * @param <R> the type of results, which should be small and immutable
 */
@FunctionalInterface
public interface StateMachine<R> {
  /** Writes the state before the first block, which is empty by default. */
  default void genesis(Store state) {}

  /**
   * Executes one transaction. Its writes are kept only if the outcome is {@link Outcome#done}.
   *
   * @param transaction untrusted bytes; {@link BlockInfo#client} tells who has sent them
   * @throws Exception to fail the transaction. Its writes are discarded, the caller gets the
   *     exception, and the node continues
   */
  Outcome<R> execute(Store state, Transaction transaction, BlockInfo block) throws Exception;
}
