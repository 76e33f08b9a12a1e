package io.hotshot4j.adaptor;

import io.hotshot4j.client.OrderedTransaction;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A rollup's executor. It stores its {@link Position} in the HotShot chain atomically with its
 * state, so that a crash at any point neither loses nor repeats a transaction. An {@link Adaptor}
 * makes one call at a time.
 */
public interface RollupNode {
  /**
   * Returns the position that belongs to the current state, or empty if nothing has been executed.
   * Called at the start, and after {@link #execute} has thrown an exception.
   */
  Optional<Position> position() throws IOException;

  /**
   * Executes the rollup's transactions of one HotShot block, and stores the state and the position
   * in one atomic step.
   *
   * <p>Anyone can submit any bytes, also bytes that were decided before. Skip an invalid or
   * replayed transaction in the same way on all nodes, and do not throw: after any exception, the
   * adaptor retries from {@link #position} until the call succeeds.
   *
   * @param transactions in order, including those forced through L1; empty if only the position
   *     moves
   * @param next the position after them. Positions and empty calls differ from node to node, so the
   *     rollup's state must not depend on them
   */
  void execute(List<OrderedTransaction> transactions, Position next) throws IOException;
}
