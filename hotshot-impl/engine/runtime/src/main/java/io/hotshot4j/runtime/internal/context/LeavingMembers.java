package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.transport.PeerId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Decides which former members the transport still admits. Only a leaver knows whether it may
 * leave, and a thief of its key would never say so. A key therefore stays admitted for a fixed time
 * after its removal, and beyond that while this node takes over its blocks. Thread-safe.
 */
public final class LeavingMembers {
  /** How long after the last block of its epoch a former member is admitted in any case. */
  static final Duration AFTER_REMOVAL = Duration.ofDays(7);

  /** How long a former member stays admitted after this node last needed its blocks. */
  static final Duration AFTER_NEED = Duration.ofHours(1);

  private final Consumer<Set<PeerId>> transport;
  private final LongSupplier wallMillis;

  /** The time until which each former member is admitted. Guarded by this. */
  private final Map<PeerId, Long> deadlines = new HashMap<>();

  LeavingMembers(Consumer<Set<PeerId>> transport, LongSupplier wallMillis) {
    this.transport = transport;
    this.wallMillis = wallMillis;
  }

  /** Handles the end of an epoch whose last block has this timestamp. */
  synchronized void onEnd(Committee before, Committee next, long timestampMillis) {
    for (Member member : before.members()) {
      deadlines.put(member.key().toPeerId(), timestampMillis + AFTER_REMOVAL.toMillis());
    }
    next.members().forEach(member -> deadlines.remove(member.key().toPeerId()));
    dropExpired();
    report();
  }

  /** Keeps a former member admitted, because this node is fetching its blocks or payloads. */
  public synchronized void need(PeerId former) {
    boolean wasAdmitted = deadlines.containsKey(former);
    deadlines.merge(former, wallMillis.getAsLong() + AFTER_NEED.toMillis(), Math::max);
    if (!wasAdmitted) {
      report();
    }
  }

  /** Ends the admissions whose time has passed. Call this regularly once an epoch has ended. */
  public synchronized void expire() {
    if (dropExpired()) {
      report();
    }
  }

  private boolean dropExpired() {
    long now = wallMillis.getAsLong();
    return deadlines.values().removeIf(deadline -> deadline < now);
  }

  private void report() {
    transport.accept(Set.copyOf(deadlines.keySet()));
  }
}
