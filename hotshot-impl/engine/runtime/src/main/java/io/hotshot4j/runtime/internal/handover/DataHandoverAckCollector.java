package io.hotshot4j.runtime.internal.handover;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.retrieval.StoredPayloadScanner;
import io.hotshot4j.runtime.internal.wire.PayloadStorageReceipt;
import io.hotshot4j.runtime.internal.wire.PayloadStorageReceipt.Kind;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.transport.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects receipts from the current members for the blocks, payloads and shares that a former
 * member stores, up to the end of its last epoch. The data is safe once members with more than a
 * third of the stake have all of it, because one of those is neither faulty nor offline. Blocks
 * outside a member's retention count only towards a quorum, so a minority cannot discard what the
 * others want to keep. This node waits for a member that keeps more than the others as long as that
 * member makes progress.
 *
 * <p>Receipts are not stored: after a restart the node asks again. On the replica thread unless
 * stated otherwise.
 */
public final class DataHandoverAckCollector {
  private static final long TICK_NANOS = 100_000_000L;
  private static final long MAX_PAUSE_NANOS = 64 * TICK_NANOS;
  private static final long FIRST_LOG_NANOS = 4_000_000_000L;
  private static final long MAX_LOG_NANOS = 16 * FIRST_LOG_NANOS;
  private static final int MEMBERS_NAMED = 4;

  /**
   * How long a leaving node waits for a connected member's first answer about the blocks that it
   * stores, even if enough other members have confirmed storing them.
   */
  private static final long FIRST_GRACE_NANOS = 5_000_000_000L;

  /**
   * How long this node waits for a member that is fetching blocks, counted from that member's last
   * progress or connection.
   */
  private static final long GRACE_NANOS = 60_000_000_000L;

  /** The limit on the total wait for one member, because a faulty member can feign progress. */
  private static final long MAX_GRACE_NANOS = 60 * GRACE_NANOS;

  private final NodeContext node;
  private final ReplicaLoop loop;
  private final BlockLogReader log;
  private final Optional<StoredPayloadScanner> scanner;

  /** The epochs up to this one have been searched for this node's key. */
  private long searched;

  /** The last epoch of which this node was a member, if any. */
  private @Nullable Membership last;

  /** This node's log had no block below this height when it last asked. */
  private long firstKept = 1;

  private Map<PeerId, Successor> successors = Map.of();
  private volatile @Nullable State state;

  /** The reason why this node must keep running in an epoch, if any. */
  private record State(Epoch epoch, Optional<String> obstacle) {}

  /** A member of the current epoch. */
  private static final class Successor {
    final PublicKey key;
    final long sinceNanos;

    /** The member needs nothing from this node below this height. */
    long next = 1;

    /** Whether the member has pruned some of the blocks that this node offers. */
    boolean hasPruned;

    /** The start of its log that the member has last reported while fetching, or 0. */
    long fetchedFrom;

    /**
     * The time until which this node waits for the member, even if enough other members have
     * confirmed storing this node's blocks.
     */
    long graceNanos;

    long stake;

    /** The kind of the member's last answer, or null if it has not answered. */
    @Nullable Kind kind;

    /** Whether the end of the wait for this member has been logged. */
    boolean isOverdue;

    boolean hasConnected;
    boolean skipping;
    long askNanos;
    final Backoff pauses = new Backoff(TICK_NANOS, MAX_PAUSE_NANOS);

    Successor(PublicKey key, long now) {
      this.key = key;
      this.sinceNanos = now;
      this.graceNanos = now + FIRST_GRACE_NANOS;
    }

    String describe() {
      if (kind == null) {
        return key + " has not answered, so it may be down";
      }
      return kind == Kind.FETCHING
          ? key
              + " is fetching the blocks below height "
              + fetchedFrom
              + ", or its log says why it cannot"
          : key + " is at height " + next;
    }
  }

  /** Creates the handover. {@code scanner} is present if payloads are dispersed. */
  public DataHandoverAckCollector(
      NodeContext node,
      ReplicaLoop loop,
      BlockLogReader log,
      Optional<StoredPayloadScanner> scanner) {
    this.log = log;

    this.node = node;
    this.loop = loop;
    this.scanner = scanner;
  }

