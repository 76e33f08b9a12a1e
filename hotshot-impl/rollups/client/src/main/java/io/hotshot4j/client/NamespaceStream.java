package io.hotshot4j.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A verified stream of a namespace's final transactions. It is complete, ordered and free of
 * duplicates, even across node failovers. Store {@link NamespaceBlocks#until} together with the
 * results of processing the blocks, and resume from it after a restart.
 *
 * <p>The next blocks are prefetched while the consumer processes the current ones. One thread at a
 * time may wait for blocks. Any thread may close the stream, which ends the wait.
 */
public final class NamespaceStream implements AutoCloseable {
  private static final long NANOS_BETWEEN_LOOKS = Duration.ofMillis(250).toNanos();

  private static final long NANOS_BETWEEN_POLLS = Duration.ofMillis(20).toNanos();

  private final long namespace;
  private final Connections connections;
  private final FailoverList failover;
  private final ClientTimeouts timeouts;
  private final Lag lag;
  private final Consumer<NamespaceBlocks> onVerified;

  /** The height of the first block that has not been returned yet. */
  private long next;

  private int failures;
  private @Nullable ClientException unreadable;
  private long pausedUntil = System.nanoTime();
  private volatile @Nullable Request request;
  private volatile boolean closed;

  NamespaceStream(
      long namespace,
      long from,
      Connections connections,
      FailoverList failover,
      ClientTimeouts timeouts,
      Consumer<NamespaceBlocks> onVerified) {
    if (from < 0) {
      throw new IllegalArgumentException(
          "a stream must start at height 0 or above, not at " + from);
    }
    this.namespace = namespace;
    this.next = from;
    this.connections = connections;
    this.failover = failover;
    this.timeouts = timeouts;
    this.lag = new Lag(failover, timeouts);
    this.onVerified = onVerified;
  }

  /**
   * Returns the next blocks, waiting for them if necessary.
   *
   * @throws IllegalStateException if the stream or its client is closed, before or during the wait
   * @throws UpgradeRequiredException if the next block uses an unknown protocol version
   * @throws ClientException if the network has a DA committee, the next block predates protocol
   *     version 3, and no node proves that the namespace is absent from it
   */
  public NamespaceBlocks next() throws InterruptedException {
    while (true) {
      Optional<NamespaceBlocks> blocks = next(Duration.ofHours(1));
      if (blocks.isPresent()) {
        return blocks.get();
      }
    }
  }

  /**
   * Returns the next blocks, or empty if none arrive within the given time.
   *
   * @throws IllegalStateException if the stream or its client is closed, before or during the wait
   * @throws UpgradeRequiredException if the next block uses an unknown protocol version
   * @throws ClientException if the network has a DA committee, the next block predates protocol
   *     version 3, and no node proves that the namespace is absent from it
   */
  public Optional<NamespaceBlocks> next(Duration timeout) throws InterruptedException {
    return nextBatch(timeout).map(NodeConnection.Batch::blocks);
  }

  Optional<NodeConnection.Batch> nextBatch(Duration timeout) throws InterruptedException {
    long begin = System.nanoTime();
    long limit = timeout.compareTo(Duration.ofDays(1)) > 0 ? Long.MAX_VALUE / 2 : timeout.toNanos();
    while (true) {
      requireOpen();
      long left = limit - (System.nanoTime() - begin);
      Optional<NodeConnection.Batch> blocks = attempt(Math.min(left, NANOS_BETWEEN_LOOKS));
      if (blocks.isPresent() || left <= 0) {
        return blocks;
      }
    }
  }

  private void requireOpen() {
    if (closed || connections.isClosed()) {
      throw new IllegalStateException("the " + (closed ? "stream" : "client") + " is closed");
    }
  }

  /**
   * Waits up to {@code nanos} for a retry delay to end or for the node to answer, and returns any
   * new blocks.
   */
  private Optional<NodeConnection.Batch> attempt(long nanos) throws InterruptedException {
    long pause = pausedUntil - System.nanoTime();
    if (pause > 0) {
      connections.pause(Math.min(pause, nanos));
      return Optional.empty();
    }
    Request asked = request == null ? ask(failover.inUse()) : request;
    try {
      Optional<NodeConnection.Batch> answer = asked.await(nanos);
      request = null;
      lag.answered(asked.takenNanos(), answer.map(NodeConnection.Batch::bytes).orElse(0));
      if (answer.isPresent()) {
        return Optional.of(take(answer.get()));
      }
      if (asked.takenNanos() < NANOS_BETWEEN_POLLS) {
        pausedUntil =
            System.nanoTime() + NANOS_BETWEEN_POLLS; // The node did not wait; avoid a busy loop.
      }
      return compare(asked.node(), 0);
    } catch (TimeoutException _) {
      return compare(asked.node(), asked.takenNanos());
    } catch (NodeFault e) {
      request = null;
      if (e.needsUpgrade()) {
        throw new UpgradeRequiredException(asked.node().uri(), e);
      }
      lag.answered(asked.takenNanos(), 0);
      fail(asked.node(), e);
      return Optional.empty();
    } catch (CancellationException _) {
      request = null;
      return Optional.empty(); // Closed, which the caller finds out.
    }
  }

  private Request ask(NodeConnection node) {
    Request asked = new Request(node, connections, namespace, next, timeouts.poll());
    request = asked;
    return asked;
  }

  /**
   * Advances past a verified batch, and prefetches the next blocks while the consumer processes it.
   */
  private NodeConnection.Batch take(NodeConnection.Batch batch) {
    onVerified.accept(batch.blocks());
    next = batch.blocks().until();
    failures = 0;
    unreadable = null;
    if (!closed) {
      ask(failover.inUse());
    }
    return batch;
  }

  boolean hasDaCommittee() {
    return failover.inUse().settled().network().hasDaCommittee();
  }

  private void fail(NodeConnection node, NodeFault fault) {
    if (fault.isUnreadable()) {
      unreadable = new ClientException(node.uri(), fault.reason(), fault);
    }
    failover.leave(node, fault.reason());
    lag.forget();
    failures++;
    if (failures % failover.size() == 0) {
      Duration pause = timeouts.pause(failures / failover.size() - 1);
      failover.allFailed(pause);
      pausedUntil = System.nanoTime() + pause.toNanos();
      if (unreadable != null) {
        throw unreadable;
      }
    }
  }

  /**
   * Switches to another node if that one delivers the next block, for which the node in use is
   * late. Returns the blocks that it delivered.
   */
  private Optional<NodeConnection.Batch> compare(NodeConnection used, long takenNanos)
      throws InterruptedException {
    Optional<NodeConnection> suspicion = lag.suspicion(next, takenNanos);
    if (suspicion.isEmpty()) {
      return Optional.empty();
    }
    NodeConnection other = suspicion.get();
    Request asked = new Request(other, connections, namespace, next, Duration.ZERO);
    try {
      Optional<NodeConnection.Batch> answer = asked.await(timeouts.lag().toNanos());
      if (answer.isEmpty()) {
        return Optional.empty();
      }
      failover.leave(
          used,
          other,
          "the node is lagging: %s has had block %d for more than %d ms"
              .formatted(other, next, lag.maxMillis()));
      cancelRequest();
      return Optional.of(take(answer.get()));
    } catch (TimeoutException | NodeFault | CancellationException _) {
      asked.cancel();
      return Optional.empty(); // The other node did not prove its claim, so do not switch.
    }
  }

  private void cancelRequest() {
    Request asked = request;
    if (asked != null) {
      asked.cancel();
    }
  }

  @Override
  public void close() {
    closed = true;
    cancelRequest();
  }
}
