package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.verify.RejectedFrameCounter;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import java.time.Duration;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides whose transactions enter the pool, on every transport: those of members, of the next
 * committee of a pending membership change, and of observers that the transport allows to submit. A
 * removed key may only hand over its backlog, for a short time. Any thread.
 */
public final class SubmitterPolicy {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(SubmitterPolicy.class);

  /** How long after the last block of its epoch a removed member may hand over transactions. */
  public static final Duration HANDOVER = Duration.ofMinutes(10);

  private static final int MAX_LOGGED = 1_024;
  private static final long LOG_PAUSE_NANOS = 1_000_000_000L;

  private final EpochTable epochs;
  private final PeersTreatedAsMembers members;
  private final Transport transport;
  private final RejectedFrameCounter rejectedFrameCounter;
  private final Scheduling clocks;
  private final Map<PeerId, Removal> removals = new ConcurrentHashMap<>();

  /**
   * The removed members that have announced that they forward only the transactions that they
   * accepted as members.
   */
  private final Set<PeerId> handingOver = ConcurrentHashMap.newKeySet();

  // Guarded by this.
  private final Set<PeerId> logged = new HashSet<>();
  private long loggedNanos;

  /** A key's last epoch, and the timestamp of the block that ended it. */
  public record Removal(Epoch epoch, long millis) {
    /**
     * Returns whether the time in which the removed member may still forward its pending
     * transactions has passed.
     */
    public boolean isOverAt(long nowMillis) {
      return nowMillis - millis > HANDOVER.toMillis();
    }

    @Override
    public String toString() {
      return "was removed from the committee at the end of epoch " + epoch;
    }
  }

  /**
   * Creates the filter. Must be called before the stored epoch ends are loaded, because it learns
   * of removals from them.
   */
  SubmitterPolicy(
      EpochTable epochs,
      PeersTreatedAsMembers members,
      Transport transport,
      RejectedFrameCounter rejectedFrameCounter,
      Scheduling clocks) {
    this.epochs = epochs;
    this.members = members;
    this.transport = transport;
    this.rejectedFrameCounter = rejectedFrameCounter;
    this.clocks = clocks;
    this.loggedNanos = clocks.nanoTime() - LOG_PAUSE_NANOS;
    epochs.onEnd(this::onEnd);
  }

  private void onEnd(EpochEnd end) {
    Committee next = end.next().committee();
    Removal removal = new Removal(end.epoch(), end.block().header().timestampMillis());
    for (Member each :
        epochs.history().membership(end.epoch()).orElseThrow().committee().members()) {
      if (next.indexOf(each.key()).isEmpty()) {
        handingOver.remove(each.key().toPeerId());
        removals.put(each.key().toPeerId(), removal);
      }
    }
    next.members().forEach(each -> removals.remove(each.key().toPeerId()));
  }

  /**
   * Returns when a key was removed from the committee, unless it is a member again or a pending
   * change adds it back.
   */
  public Optional<Removal> removal(PeerId key) {
    // Trust the pending change only if the replica is in the latest epoch. A lagging replica
    // still has the members and the changes of a past epoch.
    return Optional.ofNullable(removals.get(key))
        .filter(_ -> !members.isNamed(key) || !epochs.current().epoch().equals(epochs.latest()));
  }

  /**
   * Returns whether the transactions that a peer forwards may enter the pool. A removed key must
   * first send an empty forward, which announces that it sends only what it accepted as a member.
   */
  public boolean admit(PeerId from, boolean isEmpty) {
    Removal removal = removal(from).orElse(null);
    if (removal != null) {
      if (removal.isOverAt(clocks.wallMillis())) {
        return refuse(from, removal.toString());
      }
      // Not a fault: the peer may not know of its removal yet.
      return isEmpty ? handingOver.add(from) : handingOver.contains(from);
    }
    if (members.contains(from)) {
      return true;
    }
    if (!allowsObserver(from)) {
      return refuse(from, "is neither a member nor an observer that may submit");
    }
    logOnce(from);
    return true;
  }

  /** Returns whether a peer that is no member may send data of its own. */
  public boolean allowsObserver(PeerId peer) {
    return transport.maySubmit(peer) && removal(peer).isEmpty();
  }

  /** Returns why the members would not take transactions from this node, if it is an observer. */
  public Optional<String> problemOf(PeerId self) {
    // Ignore the problem if this node is a member: a lagging member may mistake a new one for an
    // observer.
    Optional<String> problem = transport.submissionProblem();
    return problem.isEmpty() || members.contains(self) ? Optional.empty() : problem;
  }

  private boolean refuse(PeerId from, String why) {
    rejectedFrameCounter.add(
        from,
        "transactions from key " + hex(from) + ", which " + why,
        "If it is your observer, admit it ("
            + SettingName.PEER_OBSERVERS
            + ") with a key that never was a member. Otherwise remove it from the peers, or deny"
            + " its key");
    return false;
  }

  private synchronized void logOnce(PeerId observer) {
    long now = clocks.nanoTime();
    if (now - loggedNanos >= LOG_PAUSE_NANOS && logged.add(observer)) {
      loggedNanos = now;
      LOG.get().info("accepting transactions from the observer with key {}", hex(observer));
      if (logged.size() > MAX_LOGGED) {
        logged.clear();
      }
    }
  }

  private static String hex(PeerId key) {
    return HexFormat.of().formatHex(key.toByteArray());
  }
}