  /** Returns why the payloads on this node are still needed in an epoch. Any thread. */
  public Optional<String> obstacle(Epoch epoch) {
    State now = state;
    return now != null && now.epoch().equals(epoch)
        ? now.obstacle()
        : Optional.of("it has not asked the current members about its blocks yet");
  }

  /**
   * Starts asking the new epoch's members for signed confirmations that they store this node's
   * blocks, if this node is a former member. Called once the epoch's replica has started.
   */
  public void onEpochBegun() {
    Membership current = node.epochs().current().membership();
    EpochHistory history = node.epochs().history();
    for (long epoch = current.epoch().value(); epoch > searched; epoch--) {
      Membership each = history.membership(new Epoch(epoch)).orElseThrow();
      if (each.committee().indexOf(node.components().self()).isPresent()) {
        last = each;
        successors = Map.of();
        break;
      }
    }
    searched = current.epoch().value();
    if (last == null || node.isMember()) {
      state = new State(current.epoch(), Optional.empty());
      return;
    }
    Map<PeerId, Successor> now = new LinkedHashMap<>();
    for (Member member : current.committee().members()) {
      PeerId peer = member.key().toPeerId();
      Successor known = successors.get(peer);
      Successor successor = known != null ? known : new Successor(member.key(), node.nanoTime());
      successor.stake = member.stake();
      now.put(peer, successor);
    }
    successors = now;
    state = null;
    tick(current, last);
  }

  private long lastHeight(Membership ended) {
    return node.epochs().history().end(ended.epoch()).orElseThrow().block().height().value();
  }

  private void tick(Membership current, Membership ended) {
    if (!node.epochs().current().epoch().equals(current.epoch())) {
      return;
    }
    long lastHeight = lastHeight(ended);
    Optional<String> obstacle = evaluate(current, lastHeight);
    State before = state;
    state = new State(current.epoch(), obstacle);
    if (obstacle.isEmpty()) {
      warnOfOverdue(lastHeight);
      if (before != null && before.obstacle().isPresent()) {
        node.reporter().info("the current members no longer need the blocks on this node");
      }
      if (successors.values().stream().allMatch(it -> it.next > lastHeight)) {
        return;
      }
      // Keep asking the others, because one of them may return and continue to fetch.
    } else if (before == null || before.obstacle().isEmpty()) {
      logLater(current.epoch(), new Backoff(FIRST_LOG_NANOS, MAX_LOG_NANOS));
    }
    long now = node.nanoTime();
    Map<PeerId, Successor> due = new LinkedHashMap<>();
    successors.forEach((peer, each) -> {
      if (each.next <= lastHeight && !each.skipping && now >= each.askNanos) {
        each.askNanos = now + each.pauses.next();
        due.put(peer, each);
      }
    });
    if (!due.isEmpty()) {
      firstKept = log.firstKept(firstKept, lastHeight);
    }
    due.forEach((peer, each) -> {
      each.next = Math.max(each.next, firstKept);
      var request =
          PayloadStorageReceipt.request(node.components().self(), ended.epoch(), each.next);
      node.net().outbound().send(Recipients.only(peer), request.message());
    });
    loop.timers().set(now + TICK_NANOS, () -> tick(current, ended));
  }

  /** Names each member that has not finished fetching when this node stops waiting for it. */
  private void warnOfOverdue(long lastHeight) {
    for (Successor each : successors.values()) {
      if (each.fetchedFrom > 0 && each.next <= lastHeight && !each.isOverdue) {
        each.isOverdue = true;
        node.reporter()
            .trouble(
                ("this former member no longer waits for a member that has made no progress for a"
                        + " minute, or has not finished within an hour (%s). If no other node has those"
                        + " blocks, keep this one running until that member is ready")
                    .formatted(each.describe()));
      }
    }
  }

  private Optional<String> evaluate(Membership current, long lastHeight) {
    Committee committee = current.committee();
    Predicate<Successor> isDone = each -> each.next > lastHeight;
    long storing = stake(isDone.and(each -> !each.hasPruned));
    if (storing >= committee.oneHonest() || stake(isDone) >= committee.quorum()) {
      return names(isDone.negate().and(this::isAwaited), Successor::describe)
          .map(names -> "a member may need its blocks (" + names + ")");
    }
    return Optional.of(
        "members with a stake of %d have taken over its blocks up to height %d, but %d is needed (%s)%s"
            .formatted(
                storing,
                lastHeight,
                committee.oneHonest(),
                names(isDone.negate(), Successor::describe).orElseThrow(),
                scanner.isPresent() ? "; they must have retrieval on" : ""));
  }

