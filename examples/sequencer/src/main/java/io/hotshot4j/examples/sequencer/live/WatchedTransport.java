package io.hotshot4j.examples.sequencer.live;

import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.ReportingTransport;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Another transport that also tells somebody who is within reach. */
public final class WatchedTransport implements ReportingTransport {
  private final Transport transport;
  private final BiConsumer<PeerId, Boolean> watcher;

  /**
   * Of a transport.
   *
   * @param watcher is told what the engine is told of peers; returns at once
   */
  public WatchedTransport(Transport transport, BiConsumer<PeerId, Boolean> watcher) {
    this.transport = transport;
    this.watcher = watcher;
  }

  @Override
  public void reportTo(Consumer<Optional<String>> listener) {
    if (transport instanceof ReportingTransport reporting) {
      reporting.reportTo(listener);
    }
  }

  @Override
  public CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
    return transport.start(
        topics,
        new InboundHandler() {
          @Override
          public Admission onFrame(PeerId from, ByteBuffer frame) {
            return handler.onFrame(from, frame);
          }

          @Override
          public void onPeer(PeerId peer, boolean present) {
            watcher.accept(peer, present);
            handler.onPeer(peer, present);
          }
        });
  }

  @Override
  public SendResult send(PeerId to, ByteBuffer frame) {
    return transport.send(to, frame);
  }

  @Override
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    return transport.broadcast(topic, frame);
  }

  @Override
  public void subscribe(Set<Topic> topics) {
    transport.subscribe(topics);
  }

  @Override
  public void onMembersNamed(Set<PeerId> members) {
    transport.onMembersNamed(members);
  }

  @Override
  public void onEpochEnd(ByteBuffer end) {
    transport.onEpochEnd(end);
  }

  @Override
  public Duration discoveryTime() {
    return transport.discoveryTime();
  }

  @Override
  public int maxFrameLength() {
    return transport.maxFrameLength();
  }

  @Override
  public long unsentBytes() {
    return transport.unsentBytes();
  }

  @Override
  public void close() {
    transport.close();
  }
}
