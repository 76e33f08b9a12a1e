package io.hotshot4j.runtime.internal.net;

import io.hotshot4j.core.internal.InFlightBytesEstimator;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.transport.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The answers that may not have reached their peers yet. A peer repeats its request while it waits,
 * and a second answer would only queue behind the first. Any thread.
 */
final class ResponsesInTransit {
  /**
   * The minimum length of a tracked answer. A shorter one is cheap to repeat, and may have changed,
   * as an empty range may.
   */
  static final int MIN_BYTES = 8 << 10;

  /** Beyond this many peers, or answers for one peer, the oldest is forgotten. */
  static final int CAPACITY = 128;

  private final LongSupplier nanoTime;

  /** Guarded by this. */
  private final Map<PeerId, Backlog> backlogs = new LinkedHashMap<>();

  /** The latest time at which an answer arrives, and how often it has been repeated. */
  private record Arrival(long nanos, int repetitions) {}

  private static final class Backlog {
    private final Map<Message, Arrival> arrivals = new LinkedHashMap<>();
    private final InFlightBytesEstimator bytes = new InFlightBytesEstimator(1);
  }

  ResponsesInTransit(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Records an answer, which arrives after the earlier ones for that peer. */
  synchronized void add(PeerId peer, Message request, int bytes) {
    // Snapshot answers are not tracked: a download requests again only the chunks that it has found
    // to be lost, and has a single source.
    if (bytes < MIN_BYTES || request instanceof SnapshotRequest) {
      return;
    }
    long now = nanoTime.getAsLong();
    Backlog backlog = backlogs.getOrDefault(peer, new Backlog());
    Arrival previous = backlog.arrivals.get(request);
    int repetitions = previous == null ? 0 : previous.repetitions() + 1;
    long latest = now + SlowLinkTransitTime.nanos(backlog.bytes.add(bytes, now), repetitions);
    putNewest(backlog.arrivals, request, new Arrival(latest, repetitions));
    putNewest(backlogs, peer, backlog);
  }

  private static <K, V> void putNewest(Map<K, V> map, K key, V value) {
    map.remove(key);
    map.put(key, value);
    if (map.size() > CAPACITY) {
      map.remove(map.keySet().iterator().next());
    }
  }

  /** Returns whether the answer to this request may be in transit. */
  synchronized boolean contains(PeerId peer, Message request) {
    Backlog backlog = backlogs.get(peer);
    Arrival arrival = backlog == null ? null : backlog.arrivals.get(request);
    return arrival != null && arrival.nanos() - nanoTime.getAsLong() > 0;
  }

  /** Forgets the answers for a peer that has connected or disconnected, because they are lost. */
  synchronized void forget(PeerId peer) {
    backlogs.remove(peer);
  }
}
