package io.hotshot4j.rollup;

/**
 * The number of nodes that must report the same outcome of a request before a client believes it,
 * because outcomes have no proof.
 *
 * @param coversResults whether they must also report the same result and events
 */
record Agreement(int onSuccess, int onFailure, boolean coversResults) {
  /**
   * Returns the default thresholds for this number of nodes, of which fewer than a third may lie. A
   * failure needs two reports unless there is only one node, because a false refusal makes a user
   * pay twice.
   */
  static Agreement among(int nodes) {
    int oneHonest = (nodes + 2) / 3;
    return new Agreement(oneHonest, Math.max(oneHonest, Math.min(2, nodes)), false);
  }

  static Agreement of(int count) {
    return new Agreement(count, count, true);
  }
}
