package io.hotshot4j.client;

import java.util.List;
import java.util.Optional;

/**
 * Tracks one request's failover through the nodes, each of which is tried once. One thread at a
 * time.
 */
final class Round {
  private final FailoverList failover;
  private final List<NodeConnection> order;
  private int index;
  private Optional<NodeFault> last = Optional.empty();
  private boolean metFullPool;

  Round(FailoverList failover) {
    this.failover = failover;
    this.order = failover.inOrder();
  }

  /** Returns the node to ask, or the last one once all have failed. */
  NodeConnection node() {
    return order.get(index);
  }

  /**
   * Records that the current node has succeeded. If the previous node refused the same request as
   * invalid, it was wrong, and the client switches away from it.
   */
  void succeeded() {
    if (last.isPresent() && last.get().isRefusal()) {
      String reason = last.get().reason() + ", but " + node() + " accepted it";
      failover.leave(order.get(index - 1), node(), reason);
    }
  }

  /** Records a failure, and returns whether there is another node to ask. */
  boolean failed(NodeFault fault) {
    if (fault.needsUpgrade()) {
      throw new UpgradeRequiredException(node().uri(), fault);
    }
    last = Optional.of(fault);
    metFullPool |= fault.isFull();
    if (!fault.isRefusal() && fault.claimReport()) {
      failover.leave(node(), fault.reason());
    }
    if (index + 1 == order.size()) {
      return false;
    }
    index++;
    return true;
  }

  /** Returns whether any node had a full pool, and so may accept the request later. */
  boolean metFullPool() {
    return metFullPool;
  }

  /** Returns the exception for a round in which all nodes have failed. */
  ClientException failure() {
    NodeFault fault = last.orElseThrow();
    return new ClientException(node().uri(), fault.reason(), fault);
  }
}
