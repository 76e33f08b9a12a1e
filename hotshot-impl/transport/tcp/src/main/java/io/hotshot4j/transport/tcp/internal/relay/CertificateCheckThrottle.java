package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.transport.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Rate-limits the verification of certificates. Relays are served round-robin, and so are the
 * members behind each, so neither a faulty relay nor a faulty member can starve another's
 * handshake.
 */
final class CertificateCheckThrottle {
  static final int PER_TICK = 4;

  private final Map<PeerId, Map<PeerId, Runnable>> waiting = new LinkedHashMap<>();
  private int left = PER_TICK;

  /**
   * Runs a certificate verification now, or queues it if the rate limit is reached. It replaces any
   * queued one for the same relay and member.
   */
  void add(PeerId relay, PeerId member, Runnable verification) {
    waiting.computeIfAbsent(relay, _ -> new LinkedHashMap<>()).put(member, verification);
    run();
  }

  void tick() {
    left = PER_TICK;
    run();
  }

  private void run() {
    while (left > 0 && !waiting.isEmpty()) {
      left--;
      Map.Entry<PeerId, Map<PeerId, Runnable>> relay = RoundRobinEntries.takeFirst(waiting);
      Runnable verification = RoundRobinEntries.takeFirst(relay.getValue()).getValue();
      if (!relay.getValue().isEmpty()) {
        waiting.put(relay.getKey(), relay.getValue());
      }
      verification.run();
    }
  }
}
