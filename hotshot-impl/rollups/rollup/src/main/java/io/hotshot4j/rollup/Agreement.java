package io.hotshot4j.rollup;

/**
 * How many nodes must report what cannot be proven.
 *
 * @param coversResults whether they must also report the same result and events
 */
record Agreement(int onSuccess, int onFailure, boolean coversResults) {
  /**
   * Fewer than a third of the nodes may lie. A false refusal makes a user pay twice, so it never
   * takes only one of several.
   */
  static Agreement among(int nodes) {
    int oneHonest = (nodes + 2) / 3;
    return new Agreement(oneHonest, Math.max(oneHonest, Math.min(2, nodes)), false);
  }

  static Agreement of(int count) {
    return new Agreement(count, count, true);
  }
}
