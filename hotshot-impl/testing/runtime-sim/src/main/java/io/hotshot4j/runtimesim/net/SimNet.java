package io.hotshot4j.runtimesim.net;

import io.hotshot4j.runtimesim.internal.link.Links;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Carries frames between processes, badly. */
public final class SimNet {
  private static final long PARTITION_TICK_NANOS = 500_000_000L;
  private static final int FLOOD_COPIES = 400;

  /** Why the transport of a node, by its index, could not serve a member. */
  public final Map<Integer, String> membershipProblems = new HashMap<>();

  /** Sees each frame before the random faults do. */
  public Tap tap = (_, _, frame) -> Optional.of(frame);

  /** Sees each frame that a fault has altered. */
  public Consumer<ByteBuffer> onAltered = _ -> {};

  private final Universe universe;
  private final Dice dice;
  private final List<PeerId> peers;
  private final Links links;
  private final @Nullable SimTransport[] attached;
  private final BitSet started = new BitSet();
  private final BitSet side = new BitSet();
  private long mostLatencyNanos;
  private long addedLatencyNanos;
  private long overloaded;

  /** Returns the frame to carry in place of one that was sent, or empty to lose it. */
  @FunctionalInterface
  public interface Tap {
    Optional<ByteBuffer> pass(int from, int to, ByteBuffer frame);
  }

  /**
   * Between these peers; links differ from seed to seed. A peer that occurs twice has twins: two
   * processes that both get its frames.
   */
  public SimNet(Universe universe, Dice dice, List<PeerId> peers) {
    this.universe = universe;
    this.dice = dice;
    this.peers = peers;
    this.links = new Links(universe.time, peers.size());
    this.attached = new SimTransport[peers.size()];
    this.mostLatencyNanos = dice.pick(List.of(2_000_000L, 20_000_000L, 60_000_000L));
    tick();
  }

  /** Delays every frame by this much more. */
  public void setAddedLatencyNanos(long nanos) {
    addedLatencyNanos = nanos;
  }

  /** Replaces the longest delay of a frame that the seed has chosen. */
  public void setMostLatencyNanos(long nanos) {
    mostLatencyNanos = nanos;
  }

  /** Limits both directions of a process's link, which is unlimited at first. */
  public void setBandwidth(int index, long bytesPerSecond) {
    links.limit(index, bytesPerSecond);
  }

  /** Returns the bytes that a process has sent to the peers that it could reach. */
  public long sentBytes(int index) {
    return links.sentBytes(index);
  }

  PeerId peer(int index) {
    return peers.get(index);
  }

  int indexOf(PeerId peer) {
    return peers.indexOf(peer);
  }

  int size() {
    return peers.size();
  }

  /** How many frames found no room at their receiver. */
  public long overloaded() {
    return overloaded;
  }

  /** Splits the network with at most this probability, unless it is split already. */
  public void mayPartition(double highest) {
    if (side.isEmpty() && universe.faults.strikes(Fault.PARTITION, highest, dice)) {
      for (int i = 0; i < peers.size(); i++) {
        side.set(i, dice.chance(0.5));
      }
    }
  }

  /** Cuts these processes off from the others for a while. */
  public void partition(BitSet processes) {
    universe.faults.count(Fault.PARTITION);
    side.clear();
    side.or(processes);
  }

  /** Returns the other process with the same key, or -1. */
  int twinOf(int index) {
    int first = peers.indexOf(peer(index));
    int last = peers.lastIndexOf(peer(index));
    return first == last ? -1 : first + last - index;
  }

  private void tick() {
    if (side.isEmpty()) {
      mayPartition(0.1);
    } else if (dice.chance(0.2) || universe.faults.isHealed()) {
      side.clear();
    }
    universe.time.after(PARTITION_TICK_NANOS, this::tick);
  }

  // ---------------------------------------------------------------- presence

  /** A process listens from now on, and hears of the others, and they of it. */
  void attach(int index, SimTransport transport) {
    attached[index] = transport;
    started.set(index);
    for (int other = 0; other < peers.size(); other++) {
      if (other != index && attached[other] != null) {
        tell(index, other, true);
        tell(other, index, true);
      }
    }
  }

  /** Returns the peers whose addresses a node knows, which are all that have ever been started. */
  List<PeerId> startedPeers(int index) {
    return started.stream().mapToObj(peers::get).filter(each -> !each.equals(peer(index))).toList();
  }

  /** A process is gone. */
  void detach(int index, SimTransport transport) {
    if (attached[index] == transport) {
      attached[index] = null;
      for (int other = 0; other < peers.size(); other++) {
        if (other != index) {
          tell(other, index, false);
        }
      }
    }
  }

