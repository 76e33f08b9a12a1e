package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.support.internal.transport.SideChannel;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;

/** Carries {@link Message}s over the engine's transport, and hides them from the engine. */
public final class SharedTransport extends SideChannel {
  /** Nodes that do not know these messages do not subscribe to it. */
  static final Topic TOPIC = new Topic("sequencer-ends");

  private final Inbox inbox = new Inbox();

  /** Wraps a transport. */
  public SharedTransport(Transport transport) {
    super(transport, TOPIC, Message.MARK);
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
  protected void receive(PeerId from, ByteBuffer frame) {
    inbox.offer(from, frame);
  }
}
