package io.hotshot4j.state.request;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.state.machine.Event;
import java.util.List;

/**
 * A transaction that has taken effect, and whose block is final and applied on this node.
 *
 * @param <R> the type of the result
 */
public interface Applied<R> {
  /** Returns the height of its block. */
  BlockHeight height();

  /**
   * Returns whether this node has the result. Results are not part of the state, so a node lacks
   * one if it has skipped the block with a snapshot, or has evicted the result before the request
   * is retried.
   */
  boolean hasResult();

  /**
   * Returns what the state machine has returned.
   *
   * @throws java.util.NoSuchElementException unless {@link #hasResult}
   */
  R result();

  /**
   * Returns the events that the transaction has emitted, in order.
   *
   * @throws java.util.NoSuchElementException unless {@link #hasResult}. The block's receipt may
   *     still have them
   */
  List<Event> events();
}
