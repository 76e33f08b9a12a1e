package io.hotshot4j.client;

import io.hotshot4j.support.internal.thread.FutureFailures;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A stream's request for blocks, pending or answered, and how long the node has taken. */
final class Request {
  private final NodeConnection node;
  private final Future<Optional<NodeConnection.Batch>> answer;
  private final long askedAt = System.nanoTime();

  /** The time of the answer in nanoseconds, or 0 until it arrives. */
  private volatile long answeredAt;

  /** Starts to fetch and verify blocks in the background. */
  Request(NodeConnection node, Connections connections, long namespace, long from, Duration wait) {
    this.node = node;
    this.answer =
        connections.startVerifying(() -> {
          try {
            return node.blocks(namespace, from, wait);
          } finally {
            answeredAt = System.nanoTime() | 1;
          }
        });
  }

  NodeConnection node() {
    return node;
  }

  long takenNanos() {
    long end = answeredAt;
    return (end == 0 ? System.nanoTime() : end) - askedAt;
  }

  /**
   * Waits for the answer.
   *
   * @throws TimeoutException if it is not there in time
   * @throws NodeFault if the node failed
   * @throws CancellationException if nobody wants it any more
   */
  Optional<NodeConnection.Batch> await(long nanos) throws InterruptedException, TimeoutException {
    try {
      return answer.get(Math.max(0, nanos), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      Throwable cause = FutureFailures.cause(e);
      if (cause instanceof NodeFault || cause instanceof CancellationException) {
        throw (RuntimeException) cause;
      }
      throw new IllegalStateException(
          "the client failed while processing a response from " + node, cause);
    }
  }

  void cancel() {
    answer.cancel(true);
  }
}
