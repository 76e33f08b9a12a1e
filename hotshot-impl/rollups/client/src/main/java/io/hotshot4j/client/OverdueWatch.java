package io.hotshot4j.client;

import io.hotshot4j.api.types.Hash;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Switches away from a node that accepts transactions and does not get them decided. It never
 * submits anything, so it cannot cause a duplicate. A halted network looks like such a node, so the
 * time limit doubles whenever all nodes have missed it. Thread-safe.
 */
final class OverdueWatch {
  static final int MAX_WATCHED = 1_024;

  /**
   * The most transactions whose status one periodic check asks the node for. If all of them are
   * decided, the other transactions are no longer watched.
   */
  static final int SAMPLE = 4;

  private static final int MAX_DOUBLINGS = 4;

  private record Accepted(Hash hash, NodeConnection node, long sentAt) {}

  private final FailoverList failover;
  private final Connections connections;
  private final ClientTimeouts timeouts;
  private final LongSupplier nanos;
  private final Executor background;

  // The following fields are guarded by this.
  private final Map<Hash, Accepted> watched = new LinkedHashMap<>();
  private boolean isRunning;
  private int leftInARow;

  /** Creates a watch, which runs its checks in {@code background} while it has transactions. */
  OverdueWatch(
      FailoverList failover,
      Connections connections,
      ClientTimeouts timeouts,
      LongSupplier nanos,
      Executor background) {
    this.failover = failover;
    this.connections = connections;
    this.timeouts = timeouts;
    this.nanos = nanos;
    this.background = background;
  }

  /** Returns the time to pass to {@link #accepted} for a transaction that is sent now. */
  long now() {
    return nanos.getAsLong();
  }

  /**
   * Starts to watch a transaction that a node has accepted. If the same node accepts it again, the
   * node gets no more time.
   */
  void accepted(NodeConnection node, Hash transaction, long sentAt) {
    synchronized (this) {
      if (watched.size() >= MAX_WATCHED) {
        return;
      }
      Accepted known = watched.get(transaction);
      if (known == null || !known.node().equals(node)) {
        watched.put(transaction, new Accepted(transaction, node, sentAt));
      }
      if (isRunning) {
        return;
      }
      isRunning = true;
    }
    background.execute(this::run);
  }

  /** Stops watching transactions that a stream has verified as decided. */
  synchronized void decided(List<OrderedTransaction> transactions) {
    if (!watched.isEmpty()) {
      transactions.forEach(it -> decided(it.hash()));
    }
  }

  /** Stops watching a transaction that is proven to be decided. */
  synchronized void decided(Hash transaction) {
    Accepted entry = watched.remove(transaction);
    if (entry != null && now() - entry.sentAt() < timeouts.answer().toNanos()) {
      leftInARow = 0;
    }
  }

  private void run() {
    boolean hasMore = true;
    try {
      while (hasMore && !connections.pause(timeouts.lag().toNanos())) {
        check();
        hasMore = staysRunning();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      if (hasMore) {
        stopped();
      }
    }
  }

  private synchronized boolean staysRunning() {
    isRunning = !watched.isEmpty();
    return isRunning;
  }

  private synchronized void stopped() {
    isRunning = false;
  }

  /**
   * Asks the node in use whether the oldest transactions that it has accepted are decided, and
   * switches away from it if one is overdue. This call blocks.
   */
  void check() {
    NodeConnection node = failover.inUse();
    for (int i = 0; i < SAMPLE; i++) {
      Optional<Accepted> oldest = oldest(node);
      if (oldest.isEmpty()) {
        return;
      }
      Accepted entry = oldest.get();
      long askedAt = now();
      boolean isDecided = isDecided(entry);
      // A decided transaction counts as late only if the node was slow to answer. The time between
      // checks is not the node's fault.
      long limit = limitNanos(failover.size());
      long age = now() - entry.sentAt();
      boolean isLate = age >= limit && (!isDecided || now() - askedAt >= timeouts.lag().toNanos());
      if (isLate && !connections.isClosed() && giveUp(entry)) {
        failover.leave(
            node,
            "its transactions are overdue: it accepted %s, and did not prove a decision within %d s"
                .formatted(entry.hash(), Duration.ofNanos(limit).toSeconds()));
      }
      if (isLate || !isDecided) {
        return;
      }
      decided(entry.hash());
    }
    synchronized (this) {
      watched.clear();
    }
  }

  private synchronized Optional<Accepted> oldest(NodeConnection node) {
    watched.values().removeIf(it -> !it.node().equals(node));
    return watched.values().stream().findFirst();
  }

  private static boolean isDecided(Accepted entry) {
    try {
      return HotShotClient.call(entry.node().uri(), () -> entry.node().status(entry.hash()))
          .isDecided();
    } catch (NodeFault | ClientException _) {
      return false;
    }
  }

  private synchronized long limitNanos(int nodes) {
    return timeouts.answer().toNanos() << Math.min(MAX_DOUBLINGS, leftInARow / nodes);
  }

  /**
   * Stops watching all transactions of an overdue entry's node. Returns false, and does nothing, if
   * the entry was seen decided meanwhile.
   */
  private synchronized boolean giveUp(Accepted entry) {
    if (!watched.containsKey(entry.hash())) {
      return false;
    }
    watched.values().removeIf(it -> it.node().equals(entry.node()));
    leftInARow++;
    return true;
  }
}
