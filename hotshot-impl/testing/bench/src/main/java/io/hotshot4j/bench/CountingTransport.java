package io.hotshot4j.bench;

import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Counts the bytes of the frames that go through a transport, a broadcast once. */
final class CountingTransport extends ForwardingTransport {
  final LongAdder bytes = new LongAdder();

  private final Consumer<ByteBuffer> onReceived;

  CountingTransport(Transport transport) {
    this(transport, _ -> {});
  }

  CountingTransport(Transport transport, Consumer<ByteBuffer> onReceived) {
    super(transport);
    this.onReceived = onReceived;
  }

  @Override
  public CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
    return super.start(
        topics,
        new InboundHandler() {
          @Override
          public Admission onFrame(PeerId from, ByteBuffer frame) {
            bytes.add(frame.remaining());
            onReceived.accept(frame);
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
    bytes.add(frame.remaining());
    return super.send(to, frame);
  }

  @Override
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    bytes.add(frame.remaining());
    return super.broadcast(topic, frame);
  }
}
