package io.hotshot4j.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Suspects the node in use of being behind if another one claims to have had the next block for a
 * while. A claim proves nothing, so the other one is then asked for the block. A node that delivers
 * many bytes is not suspected, because a consumer is always behind while it catches up.
 *
 * <p>Threads: that of the stream.
 */
final class Lag {
  /** A node that delivers this many bytes in the period is not suspected. */
  private static final long MIN_BYTES = 256 * 1024;

  private final FailoverList failover;
  private final long maxLagNanos;

  /** The total time that the node in use has taken to answer, in nanoseconds. */
  private long taken;

  private long received;

  private @Nullable Question question;
  private @Nullable Claim claim;

  private record Question(NodeConnection node, CompletableFuture<Long> height, long askedAt) {}

  private record Claim(NodeConnection node, long height, long taken, long received) {}

  Lag(FailoverList failover, ClientTimeouts timeouts) {
    this.failover = failover;
    this.maxLagNanos = timeouts.lag().toNanos();
  }

  /** Records the duration and size of a response or a failure of the node in use. */
  void answered(long takenNanos, int bytes) {
    taken += takenNanos;
    received += bytes;
  }

  /** Discards the other node's claim, because the client has switched nodes. */
  void forget() {
    claim = null;
  }

  /**
   * Returns another node that has claimed the next block for too long, if there is one.
   *
   * @param next height of the block that is waited for
   * @param takenNanos how long the node in use has taken for its current request
   */
  Optional<NodeConnection> suspicion(long next, long takenNanos) {
    Claim known = claim;
    if (known == null) {
      learn(next, takenNanos);
      return Optional.empty();
    }
    if (next > known.height() || received - known.received() >= MIN_BYTES) {
      claim = null;
      return Optional.empty();
    }
    if (taken + takenNanos - known.taken() < maxLagNanos) {
      return Optional.empty();
    }
    claim = null;
    return Optional.of(known.node());
  }

  /** Asks the other nodes in turn for their height, one each time. */
  private void learn(long next, long takenNanos) {
    long now = System.nanoTime();
    Question asked = question;
    if (asked == null || now - asked.askedAt() > maxLagNanos) {
      question = failover.other().map(node -> new Question(node, node.height(), now)).orElse(null);
    } else if (asked.height().isDone() && !asked.height().isCompletedExceptionally()) {
      long height = asked.height().join();
      if (height >= next) {
        claim = new Claim(asked.node(), height, taken + takenNanos, received);
      }
    }
  }

  /** Returns how long another node may have a block before the one in use counts as lagging. */
  long maxMillis() {
    return TimeUnit.NANOSECONDS.toMillis(maxLagNanos);
  }
}
