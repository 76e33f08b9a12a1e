package io.hotshot4j.settlement.internal.signing;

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

/** Carries {@link Message}s over the engine's transport, and hides them from the engine. */
public final class SharedTransport extends ForwardingTransport {
  /** Nodes that do not know these messages do not subscribe to it. */
  static final Topic TOPIC = new Topic("sequencer-ends");

  private final Inbox inbox = new Inbox();
  private volatile Set<PeerId> denied = Set.of();

  /** Wraps a transport. */
  public SharedTransport(Transport transport) {
    super(transport);
  }

  Inbox inbox() {
    return inbox;
  }

  Peers peers() {
    return new Peers() {
      @Override
      public void send(PeerId to, Message message) {
        SharedTransport.this.send(to, message.encoded().toFrame());
      }

      @Override
      public void broadcast(Message message) {
        SharedTransport.this.broadcast(TOPIC, message.encoded().toFrame());
      }
    };
  }

  @Override
  public CompletionStage<Void> start(Set<Topic> topics, InboundHandler engine) {
    return super.start(
        withOwn(topics),
        new InboundHandler() {
          @Override
          public Admission onFrame(PeerId from, ByteBuffer frame) {
            if (!Message.isMarked(frame) || denied.contains(from)) {
              return engine.onFrame(from, frame);
            }
            // Any other answer could hold up the same peer's votes.
            inbox.offer(from, frame);
            return Admission.ACCEPTED;
          }

          @Override
          public void onPeer(PeerId peer, boolean present) {
            engine.onPeer(peer, present);
          }
        });
  }

  /** All frames of these peers go to the engine, which refuses them. */
  @Override
  public void deny(Set<PeerId> peers) {
    denied = Set.copyOf(peers);
    super.deny(peers);
  }

  @Override
  public void subscribe(Set<Topic> topics) {
    super.subscribe(withOwn(topics));
  }

  private static Set<Topic> withOwn(Set<Topic> topics) {
    Set<Topic> all = new HashSet<>(topics);
    all.add(TOPIC);
    return all;
  }
}
