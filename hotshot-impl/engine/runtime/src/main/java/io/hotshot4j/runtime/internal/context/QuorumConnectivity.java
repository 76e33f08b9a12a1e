package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.runtime.internal.event.EventStream;
import io.hotshot4j.support.internal.time.LongWaitLogger;
import io.hotshot4j.transport.PeerId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Tracks whether the reachable members are a quorum, and any problem that the transport reports.
 * Changes go to the log and to subscribers. Any thread.
 */
public final class QuorumConnectivity {
  private final PeerId self;
  private final EventStream events;
  private final NodeEventReporter reporter;
  private final LongWaitLogger waiting;
  private final LongSupplier nanoClock;

  // Guarded by this.
  private final Map<PeerId, Long> stakes = new HashMap<>();
  private long quorum;
  private long weight;
  private boolean connected;
  private long changedNanos;
  private Optional<String> problem = Optional.empty();

  /** Starts with no reachable peers. */
  QuorumConnectivity(
      Committee committee,
      PublicKey self,
      EventStream events,
      NodeEventReporter reporter,
      LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.changedNanos = nanoClock.getAsLong();
    this.self = self.toPeerId();
    this.events = events;
    this.reporter = reporter;
    this.waiting = reporter.waitLog();
    count(committee, Set.of());
    this.connected = weight >= quorum;
  }

  /**
   * Switches to another committee, and recounts the reachable stake from the peers that are
   * present.
   */
  public synchronized void setCommittee(Committee committee, Set<PeerId> present) {
    count(committee, present);
    update(problem);
  }

  private void count(Committee committee, Set<PeerId> present) {
    stakes.clear();
    committee.members().forEach(member -> stakes.put(member.key().toPeerId(), member.stake()));
    quorum = committee.quorum();
    weight = stakes.getOrDefault(self, 0L);
    stakes.remove(self);
    weight += present.stream().mapToLong(peer -> stakes.getOrDefault(peer, 0L)).sum();
  }

  /** A peer has connected or disconnected. Called only when its presence changes. */
  public synchronized void onPeer(PeerId peer, boolean isPresent) {
    Long stake = stakes.get(peer);
    if (stake != null) {
      weight += isPresent ? stake : -stake;
      update(problem);
    }
  }

  /** Records the problem that the transport reports, if any. */
  public synchronized void onProblem(Optional<String> what) {
    update(what);
  }

  private void update(Optional<String> what) {
    boolean now = weight >= quorum;
    if (now == connected && what.equals(problem)) {
      return;
    }

    if (now != connected) {
      changedNanos = nanoClock.getAsLong();
    }
    connected = now;
    problem = what;
    log();
    events.publish(number -> new NodeEvent.ConnectionChanged(number, now, what));
  }

  /** Logs the present state if it is new, or if it has lasted. Must be called regularly. */
  public synchronized void log() {
    if (!connected) {
      waiting.warn(
          "not connected: "
              + reachable()
              + ", but a quorum needs "
              + quorum
              + problem.map(why -> "; " + why).orElse("")
              + ". Start any member that is down");
    } else if (waiting.end()) {
      reporter.info("connected: " + reachable());
    }
  }

  private String reachable() {
    return "members with a total stake of " + weight + " are reachable";
  }

  public synchronized boolean isConnected() {
    return connected;
  }

  /** Returns for how long no quorum has been reachable, or 0 if one is. */
  public synchronized long disconnectedNanos() {
    return connected ? 0 : nanoClock.getAsLong() - changedNanos;
  }

  public synchronized Optional<String> problem() {
    return problem;
  }
}
