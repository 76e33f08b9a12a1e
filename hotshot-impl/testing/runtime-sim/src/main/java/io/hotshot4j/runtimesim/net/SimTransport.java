package io.hotshot4j.runtimesim.net;

import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The transport of one incarnation of a node. */
public final class SimTransport implements Transport {
  private static final int MAX_FRAME_BYTES = 8 << 20;

  private final Universe universe;
  private final Dice dice;
  private final SimNet net;
  private final int index;
  private final Outgoing outgoing;
  private @Nullable InboundHandler handler;
  private Set<Topic> topics = Set.of();
  private final Set<PeerId> present = new HashSet<>();
  private IntPredicate carries = _ -> true;
  private boolean closed;
  private boolean dead;

  /** Sees every frame before it leaves. */
  public interface Outgoing {
    /** Lets every frame leave. */
    Outgoing UNWATCHED =
        new Outgoing() {
          @Override
          public boolean leaves(ByteBuffer frame) {
            return true;
          }

          @Override
          public void left() {}
        };

    /** False if the process dies before the frame is out. */
    boolean leaves(ByteBuffer frame);

    /** The frame is out. */
    void left();

    /** The node has given the transport the end of an epoch. */
    default void onEpochEnd(ByteBuffer end) {}
  }

  /** For the node of an index. */
  public SimTransport(Universe universe, Dice dice, SimNet net, int index, Outgoing outgoing) {
    this.universe = universe;
    this.dice = dice;
    this.net = net;
    this.index = index;
    this.outgoing = outgoing;
  }

  @Override
  public CompletionStage<Void> start(Set<Topic> first, InboundHandler to) {
    topics = first;
    CompletableFuture<Void> started = new CompletableFuture<>();
    universe.time.after(
        dice.between(0, 5_000_000),
        () -> {
          if (!dead && !closed) {
            handler = to;
            net.attach(index, this);
          }
          started.complete(null);
        });
    return started;
  }

  @Override
  public SendResult send(PeerId to, ByteBuffer frame) {
    SendResult result = before(frame);
    if (result == SendResult.SENT && !dead) {
      int receiver = net.indexOf(to);
      if (receiver < 0 || receiver == index) {
        return SendResult.UNREACHABLE;
      }
      net.carry(index, receiver, frame);
      int twin = net.twinOf(receiver);
      if (twin >= 0) {
        net.carry(index, twin, frame);
      }
      outgoing.left();
    }
    return result;
  }

  @Override
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    SendResult result = before(frame);
    if (result == SendResult.SENT && !dead) {
      for (int receiver = 0; receiver < net.size(); receiver++) {
        if (net.reaches(receiver, topic)) {
          net.carry(index, receiver, frame);
        }
      }
      outgoing.left();
    }
    return result;
  }

  @Override
  public void subscribe(Set<Topic> others) {
    topics = others;
  }

  public boolean isSubscribedTo(Topic topic) {
    return topics.contains(topic);
  }

  @Override
  public void onEpochEnd(ByteBuffer end) {
    outgoing.onEpochEnd(end);
  }

  /** Returns the result of a send. A dead node may finish its turn, but no frame leaves it. */
  private SendResult before(ByteBuffer frame) {
    if (dead) {
      return SendResult.SENT;
    }
    if (closed || handler == null) {
      return SendResult.CLOSED;
    }
    if (frame.remaining() > MAX_FRAME_BYTES) {
      throw new IllegalArgumentException("frame of " + frame.remaining() + " bytes");
    }
    if (!outgoing.leaves(frame)) {
      return SendResult.UNREACHABLE;
    }
    return universe.faults.strikes(Fault.BACK_PRESSURE, 0.1, dice)
        ? SendResult.BACK_PRESSURED
        : SendResult.SENT;
  }

  @Override
  public Optional<String> membershipProblem() {
    return Optional.ofNullable(net.membershipProblems.get(index));
  }

  /** Sets the test of whether it can carry blocks of a size. */
  public void limitBlocks(IntPredicate test) {
    carries = test;
  }

  @Override
  public Optional<String> blockLimitProblem(int maxBlockBytes) {
    return carries.test(maxBlockBytes)
        ? Optional.empty()
        : Optional.of("the simulated transport cannot carry such blocks");
  }

  @Override
  public boolean staysInJvm() {
    return true;
  }

  @Override
  public Duration discoveryTime() {
    return present.containsAll(net.startedPeers(index)) ? Duration.ZERO : Duration.ofDays(1);
  }

  @Override
  public int maxFrameLength() {
    return MAX_FRAME_BYTES;
  }

  /** Hands a frame to the node; true if it found no room. */
  boolean deliver(PeerId from, ByteBuffer frame) {
    InboundHandler to = handler;
    boolean late = closed && universe.faults.strikes(Fault.BAD_DELIVERY, 1, dice);
    if (dead || to == null || closed && !late) {
      return false;
    }
    try {
      return to.onFrame(from, frame) == Admission.OVERLOADED;
    } catch (RuntimeException | Error e) {
      // Failure policy: the handler never throws, so this is a finding.
      universe.found("total", "the frame listener threw " + e, e);
      return false;
    }
  }

  void notice(PeerId peer, boolean isPresent) {
    InboundHandler to = handler;
    if (!dead && !closed && to != null) {
      if (isPresent) {
        present.add(peer);
      } else {
        present.remove(peer);
      }
      try {
        to.onPeer(peer, isPresent);
      } catch (RuntimeException | Error e) {
        // Failure policy: as above.
        universe.found("total", "the presence listener threw " + e, e);
      }
    }
  }

  @Override
  public void close() {
    if (!closed && !dead) {
      closed = true;
      // A transport that breaks its contract delivers what was under way all the same.
      universe.time.after(
          universe.faults.intensity(Fault.BAD_DELIVERY) > 0 ? 50_000_000 : 0,
          () -> net.detach(index, this));
    }
  }

  public boolean isClosed() {
    return closed;
  }

  /** The process is gone. */
  public void kill() {
    dead = true;
    net.detach(index, this);
  }
}
