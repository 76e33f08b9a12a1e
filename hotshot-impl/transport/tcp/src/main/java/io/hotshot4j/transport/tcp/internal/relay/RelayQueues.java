package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.support.internal.transport.FrameLimit;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Queues the messages (envelopes) that this node sends through a relaying member, or relays for
 * other members. They never displace a connection's other frames. Each origin has memory of its
 * own, and the paths that share a connection take turns, so that no member can crowd out another.
 */
public final class RelayQueues {
  /** A shorter frame counts as this long, which limits the number of frames. */
  private static final int MIN_BYTES = 1 << 10;

  private static final int CONTROL_BYTES = 1 << 20;
  private static final int BULK_FRAMES = 2;

  /**
   * The queue memory for this node's own messages, as a multiple of that for each member whose
   * messages it relays.
   */
  private static final int OWN_SHARES = 4;

  /**
   * No more relayed messages are written to a connection while this many of their bytes are unsent,
   * so that the votes sent directly on it do not wait.
   */
  private static final int AHEAD_BYTES = 16 << 10;

  private static final int CONTROL_BYTES_PER_TICK = 1 << 20;
  private static final int BULK_BYTES_PER_TICK = 4 << 20;

  /**
   * Orders the backlogs for dropping: the longest stalled first, then the largest. So a target that
   * does not read loses its own frames, not those for the others.
   */
  private static final Comparator<Backlog> FIRST_TO_LOSE =
      Comparator.comparingLong(Backlog::waitingSince).thenComparingLong(each -> -each.bytes);

  /** The connections to the relays and the members that they serve. */
  public interface Links {
    /** Writes a frame, and runs a task later, when it is written or lost. False if it cannot. */
    boolean write(PeerId to, MeshTrafficLane lane, OutgoingFrame frame, Runnable then);

    /** Reports that a frame was dropped to free queue space. May be called from any thread. */
    void onDropped();
  }

  private record Hop(PeerId peer, MeshTrafficLane lane) {}

  private record Ends(PeerId origin, PeerId target) {}

  /** A queued envelope, with its number in the order of arrival. */
  private record Waiting(OutgoingFrame frame, long arrival) {}

  /** The envelopes that wait for one connection. */
  private static final class ConnectionQueue {
    final Map<Ends, Backlog> backlogs = new LinkedHashMap<>();
    final int bytesPerTick;
    long aheadBytes;
    long spentBytes;
    boolean isScheduled;

    /** The arrival number of the envelope that was last written to the connection. */
    long lastArrival;

    ConnectionQueue(MeshTrafficLane lane) {
      this.bytesPerTick =
          lane == MeshTrafficLane.BULK ? BULK_BYTES_PER_TICK : CONTROL_BYTES_PER_TICK;
    }

    boolean isFull() {
      return aheadBytes >= AHEAD_BYTES || spentBytes >= bytesPerTick;
    }
  }

  /**
   * The queued messages of one originating member on one lane (control or bulk), and their memory
   * use.
   */
  private static final class Account {
    final Set<Backlog> backlogs = new HashSet<>();

    /**
     * The rate limit for forwarding one member's control-lane messages. This node's own messages
     * and bulk messages are not charged to it.
     */
    final ControlRateLimiter budget = ControlRateLimiter.atRelay();

    long bytes;
  }

  private static final class Backlog {
    final Ends ends;
    final ConnectionQueue exit;
    final Account account;
    final Deque<Waiting> frames = new ArrayDeque<>();
    long bytes;

    Backlog(Ends ends, ConnectionQueue exit, Account account) {
      this.ends = ends;
      this.exit = exit;
      this.account = account;
    }

    /**
     * Returns since when this backlog's connection has been stalled, as a message's number in the
     * order of arrival; lower means longer. Returns {@code Long.MAX_VALUE} if the connection can
     * accept more, even if the event loop has yet to drain the backlog.
     */
    long waitingSince() {
      return exit.isFull() ? Math.min(exit.lastArrival, firstArrival()) : Long.MAX_VALUE;
    }

    long firstArrival() {
      return frames.element().arrival();
    }

    void add(OutgoingFrame frame, long arrival) {
      frames.add(new Waiting(frame, arrival));
      bytes += cost(frame);
      account.bytes += cost(frame);
      account.backlogs.add(this);
    }

    OutgoingFrame remove() {
      OutgoingFrame frame = frames.remove().frame();
      bytes -= cost(frame);
      account.bytes -= cost(frame);
      if (frames.isEmpty()) {
        account.backlogs.remove(this);
        exit.backlogs.remove(ends);
      }
      return frame;
    }
  }

  private final PeerId self;
  private final Links links;
  private final Executor loop;
  private final IntSupplier longestFrame;

  // The queue of each outgoing connection. One that exhausts a sender's rate limit moves to the
  // end, so that the next tick serves it last. Guarded by this.
  private final Map<Hop, ConnectionQueue> exits = new LinkedHashMap<>();
  private final Map<Hop, Account> accounts = new HashMap<>();
  private final Map<PeerId, ControlRateLimiter> ownBudgets = new HashMap<>();
  private long arrivals;

  public RelayQueues(PeerId self, Links links, Executor loop, IntSupplier longestFrame) {
    this.self = self;
    this.links = links;
    this.loop = loop;
    this.longestFrame = longestFrame;
  }

  /**
   * Returns whether this frame fits this node's rate limit for control traffic through the relay,
   * so that the relay would forward it without delay. Any thread.
   */
  synchronized boolean hasControlBudget(PeerId relay, Bytes frame) {
    return ownBudget(relay).maySend(frame);
  }

