package io.hotshot4j.state.typed;

import io.hotshot4j.state.machine.StateView;

/**
 * A read-only query on the state. A query that clients may send is a record of its arguments:
 *
 * <pre>{@code
 * record NamesOf(Account owner) implements Query<List<String>> {
 *   public List<String> answer(StateView state) {
 *     return OWNED.scan(state, owner).limit(100).map(it -> it.getKey().name()).toList();
 *   }
 * }
 * }</pre>
 *
 * <p>Queries are no part of consensus, so they can change without a new version of the machine.
 *
 * @param <A> the type of the answer
 */
@FunctionalInterface
public interface Query<A> {
  /**
   * Returns the answer, within the work limit of a call. Bound every loop that does not read the
   * state, because nothing interrupts it.
   *
   * @throws Exception to fail the query. The client gets the message
   */
  A answer(StateView state) throws Exception;
}
