package io.hotshot4j.client;

import java.net.URI;
import java.time.Duration;

/**
 * Receives notice of node failures, on the thread that uses the client or stream, or for {@link
 * HotShotClient#submitAsync} and overdue transactions on one of the client's threads. Without a
 * listener, they are logged through SLF4J.
 */
@FunctionalInterface
public interface ClientListener {
  /**
   * Called when the client switches away from a node. That node is tried again once the nodes after
   * it in the list have failed.
   *
   * @param node the URL as it was given, including any secrets
   * @param reason a description of the node's failure
   */
  void nodeLeft(URI node, String reason);

  /**
   * Called when all nodes have failed in a row. A stream keeps retrying, and an asynchronous
   * submission retries if a pool was full.
   *
   * @param pause the delay before the next attempt, which grows with each round of failures
   */
  default void allFailed(Duration pause) {}
}