  private ControlRateLimiter ownBudget(PeerId relay) {
    return ownBudgets.computeIfAbsent(relay, _ -> ControlRateLimiter.atOrigin());
  }

  /** Sends one of this node's envelopes to a relay. Any thread. */
  synchronized void send(
      PeerId relay, PeerId target, MeshTrafficLane lane, RelayEnvelope envelope) {
    Bytes prefix = address(target).raw(envelope.header()).toBytes();
    OutgoingFrame frame =
        new OutgoingFrame(MeshWireFormat.RELAY, prefix, envelope.payload().asReadOnlyBuffer());
    if (lane == MeshTrafficLane.CONTROL) {
      ownBudget(relay).spend(frame);
    }
    add(new Hop(relay, lane), new Ends(self, target), frame);
  }

  /**
   * Passes an envelope on, in the lane that it came in. Drops it if only a later epoch allows its
   * length.
   *
   * @throws DecodeException if it is so long that the target might close the connection for it
   */
  public void pass(PeerId origin, PeerId target, MeshTrafficLane lane, Bytes envelope)
      throws DecodeException {
    int longest =
        RelayEnvelope.HEADER_BYTES
            + (lane == MeshTrafficLane.BULK ? FrameLimit.MAX_BYTES : MeshWireFormat.CONTROL_BYTES);
    if (envelope.length() > longest) {
      throw new DecodeException(
          "an envelope has " + envelope.length() + " bytes, and at most " + longest + " fit");
    }
    if (envelope.length() > RelayEnvelope.HEADER_BYTES + longestFrame.getAsInt()) {
      links.onDropped();
      return;
    }
    OutgoingFrame frame =
        new OutgoingFrame(
            MeshWireFormat.RELAYED, address(origin).toBytes(), envelope.asReadOnlyBuffer());
    add(new Hop(target, lane), new Ends(origin, target), frame);
  }

  private static CanonicalWriter address(PeerId peer) {
    return new CanonicalWriter(MeshWireFormat.PREFIX_BYTES).bytes(MeshWireFormat.bytesOf(peer));
  }

  private static int cost(OutgoingFrame frame) {
    return Math.max(MIN_BYTES, frame.headerBytes() + frame.payload().remaining());
  }

  private synchronized void add(Hop hop, Ends ends, OutgoingFrame frame) {
    ConnectionQueue exit = exits.computeIfAbsent(hop, _ -> new ConnectionQueue(hop.lane()));
    Account account =
        accounts.computeIfAbsent(new Hop(ends.origin(), hop.lane()), _ -> new Account());
    Backlog backlog = exit.backlogs.computeIfAbsent(ends, _ -> new Backlog(ends, exit, account));
    backlog.add(frame, ++arrivals);
    long share =
        hop.lane() == MeshTrafficLane.BULK
            ? BULK_FRAMES * ((long) longestFrame.getAsInt() + MIN_BYTES)
            : CONTROL_BYTES;
    while (account.bytes > share * (ends.origin().equals(self) ? OWN_SHARES : 1)) {
      Collections.min(account.backlogs, FIRST_TO_LOSE).remove();
      links.onDropped();
    }
    schedule(hop, exit);
  }

  private void schedule(Hop hop, ConnectionQueue exit) {
    if (!exit.isScheduled && !exit.backlogs.isEmpty()) {
      exit.isScheduled = true;
      loop.execute(() -> drain(hop, exit));
    }
  }

  private void drain(Hop hop, ConnectionQueue exit) {
    for (OutgoingFrame frame = next(hop, exit); frame != null; frame = next(hop, exit)) {
      int cost = cost(frame);
      if (!links.write(hop.peer(), hop.lane(), frame, () -> onWritten(hop, exit, cost))) {
        onWritten(hop, exit, cost);
      }
    }
  }

  private synchronized @Nullable OutgoingFrame next(Hop hop, ConnectionQueue exit) {
    Backlog backlog = exit.isFull() ? null : firstWithBudget(exit);
    if (backlog == null) {
      exit.isScheduled = false;
      return null;
    }
    RoundRobinEntries.putLast(exit.backlogs, backlog.ends, backlog);
    exit.lastArrival = backlog.firstArrival();
    OutgoingFrame frame = backlog.remove();
    if (hop.lane() == MeshTrafficLane.CONTROL && !backlog.ends.origin().equals(self)) {
      backlog.account.budget.spend(frame);
      if (!backlog.account.budget.mayPass()) {
        RoundRobinEntries.putLast(exits, hop, exit);
      }
    }
    exit.aheadBytes += cost(frame);
    exit.spentBytes += cost(frame);
    return frame;
  }

  private static @Nullable Backlog firstWithBudget(ConnectionQueue exit) {
    for (Backlog backlog : exit.backlogs.values()) {
      if (backlog.account.budget.mayPass()) {
        return backlog;
      }
    }
    return null;
  }

  private synchronized void onWritten(Hop hop, ConnectionQueue exit, int cost) {
    exit.aheadBytes -= cost;
    schedule(hop, exit);
  }

  public synchronized void tick() {
    ownBudgets.values().forEach(ControlRateLimiter::tick);
    ownBudgets.values().removeIf(ControlRateLimiter::isUnused);
    accounts.values().forEach(account -> account.budget.tick());
    accounts.values().removeIf(account -> account.bytes == 0 && account.budget.isUnused());
    exits.forEach((hop, exit) -> {
      exit.spentBytes = Math.max(0, exit.spentBytes - exit.bytesPerTick);
      schedule(hop, exit);
    });
    exits.values().removeIf(it -> it.backlogs.isEmpty() && it.aheadBytes + it.spentBytes == 0);
  }
}
