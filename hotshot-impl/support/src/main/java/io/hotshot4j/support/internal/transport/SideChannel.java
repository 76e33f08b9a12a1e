package io.hotshot4j.support.internal.transport;

import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Carries frames of its own over the engine's transport, and hides them from the engine. */
public abstract class SideChannel extends ForwardingTransport {
  private final Topic topic;
  private final int mark;
  private volatile Set<PeerId> denied = Set.of();

  /**
   * Wraps a transport.
   *
   * @param topic that of the broadcasts, to which nodes without this channel do not subscribe
   * @param mark the first byte of each frame; the engine's frames start with a version number
   */
  protected SideChannel(Transport transport, Topic topic, int mark) {
    super(transport);
    this.topic = topic;
    this.mark = mark;
  }

  /** Returns the transport for the engine. */
  public final Transport transport() {
    return this;
  }

  /** Takes a frame that starts with the mark. It must neither block nor throw. */
  protected abstract void receive(PeerId from, ByteBuffer frame);

  @Override
  public final CompletionStage<Void> start(Set<Topic> topics, InboundHandler engine) {
    return super.start(
        withOwn(topics),
        new InboundHandler() {
          @Override
          public Admission onFrame(PeerId from, ByteBuffer frame) {
            if (!isMarked(frame) || denied.contains(from)) {
              return engine.onFrame(from, frame);
            }
            // Any other answer could hold up the same peer's votes.
            receive(from, frame);
            return Admission.ACCEPTED;
          }

          @Override
          public void onPeer(PeerId peer, boolean present) {
            engine.onPeer(peer, present);
          }
        });
  }

  private boolean isMarked(ByteBuffer frame) {
    return frame.hasRemaining() && Byte.toUnsignedInt(frame.get(frame.position())) == mark;
  }

  /** All frames of these peers go to the engine, which refuses them. */
  @Override
  public final void deny(Set<PeerId> peers) {
    denied = Set.copyOf(peers);
    super.deny(peers);
  }

  @Override
  public final void subscribe(Set<Topic> topics) {
    super.subscribe(withOwn(topics));
  }

  private Set<Topic> withOwn(Set<Topic> topics) {
    Set<Topic> all = new HashSet<>(topics);
    all.add(topic);
    return all;
  }
}
