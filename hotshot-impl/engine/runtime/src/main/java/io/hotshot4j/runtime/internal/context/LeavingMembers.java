package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.types.Committee;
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
 * and number of blocks after its removal, and beyond that while this node takes over its blocks.
 * Thread-safe.
 */
public final class LeavingMembers {
  /** How long after the last block of its epoch a former member is admitted in any case. */
  static final Duration AFTER_REMOVAL = Duration.ofDays(7);

  /**
   * For how many further blocks it is admitted in any case. The time alone could pass while the
   * network is halted, when nobody can hand over anything.
   */
  static final long BLOCKS_AFTER_REMOVAL = 10_000;

  /** How long a former member stays admitted after this node last needed its blocks. */
  static final Duration AFTER_NEED = Duration.ofHours(1);

  /** An admission ends once both this time and this height have passed. */
  private record Deadline(long millis, long height) {
    Deadline orLater(Deadline other) {
      return new Deadline(Math.max(millis, other.millis), Math.max(height, other.height));
    }
  }

  private final Consumer<Set<PeerId>> transport;
  private final LongSupplier wallMillis;

  // Guarded by this.
  private final Map<PeerId, Deadline> deadlines = new HashMap<>();
  private long height;

  LeavingMembers(Consumer<Set<PeerId>> transport, LongSupplier wallMillis) {
    this.transport = transport;
    this.wallMillis = wallMillis;
  }

  /** Handles the end of an epoch whose last block has this height and timestamp. */
  synchronized void onEnd(Committee before, Committee next, long last, long timestampMillis) {
    var deadline =
        new Deadline(timestampMillis + AFTER_REMOVAL.toMillis(), last + BLOCKS_AFTER_REMOVAL);
    before.members().forEach(member -> deadlines.put(member.key().toPeerId(), deadline));
    next.members().forEach(member -> deadlines.remove(member.key().toPeerId()));
    dropExpired(last);
    report();
  }

  /** Keeps a former member admitted, because this node is fetching its blocks or payloads. */
  public synchronized void need(PeerId former) {
    boolean wasAdmitted = deadlines.containsKey(former);
    var deadline = new Deadline(wallMillis.getAsLong() + AFTER_NEED.toMillis(), 0);
    deadlines.merge(former, deadline, Deadline::orLater);
    if (!wasAdmitted) {
      report();
    }
  }

  /** Ends the admissions that have run out. Call this regularly once an epoch has ended. */
  public synchronized void expire(long decidedHeight) {
    if (dropExpired(decidedHeight)) {
      report();
    }
  }

  private boolean dropExpired(long decidedHeight) {
    height = Math.max(height, decidedHeight);
    long now = wallMillis.getAsLong();
    return deadlines.values().removeIf(end -> end.millis() < now && end.height() <= height);
  }

  private void report() {
    transport.accept(Set.copyOf(deadlines.keySet()));
  }
}
