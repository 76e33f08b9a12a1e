package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.relay.RelayEnvelope.Greeting;
import io.hotshot4j.transport.tcp.internal.relay.RelayEnvelope.Kind;
import io.hotshot4j.transport.tcp.internal.relay.RelayEnvelope.Sealed;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The relayed paths to one member, and the choice among them. Frames take the responsive relay
 * whose last failure is the oldest, so a faulty relay cannot displace one that works.
 */
final class RelayFailoverSelector {
  private static final int REPORT_TICKS = 3;

  /** How long a member's report that it needs a relay stays in effect. */
  private static final int NEED_TICKS = 15;

  /**
   * The ticks for which this node keeps looking for a better relay after the one in use has lost or
   * delayed a message.
   */
  private static final int DISTRUST_TICKS = 300;

  private static final int RELAYS_PER_ROUND = 4;
  private static final int QUICK_ROUNDS = 8;
  private static final int QUICK_ROUND_TICKS = 3;
  private static final int SLOW_ROUND_TICKS = 10;

  private final PeerId member;
  private final RelayPathMeshAccess mesh;
  private final Function<PeerId, RelayedPeerSession> newPath;
  private final Map<PeerId, RelayedPeerSession> paths = new LinkedHashMap<>();
  private final Map<PeerId, Long> failedAt = new HashMap<>();

  // The relays through which a handshake message (greeted) or a delivery report (answered) was
  // answered in this tick. Each relay gets at most one answer of each kind per tick.
  private final Set<PeerId> greeted = new HashSet<>();
  private final Set<PeerId> answered = new HashSet<>();

  private @Nullable RelayedPeerSession current;
  private boolean isMissing;
  private long neededUntil;
  private int turn;
  private int rounds;
  private long nextRound;

  /**
   * Creates a selector whose search for a relay begins at index {@code turn} of the list of relays,
   * so that not all members choose the same relay.
   */
  RelayFailoverSelector(
      PeerId member,
      RelayPathMeshAccess mesh,
      Function<PeerId, RelayedPeerSession> newPath,
      int turn) {
    this.member = member;
    this.mesh = mesh;
    this.newPath = newPath;
    this.turn = turn;
  }

  Optional<RelayedPeerSession> current() {
    return Optional.ofNullable(current);
  }

  boolean isIdle() {
    return !isMissing && paths.isEmpty();
  }

  void tick(boolean isMissingNow, List<PeerId> relays, long now) {
    isMissing = isMissingNow;
    greeted.clear();
    answered.clear();
    failedAt.keySet().removeIf(relay -> !mesh.isMember(relay));
    for (RelayedPeerSession path : List.copyOf(paths.values())) {
      boolean isInUse = path.equals(current);
      if (path.isExpired(now) || !mesh.isRelay(path.relay()) || isDisplaced(path)) {
        close(path, now);
      } else if (path.tick(isInUse, now) || isInUse && path.isSilent(now)) {
        failedAt.put(path.relay(), now);
      }
    }
    boolean isNeeded = isMissing || now < neededUntil;
    current = isNeeded ? best(now) : null;
    if (isNeeded && (current == null || lastFailure(current, now) > now - DISTRUST_TICKS)) {
      search(relays, now);
    } else {
      rounds = 0;
      nextRound = 0;
    }
    for (RelayedPeerSession path : paths.values()) {
      if (now % REPORT_TICKS == 0 && (path.equals(current) || path.awaitsBulk(now))) {
        report(path, true, now);
      }
    }
  }

  private boolean isDisplaced(RelayedPeerSession path) {
    return path.contact().filter(this::isDisplaced).isPresent();
  }

  private boolean isDisplaced(PeerSharedSecret peerSecret) {
    return mesh.hasOtherProcess(member, peerSecret.certificate().process());
  }

  private void close(RelayedPeerSession path, long now) {
    paths.remove(path.relay());
    if (path.equals(current)) {
      failedAt.put(path.relay(), now);
      current = null;
    }
  }

  private @Nullable RelayedPeerSession best(long now) {
    RelayedPeerSession best = current;
    for (RelayedPeerSession path : paths.values()) {
      if (path.isUsable() && (best == null || lastFailure(path, now) < lastFailure(best, now))) {
        best = path;
      }
    }
    return best;
  }

  private long lastFailure(RelayedPeerSession path, long now) {
    return path.isSilent(now) ? now : failedAt.getOrDefault(path.relay(), Long.MIN_VALUE);
  }

  private void search(List<PeerId> relays, long now) {
    if (now < nextRound || relays.isEmpty()) {
      return;
    }
    rounds = Math.min(rounds + 1, QUICK_ROUNDS);
    nextRound = now + (rounds < QUICK_ROUNDS ? QUICK_ROUND_TICKS : SLOW_ROUND_TICKS);
    for (int left = Math.min(RELAYS_PER_ROUND, relays.size()); left > 0; left--) {
      turn = Math.floorMod(turn + 1, relays.size());
      PeerId relay = relays.get(turn);
      if (!relay.equals(member)) {
        RelayedPeerSession path = paths.computeIfAbsent(relay, newPath);
        if (path.isUsable()) {
          report(path, true, now);
        }
        if (!path.isUsable() || path.isSilent(now)) {
          path.greet(true);
        }
      }
    }
  }

  private void report(RelayedPeerSession path, boolean asks, long now) {
    path.report(asks, isMissing, mesh.topics(), now);
  }

  void onGreeting(PeerId relay, PeerSharedSecret peerSecret, Greeting greeting, long now) {
    if (isDisplaced(peerSecret) || !greeted.add(relay)) {
      return;
    }
    Hash nonce = greeting.nonce();
    RelayedPeerSession path = paths.computeIfAbsent(relay, newPath);
    boolean isReplaced = !path.meet(peerSecret, nonce);
    if (isReplaced) {
      // Replace the path: the member has restarted, or has closed its end. A relay that fakes this
      // harms only its own path.
      close(path, now);
      path = paths.computeIfAbsent(relay, newPath);
      path.meet(peerSecret, nonce);
    }
    if (greeting.asks() || isReplaced) {
      path.greet(false);
    }
    report(path, true, now);
  }

  void onSealed(PeerId relay, Sealed sealed, long now) throws DecodeException {
    RelayedPeerSession path = paths.get(relay);
    if (path == null || !path.accept(sealed)) {
      return;
    }
    if (sealed.kind() != Kind.REPORT) {
      mesh.deliver(member, sealed.payload());
      return;
    }
    RelayPathAck report = RelayPathAck.decode(sealed.payload());
    path.onReport(report, now);
    if (report.needsRelay()) {
      neededUntil = now + NEED_TICKS;
    }
    if (report.asks() && answered.add(relay)) {
      report(path, false, now);
    }
  }
}
