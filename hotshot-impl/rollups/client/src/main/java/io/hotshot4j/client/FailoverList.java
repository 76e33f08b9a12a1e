package io.hotshot4j.client;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A client's nodes. One is in use, and the next takes over when it fails. Thread-safe. */
final class FailoverList {
  /**
   * How long the client uses nodes from {@link HotShotClient#withFurtherNodes} before it tries its
   * configured nodes again. Such a node may drop submissions without ever failing.
   */
  private static final Duration LONGEST_ABSENCE = Duration.ofMinutes(1);

  private final List<NodeConnection> fixed;
  private final Supplier<List<URI>> further;
  private final Function<URI, NodeConnection> connect;
  private final ClientListener listener;
  private final LongSupplier nanos;

  // The following fields are guarded by this.
  private List<URI> offered = List.of();
  private List<NodeConnection> nodes;
  private int used;
  private int compared;
  private long leftFixedAt;

  /**
   * Creates a list of the {@code fixed} nodes, followed by those that {@code further} returns,
   * which may change over time.
   */
  FailoverList(
      List<NodeConnection> fixed,
      Supplier<List<URI>> further,
      Function<URI, NodeConnection> connect,
      ClientListener listener,
      LongSupplier nanos) {
    this.nanos = nanos;
    this.fixed = fixed;
    this.further = further;
    this.connect = connect;
    this.listener = listener;
    this.nodes = fixed;
  }

  private void refresh() {
    if (used >= fixed.size() && nanos.getAsLong() - leftFixedAt >= LONGEST_ABSENCE.toNanos()) {
      // Try the fixed nodes again. If they still fail, the next further node has its turn.
      Collections.rotate(nodes.subList(fixed.size(), nodes.size()), fixed.size() - used - 1);
      used = 0;
    }
    List<URI> now = further.get();
    if (now.equals(offered)) {
      return;
    }
    offered = List.copyOf(now);
    Map<URI, NodeConnection> known = new HashMap<>();
    nodes.forEach(node -> known.put(node.uri(), node));
    List<NodeConnection> all = new ArrayList<>(fixed);
    offered.stream()
        .distinct()
        .filter(HotShotClient::isNodeUrl)
        .map(uri -> known.computeIfAbsent(uri, connect))
        .filter(node -> !fixed.contains(node))
        .forEach(all::add);
    nodes = all;
    used = used < fixed.size() ? used : fixed.size() % all.size();
  }

  synchronized int size() {
    refresh();
    return nodes.size();
  }

  synchronized NodeConnection inUse() {
    refresh();
    return nodes.get(used);
  }

  /** Returns all nodes, beginning with the one in use. */
  synchronized List<NodeConnection> inOrder() {
    refresh();
    List<NodeConnection> order = new ArrayList<>(nodes.subList(used, nodes.size()));
    order.addAll(nodes.subList(0, used));
    return order;
  }

  /** Returns a node that is not in use, a different one each time; empty if there is no other. */
  synchronized Optional<NodeConnection> other() {
    if (size() == 1) {
      return Optional.empty();
    }
    compared = (compared + 1) % (nodes.size() - 1);
    return Optional.of(nodes.get((used + 1 + compared) % nodes.size()));
  }

  /**
   * Switches to the node after {@code left}, unless another caller has already switched away from
   * it.
   */
  void leave(NodeConnection left, String reason) {
    leave(left, after(left), reason);
  }

  private synchronized NodeConnection after(NodeConnection node) {
    refresh();
    return nodes.get((nodes.indexOf(node) + 1) % nodes.size());
  }

  /** Switches from {@code left} to {@code next}, unless {@code left} is no longer in use. */
  void leave(NodeConnection left, NodeConnection next, String reason) {
    left.doubt();
    synchronized (this) {
      if (!nodes.get(used).equals(left)) {
        return;
      }
      if (used < fixed.size()) {
        leftFixedAt = nanos.getAsLong();
      }
      used = Math.max(0, nodes.indexOf(next)); // It may have left the list.
    }
    listener.nodeLeft(left.uri(), reason);
  }

  /** Tells the listener that all nodes have failed, and will be retried after this pause. */
  void allFailed(Duration pause) {
    listener.allFailed(pause);
  }
}
