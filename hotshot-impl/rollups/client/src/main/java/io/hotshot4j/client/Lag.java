package io.hotshot4j.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the node from which a stream reads may be lagging, because another node has claimed
 * for a while to have the next block. A claim proves nothing, so the stream then asks the other
 * node for the block. A node that delivers many bytes is not suspected, because a consumer is
 * always behind while it catches up.
 *
 * <p>Used only on the thread that reads the stream.
 */
final class Lag {
  /**
   * The number of bytes that clear the node in use of lagging, if it delivers them after another
   * node has claimed to be ahead.
   */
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

  /** Discards the height that another node has claimed, because the client has switched nodes. */
  void forget() {
    claim = null;
  }

  /**
   * Returns another node that has claimed to have block {@code next} for longer than the lag limit
   * while the node in use has not delivered it, if there is one.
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

  /**
   * Asks one other node for its height, a different one each time, or records the answer to the
   * previous question if it is at least {@code next}.
   */
  private void learn(long next, long takenNanos) {
    long now = System.nanoTime();
    Question asked = question;
    if (asked == null || now - asked.askedAt() > maxLagNanos) {
      question =
          failover.other().map(node -> new Question(node, node.heightLater(), now)).orElse(null);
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
