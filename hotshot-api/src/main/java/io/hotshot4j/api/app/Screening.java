package io.hotshot4j.api.app;

import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.List;

/**
 * Expensive checks of transactions from other nodes, such as verifying their signatures. The node
 * runs them on separate threads, so that they delay neither votes nor the application thread. Must
 * be thread-safe: the forwards of different nodes are checked concurrently.
 */
public interface Screening {
  /**
   * Filters the transactions that another node has forwarded, and returns those that the pool
   * should hold, in their order. This replaces {@link Application#objectionTo} for them. A refusal
   * need not be permanent, because the sender keeps the transaction and forwards it again. If this
   * throws, it is called with each transaction alone, and an exception then counts as a refusal.
   *
   * <p>An admitted transaction is dropped from this node's pool once this node has left it out of 8
   * of its own blocks.
   */
  List<Transaction> admitted(List<Transaction> forwarded);

  /**
   * Returns how urgent a pending transaction is. If not all fit in the next block, {@link
   * Application#build} is offered higher priorities first. A transaction that {@code build} leaves
   * out comes last for a while. At most 256 transactions of one sending node get priority {@link
   * Long#MAX_VALUE}; further ones get 0. Called on the application thread, so it must be fast. Each
   * block asks for the new transactions, and again for at least 1,024 others in turn, so a change
   * takes several blocks to reorder a larger backlog. If it throws, the transaction has the lowest
   * priority.
   */
  default long priority(Transaction pending) {
    return 0;
  }

  /**
   * Returns tasks to run before a payload is {@linkplain Application#validate validated}, for
   * example to fill a cache. They run concurrently, may be skipped, and their failures are only
   * logged, so the verdict must not depend on them. Called on the application thread, and only if
   * payloads are not dispersed.
   */
  List<Runnable> prepare(Payload payload);
}