  private void tell(int index, int about, boolean present) {
    boolean wrong = universe.faults.strikes(Fault.WRONG_PRESENCE, 0.3, dice);
    universe.time.after(
        dice.between(0, 2 * mostLatencyNanos),
        () -> {
          SimTransport transport = attached[index];
          int twin = twinOf(about);
          if (transport != null && twin != index) {
            boolean isUp =
                present && attached[about] != null || twin >= 0 && attached[twin] != null;
            transport.notice(peers.get(about), wrong != isUp);
            // A late notice may overtake a newer one. Without faults, the last one is true.
            boolean isThere = isUp || attached[about] != null;
            if (isThere != (wrong != isUp) && universe.faults.areOff()) {
              transport.notice(peers.get(about), isThere);
            }
          }
        });
  }

  /** Everybody hears the truth about everybody. */
  public void heal() {
    side.clear();
    for (int index = 0; index < peers.size(); index++) {
      for (int about = 0; about < peers.size(); about++) {
        if (index != about) {
          tell(index, about, attached[about] != null);
        }
      }
    }
  }

  // ---------------------------------------------------------------- frames

  /** Whether a broadcast sets out for a node. One that is down may be up when it arrives. */
  boolean reaches(int index, Topic topic) {
    SimTransport transport = attached[index];
    return transport == null || transport.isSubscribedTo(topic);
  }

  /** Sends a frame, which the tap sees first. */
  public void carry(int from, int to, ByteBuffer frame) {
    tap.pass(from, to, frame).ifPresent(passed -> carryBadly(from, to, passed));
  }

  private void carryBadly(int from, int to, ByteBuffer frame) {
    if (peer(from).equals(peer(to))
        || side.get(from) != side.get(to)
        || universe.faults.strikes(Fault.LOSS, 0.3, dice)) {
      return;
    }
    links.send(from, to, frame.remaining(), () -> propagate(from, to, frame));
  }

  private void propagate(int from, int to, ByteBuffer frame) {
    long delay = addedLatencyNanos + dice.between(mostLatencyNanos / 20, mostLatencyNanos);
    if (universe.faults.strikes(Fault.DELAY, 0.1, dice)) {
      delay += dice.between(0, 3_000_000_000L);
    }
    schedule(from, to, delay, altered(frame));
    if (universe.faults.strikes(Fault.DUPLICATION, 0.3, dice)) {
      schedule(from, to, delay + dice.between(0, 2_000_000_000L), frame);
    }
    if (universe.faults.strikes(Fault.FLOOD, 0.002, dice)) {
      for (int i = 0; i < FLOOD_COPIES; i++) {
        schedule(from, to, delay, frame);
      }
    }
    if (universe.faults.strikes(Fault.GARBAGE, 0.01, dice)) {
      byte[] garbage = new byte[dice.below(dice.pick(List.of(2, 40, 4_000)))];
      for (int i = 0; i < garbage.length; i++) {
        garbage[i] = (byte) dice.number();
      }
      schedule(from, to, delay, ByteBuffer.wrap(garbage));
    }
  }

  private ByteBuffer altered(ByteBuffer frame) {
    byte[] bytes = null;
    if (frame.hasRemaining() && universe.faults.strikes(Fault.BIT_FLIP, 0.05, dice)) {
      bytes = copy(frame);
      for (int flips = 1 + dice.below(3); flips > 0; flips--) {
        bytes[dice.below(bytes.length)] ^= (byte) (1 << dice.below(8));
      }
    }
    if (frame.hasRemaining() && universe.faults.strikes(Fault.TRUNCATION, 0.05, dice)) {
      byte[] whole = bytes == null ? copy(frame) : bytes;
      bytes = Arrays.copyOf(whole, dice.below(whole.length));
    }
    if (bytes == null) {
      return frame;
    }
    onAltered.accept(ByteBuffer.wrap(bytes));
    return ByteBuffer.wrap(bytes);
  }

  private static byte[] copy(ByteBuffer frame) {
    byte[] bytes = new byte[frame.remaining()];
    frame.duplicate().get(bytes);
    return bytes;
  }

  private void schedule(int from, int to, long delay, ByteBuffer frame) {
    universe.time.after(
        delay,
        () -> {
          SimTransport transport = attached[to];
          if (transport != null) {
            // Both sides may keep a frame, so each receiver gets a view of its own.
            if (transport.deliver(peers.get(from), frame.duplicate())) {
              overloaded++;
            }
            universe.trace.add(from * 31L + to);
            universe.trace.add(frame.remaining());
          }
        });
  }
}
