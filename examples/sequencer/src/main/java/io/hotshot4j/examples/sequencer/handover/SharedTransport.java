package io.hotshot4j.examples.sequencer.handover;

import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.ReportingTransport;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Carries the collector's messages over the engine's transport, and hides them from the engine. */
final class SharedTransport implements ReportingTransport, Collector.Peers {
  /** Older releases do not subscribe to it. */
  static final Topic TOPIC = new Topic("sequencer-ends");

  private final Transport transport;
  private final Inbox inbox;

  SharedTransport(Transport transport, Inbox inbox) {
    this.transport = transport;
    this.inbox = inbox;
  }

  @Override
  public void send(PeerId to, Message message) {
    transport.send(to, message.encoded().toFrame());
  }

  @Override
  public void broadcast(Message message) {
    transport.broadcast(TOPIC, message.encoded().toFrame());
  }

  @Override
  public CompletionStage<Void> start(Set<Topic> topics, InboundHandler engine) {
    return transport.start(
        withOwn(topics),
        new InboundHandler() {
          @Override
          public Admission onFrame(PeerId from, ByteBuffer frame) {
            if (!Message.isMarked(frame)) {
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

  @Override
  public void subscribe(Set<Topic> topics) {
    transport.subscribe(withOwn(topics));
  }

  private static Set<Topic> withOwn(Set<Topic> topics) {
    Set<Topic> all = new HashSet<>(topics);
    all.add(TOPIC);
    return all;
  }

  @Override
  public void reportTo(Consumer<Optional<String>> listener) {
    if (transport instanceof ReportingTransport reporting) {
      reporting.reportTo(listener);
    }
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
  public void onMembersNamed(Set<PeerId> members) {
    transport.onMembersNamed(members);
  }

  @Override
  public void onEpochEnd(ByteBuffer end) {
    transport.onEpochEnd(end);
  }

  @Override
  public void close() {
    transport.close();
  }
}