  private boolean isAwaited(Successor successor) {
    return node.nanoTime() < successor.graceNanos
        && (successor.fetchedFrom > 0
            || successor.kind == null && node.net().peers().isPresent(successor.key.toPeerId()));
  }

  private Optional<String> names(Predicate<Successor> named, Function<Successor, String> text) {
    List<Successor> all = successors.values().stream().filter(named).toList();
    String names = all.stream().limit(MEMBERS_NAMED).map(text).collect(Collectors.joining("; "));
    return Optional.of(names + (all.size() > MEMBERS_NAMED ? "; and others" : ""))
        .filter(_ -> !all.isEmpty());
  }

  private long stake(Predicate<Successor> counted) {
    return successors.values().stream().filter(counted).mapToLong(each -> each.stake).sum();
  }

  private void logLater(Epoch epoch, Backoff pauses) {
    loop.after(
        pauses.next(),
        () -> {
          Optional<String> obstacle = obstacle(epoch);
          if (node.epochs().current().epoch().equals(epoch) && obstacle.isPresent()) {
            node.reporter().info("this former member must keep running: " + obstacle.get());
            logLater(epoch, pauses);
          }
        });
  }

  public void onPresent(PeerId peer) {
    Successor successor = successors.get(peer);
    if (successor != null) {
      if (successor.fetchedFrom > 0) {
        extendGrace(successor); // It could make no progress while it was disconnected.
      } else if (successor.kind == null && !successor.hasConnected) {
        successor.graceNanos = node.nanoTime() + FIRST_GRACE_NANOS;
      }
      successor.hasConnected = true;
      askSoon(successor);
    }
  }

  private static void askSoon(Successor successor) {
    successor.askNanos = 0;
    successor.pauses.reset();
  }

  public void onReceipt(PeerId from, PayloadStorageReceipt receipt) {
    Membership ended = last;
    Successor successor = successors.get(from);
    if (ended == null
        || successor == null
        || successor.skipping
        || !receipt.ended().equals(ended.epoch())
        || receipt.from() > successor.next
        || receipt.until() < successor.next) {
      return;
    }
    var verifier = node.components().crypto().verifier();
    if (!verifier.verify(successor.key, receipt.statement(ended.domain()), receipt.signature())) {
      node.net().rejections().add(from, "a receipt for payloads failed verification");
      return;
    }
    successor.kind = receipt.kind();
    if (receipt.kind() == Kind.FETCHING) {
      onFetching(successor, receipt.keptFrom());
      return;
    }
    successor.hasPruned |= receipt.keptFrom() > successor.next;
    if (successor.fetchedFrom > 0 && receipt.until() > successor.next) {
      extendGrace(successor); // The member has the headers and is now retrieving their payloads.
    }
    advance(successor, receipt.until());
    scanner.ifPresent(stored -> skipAbsent(stored, successor, lastHeight(ended)));
  }

  private void onFetching(Successor successor, long lowest) {
    if (successor.fetchedFrom == 0 || lowest < successor.fetchedFrom) {
      extendGrace(successor);
      askSoon(successor);
    }
    // The start of its log can also rise, if the member has begun again from a newer snapshot.
    successor.fetchedFrom = lowest;
  }

  private void extendGrace(Successor successor) {
    successor.graceNanos =
        Math.min(node.nanoTime() + GRACE_NANOS, successor.sinceNanos + MAX_GRACE_NANOS);
    successor.isOverdue &= node.nanoTime() >= successor.graceNanos;
  }

  /**
   * Advances the height up to which a member counts as having taken over this node's data, past the
   * blocks for which this node has neither the payload nor a share. Such a payload may be
   * permanently lost, and must not keep this node from leaving.
   */
  private void skipAbsent(StoredPayloadScanner stored, Successor successor, long lastHeight) {
    successor.skipping = true;
    stored.skipAbsent(
        successor.next,
        lastHeight,
        found ->
            loop.execute(() -> {
              successor.skipping = false;
              advance(successor, found.until());
            }));
  }

  private static void advance(Successor successor, long height) {
    if (height > successor.next) {
      successor.next = height;
      askSoon(successor);
    }
  }
}
