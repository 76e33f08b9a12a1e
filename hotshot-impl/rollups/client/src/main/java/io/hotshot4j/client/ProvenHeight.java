package io.hotshot4j.client;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Tracks the highest block that has been proven to a client. A node must prove any height above it,
 * and the client switches away from a node that stays below it. No proof shows that a block is the
 * latest, so other nodes are asked too. Thread-safe.
 */
final class ProvenHeight {
  private static final int OTHERS_ASKED = 3;

  private final FailoverList failover;
  private final ClientTimeouts timeouts;
  private final Executor background;
  private final LongSupplier nanos;

  // The highest verified height. It and the following fields are guarded by this.
  private long proven;

  /** A height that has been proven for so long that every node should have it. */
  private long expected;

  /**
   * The proven height that becomes {@link #expected} once the lag limit has passed since {@link
   * #candidateAt}.
   */
  private long candidate;

  private long candidateAt;

  /**
   * The nodes that the client has switched away from for being below {@link #expected}. That
   * happens only once per node and height, because on a halted network no node may reach it.
   */
  private final Set<NodeConnection> leftBehind = new HashSet<>();

  private boolean hasAskedOthers;
  private long askedOthersAt;

  ProvenHeight(
      FailoverList failover, ClientTimeouts timeouts, Executor background, LongSupplier nanos) {
    this.background = background;
    this.failover = failover;
    this.timeouts = timeouts;
    this.nanos = nanos;
  }

  /**
   * Records that the block at {@code height} is verified, and returns the highest verified height.
   */
  synchronized long proven(long height) {
    proven = Math.max(proven, height);
    expected();
    return proven;
  }

  private synchronized long expected() {
    long now = nanos.getAsLong();
    if (candidate > expected && now - candidateAt >= timeouts.lag().toNanos()) {
      expected = candidate;
      leftBehind.clear();
    }
    if (candidate == expected) {
      candidate = proven;
      candidateAt = now;
    }
    return expected;
  }

  /**
   * Asks some other nodes for their heights, unless that was done lately. Only the first call has
   * to wait for them: its result blocks until they have answered, or are late.
   */
  Runnable askOthers() {
    boolean isFirst;
    synchronized (this) {
      long now = nanos.getAsLong();
      isFirst = !hasAskedOthers;
      if (!isFirst && now - askedOthersAt < timeouts.answer().toNanos()) {
        return () -> {};
      }
      hasAskedOthers = true;
      askedOthersAt = now;
    }
    CompletableFuture<?>[] answers =
        Stream.generate(failover::other)
            .limit(Math.min(OTHERS_ASKED, failover.size() - 1))
            .flatMap(Optional::stream)
            .map(other -> CompletableFuture.runAsync(() -> verifiedHeight(other), background))
            .toArray(CompletableFuture<?>[]::new);
    long end = nanos.getAsLong() + (isFirst ? timeouts.lag().toNanos() : 0);
    return () -> Connections.awaitEnd(CompletableFuture.allOf(answers), end - nanos.getAsLong());
  }

  /**
   * A node's verified height, the height that every node should have had when it was asked, and how
   * long it took to answer.
   */
  record Report(NodeConnection node, long height, long expected, long takenNanos) {}

  /** Asks for a node's height. Throws a {@link NodeFault} unless the node proves it. */
  Report ask(NodeConnection node) {
    long least = expected();
    long askedAt = nanos.getAsLong();
    long height = verifiedHeight(node);
    return new Report(node, height, least, nanos.getAsLong() - askedAt);
  }

  private long verifiedHeight(NodeConnection node) {
    long claim = node.height();
    try {
      if (claim > proven(0)) {
        node.block(claim);
        proven(claim);
      }
    } catch (NodeFault fault) {
      // No node could prove a block of a later protocol version to this release.
      if (!fault.needsUpgrade()) {
        throw NodeFault.of(
            "the node claims height %d, but does not prove it: %s"
                .formatted(claim, fault.reason()));
      }
    }
    return claim;
  }

  /** Switches away from the node if it is behind or slow, and returns the highest known height. */
  long accept(Report report) {
    NodeConnection node = report.node();
    if (report.height() < report.expected() && isFirstTimeBehind(node)) {
      failover.leave(
          node,
          "the node is lagging: it claims height %d, but block %d is decided"
              .formatted(report.height(), report.expected()));
    } else if (report.takenNanos() > timeouts.answer().toNanos()) {
      failover.leave(
          node,
          "the node took over %d ms to prove its height".formatted(timeouts.answer().toMillis()));
    }
    return Math.max(report.height(), proven(0));
  }

  private synchronized boolean isFirstTimeBehind(NodeConnection node) {
    return leftBehind.add(node);
  }
}
