package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Filters the frames that a node sends, and sees those that it receives. */
abstract class Tap extends ForwardingTransport {
  Tap(Transport transport) {
    super(transport);
  }

  /** Returns the frame to send instead, if any. */
  abstract Optional<ByteBuffer> outgoing(ByteBuffer frame);

  void incoming(PeerId from, ByteBuffer frame) {}

  @Override
  public CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
    return super.start(
        topics,
        new InboundHandler() {
          @Override
          public Admission onFrame(PeerId from, ByteBuffer frame) {
            incoming(from, frame);
            return handler.onFrame(from, frame);
          }

          @Override
          public void onPeer(PeerId peer, boolean present) {
            handler.onPeer(peer, present);
          }
        });
  }

  @Override
  public SendResult send(PeerId to, ByteBuffer frame) {
    return outgoing(frame).map(it -> super.send(to, it)).orElse(SendResult.SENT);
  }

  @Override
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    return outgoing(frame).map(it -> super.broadcast(topic, it)).orElse(SendResult.SENT);
  }
}
