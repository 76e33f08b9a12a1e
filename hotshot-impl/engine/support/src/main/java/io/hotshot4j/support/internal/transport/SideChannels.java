package io.hotshot4j.support.internal.transport;

import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * Multiplexes additional channels over the engine's transport. A frame whose first byte is a
 * channel's mark goes to that channel instead of the engine.
 */
public final class SideChannels extends ForwardingTransport {
  /** The first byte of the frames on the application's channels. */
  public static final int APPLICATION = 0xEA;

  private record Channel(Topic topic, BiConsumer<PeerId, ByteBuffer> receiver) {}

  private final Map<Byte, Channel> channels = new ConcurrentHashMap<>();
  private volatile Set<PeerId> denied = Set.of();

  // Guarded by this.
  private Set<PeerId> named = Set.of();
  private Set<PeerId> admitted = Set.of();
  private Set<PeerId> leaving = Set.of();
  private Set<PeerId> kept = Set.of();

  private SideChannels(Transport transport) {
    super(transport);
  }

  /**
   * Adds a channel before the transport starts, and returns the transport for the engine to use.
   * That is the given transport if it is already a {@code SideChannels}, and otherwise a wrapper.
   *
   * @param topic the topic of the channel's broadcasts, to which nodes without this channel do not
   *     subscribe
   * @param mark the first byte of each frame; the engine's frames start with a version number
   * @param receiver must neither block nor throw
   */
  public static SideChannels register(
      Transport transport, Topic topic, int mark, BiConsumer<PeerId, ByteBuffer> receiver) {
    SideChannels router = transport instanceof SideChannels it ? it : new SideChannels(transport);
    Channel taken = router.channels.putIfAbsent((byte) mark, new Channel(topic, receiver));
    if (taken != null) {
      throw new IllegalStateException(
          "the transport already has the channel %s; add each extension to a node only once"
              .formatted(taken.topic()));
    }
    return router;
  }

  @Override
  public CompletionStage<Void> start(Set<Topic> topics, InboundHandler engine) {
    return super.start(
        withOwn(topics),
        new InboundHandler() {
          @Override
          public Admission onFrame(PeerId from, ByteBuffer frame) {
            Channel channel =
                frame.hasRemaining() ? channels.get(frame.get(frame.position())) : null;
            if (channel == null || denied.contains(from)) {
              return engine.onFrame(from, frame);
            }
            // Always accept the frame: any other result could delay the same peer's votes.
            channel.receiver().accept(from, frame);
            return Admission.ACCEPTED;
          }

          @Override
          public void onPeer(PeerId peer, boolean present) {
            engine.onPeer(peer, present);
          }
        });
  }

  /**
   * Lets these peers connect as if the engine had named them as members. Replaces the set from the
   * previous call.
   */
  public synchronized void admit(Set<PeerId> peers) {
    if (!peers.equals(admitted)) {
      admitted = Set.copyOf(peers);
      onMembersNamed(named);
    }
  }

  @Override
  public synchronized void onMembersNamed(Set<PeerId> members) {
    named = Set.copyOf(members);
    super.onMembersNamed(union(members, admitted));
  }

  /**
   * Lets these former members connect, however long ago they left. Replaces the set from the
   * previous call.
   */
  public synchronized void keep(Set<PeerId> peers) {
    if (!peers.equals(kept)) {
      kept = Set.copyOf(peers);
      onFormerMembers(leaving);
    }
  }

  @Override
  public synchronized void onFormerMembers(Set<PeerId> members) {
    leaving = Set.copyOf(members);
    super.onFormerMembers(union(members, kept));
  }

  private static Set<PeerId> union(Set<PeerId> some, Set<PeerId> others) {
    Set<PeerId> all = new HashSet<>(some);
    all.addAll(others);
    return all;
  }

  /**
   * Passes a list of banned peers to the transport. Their side-channel frames then go to the
   * engine, which refuses them, instead of to the channels.
   */
  @Override
  public void deny(Set<PeerId> peers) {
    denied = Set.copyOf(peers);
    super.deny(peers);
  }

  @Override
  public void subscribe(Set<Topic> topics) {
    super.subscribe(withOwn(topics));
  }

  private Set<Topic> withOwn(Set<Topic> topics) {
    Set<Topic> all = new HashSet<>(topics);
    channels.values().forEach(channel -> all.add(channel.topic()));
    return all;
  }
}
