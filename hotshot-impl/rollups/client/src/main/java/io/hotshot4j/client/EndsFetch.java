package io.hotshot4j.client;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.View;
import io.hotshot4j.light.EpochFollower;
import io.hotshot4j.light.FinalityVerifier;
import java.net.URI;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Fetches from one node, page by page, the proofs of how epochs ended ({@link EpochEnd}), from
 * which a verifier learns each next committee. Each page must bring a valid new proof, and the node
 * has a limited time for all pages together.
 */
final class EndsFetch {
  /** The target epoch that makes a fetch continue through all epochs that the node has. */
  static final Epoch ALL = new Epoch(View.MAX_VALUE);

  /**
   * The size limit of one response with end-of-epoch proofs. A node closes a page after 1 MiB, and
   * one proof takes less than that even for the largest committee.
   */
  private static final int PAGE_BYTES = 8 << 20;

  private static final int PAGE_ENDS = 64;

  /**
   * The time limit for all pages of a fetch together, as a multiple of the limit for one response.
   */
  private static final int RESPONSE_TIMES = 6;

  private final URI uri;
  private final Connections connections;
  private final FinalityVerifier verifier;
  private final EpochFollower follower;
  private final Epoch target;
  private final Duration responseTime;
  private final LongSupplier nanos;

  /** The time left for all pages. Only waiting for the node counts, not the verification. */
  private Duration timeLeft;

  EndsFetch(
      URI uri,
      Connections connections,
      FinalityVerifier verifier,
      Epoch target,
      ClientTimeouts timeouts,
      LongSupplier nanos) {
    this.nanos = nanos;
    this.uri = uri;
    this.connections = connections;
    this.verifier = verifier;
    this.follower = verifier.follow();
    this.target = target;
    this.responseTime = timeouts.answer();
    this.timeLeft = responseTime.multipliedBy(RESPONSE_TIMES);
  }

  /**
   * Fetches end-of-epoch proofs until the verifier knows epoch {@code target}, or the node has no
   * more that this release can verify. Fails with a {@link NodeFault} if the verifier has a trusted
   * checkpoint and the proofs do not reach it.
   */
  void run() {
    boolean hasMore;
    do {
      hasMore = nextPage();
    } while (hasMore && !verifier.knows(target));
    if (!verifier.knows(Epoch.FIRST)) {
      throw NodeFault.of(
          "the node's ends of epochs do not reach the checkpoint: it is behind, or the checkpoint"
              + " is not the last block of an epoch of this network");
    }
  }

  private boolean nextPage() {
    if (timeLeft.isNegative()) {
      throw NodeFault.of(
          "the ends of epochs took more than "
              + responseTime.multipliedBy(RESPONSE_TIMES).toMillis()
              + " ms");
    }
    Epoch from = follower.next();
    long askedAt = nanos.getAsLong();
    Answer answer =
        connections.send(
            NodeConnection.request(uri, "node/epoch-ends/" + from), PAGE_BYTES, responseTime);
    timeLeft = timeLeft.minusNanos(nanos.getAsLong() - askedAt);
    return NodeConnection.decode(NodeConnection.successful(answer), page -> take(from, page));
  }

  /**
   * Verifies the end-of-epoch proofs of one page, and adds them to the verifier. Returns whether
   * there are more to fetch.
   */
  private boolean take(Epoch from, Bytes page) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(page);
    long latest = reader.counter("latest epoch");
    int count = reader.count(PAGE_ENDS, "number of ends");
    for (int i = 0; i < count; i++) {
      if (!follower.canContinue() && verifier.knows(Epoch.FIRST)) {
        return false; // The node is not at fault for having a newer release.
      }
      EpochEnd end = EpochEnd.decode(reader.bytes(reader.remaining(), "length of an end"));
      if (end.epoch().value() != from.value() + i) {
        throw NodeFault.of("the node sent the " + end + " for epoch " + (from.value() + i));
      }
      follower
          .add(end)
          .ifPresent(objection -> {
            throw NodeFault.of(objection);
          });
    }
    reader.end();
    return count > 0 && from.value() + count < latest;
  }
}
