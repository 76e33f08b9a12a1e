package io.hotshot4j.core;

import io.hotshot4j.core.internal.SlowLinkTransitTime;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.transport.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Measures how long large answers take to reach this node. If even the fastest supplier is slow,
 * the node's own link is the cause, and asking another supplier would only add to its queue.
 *
 * <p>The times count only if their suppliers include an honest one, so faulty members cannot
 * lengthen a wait by answering late.
 */
final class ResponseTimeEstimator {
  /**
   * The minimum size of an answer whose time is measured. A shorter answer may overtake queued
   * data, and is cheap to fetch twice.
   */
  static final int MIN_BYTES = 16 << 10;

  /** A measurement counts for this long, unless its supplier answers again. */
  static final long MEMORY_NANOS = 4 * SlowLinkTransitTime.MAX_NANOS;

  /**
   * The maximum number of unanswered requests that are tracked. Beyond it, the oldest is evicted.
   */
  static final int CAPACITY = 256;

  private final ToLongFunction<PeerId> stake;
  private final LongSupplier oneHonest;

  /** When each unanswered request was first sent. */
  private final SequencedMap<SentRequest, Long> askedNanos = new LinkedHashMap<>();

  private final Map<PeerId, Sample> latest = new LinkedHashMap<>();

  private record SentRequest(PeerId peer, Message request) {}

  private record Sample(long bytes, long tookNanos, long atNanos) {}

  ResponseTimeEstimator(ToLongFunction<PeerId> stake, LongSupplier oneHonest) {
    this.stake = stake;
    this.oneHonest = oneHonest;
  }

  void onRequest(PeerId peer, Message request, long nowNanos) {
    askedNanos.putIfAbsent(new SentRequest(peer, request), nowNanos);
    if (askedNanos.size() > CAPACITY) {
      askedNanos.pollFirstEntry();
    }
  }

  /** Records an answer, whether or not it is still needed. */
  void onAnswer(PeerId peer, Message request, long bytes, long nowNanos) {
    Long since = askedNanos.remove(new SentRequest(peer, request));
    if (since != null && bytes >= MIN_BYTES) {
      latest.put(peer, new Sample(bytes, nowNanos - since, nowNanos));
    }
  }

  /**
   * Stops tracking all range requests to a peer that has answered one without blocks, because an
   * empty answer does not identify its request.
   */
  void onEmptyRange(PeerId peer) {
    askedNanos
        .keySet()
        .removeIf(asked -> asked.peer().equals(peer) && asked.request() instanceof RangeRequest);
  }

  /** Forgets the requests to a peer that has connected or disconnected, because they are lost. */
  void forget(PeerId peer) {
    askedNanos.keySet().removeIf(asked -> asked.peer().equals(peer));
  }

  /**
   * Returns the minimum time to wait for an answer: twice the time of the fastest supplier, or 0
   * unless the measured suppliers include an honest one. The result is at most the estimated
   * transit time of the measured answers, because an outage makes answers late too.
   */
  long waitNanos(long nowNanos) {
    if (latest.isEmpty()) {
      return 0; // The common case.
    }
    latest.values().removeIf(sample -> nowNanos - sample.atNanos() >= MEMORY_NANOS);
    long weight = 0;
    long bytes = 0;
    long wait = Long.MAX_VALUE;
    for (Map.Entry<PeerId, Sample> each : latest.entrySet()) {
      weight += stake.applyAsLong(each.getKey());
      bytes += each.getValue().bytes();
      wait = Math.min(wait, 2 * each.getValue().tookNanos());
    }
    return weight >= oneHonest.getAsLong() ? Math.min(wait, SlowLinkTransitTime.nanos(bytes)) : 0;
  }
}
