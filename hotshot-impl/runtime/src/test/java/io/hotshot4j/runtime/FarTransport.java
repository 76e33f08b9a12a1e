package io.hotshot4j.runtime;

import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Of a node that is far from all others: every answer takes the time of a round trip. */
final class FarTransport implements Transport {
  private final Transport near;
  private final long roundTripMillis;
  private final ScheduledExecutorService line = Executors.newSingleThreadScheduledExecutor();

  FarTransport(Transport near, long roundTripMillis) {
    this.near = near;
    this.roundTripMillis = roundTripMillis;
  }

  @Override
  public CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
    return near.start(
        topics,
        new InboundHandler() {
          @Override
          public Admission onFrame(PeerId from, ByteBuffer frame) {
            line.schedule(
                () -> handler.onFrame(from, frame), roundTripMillis, TimeUnit.MILLISECONDS);
            return Admission.ACCEPTED;
          }

          @Override
          public void onPeer(PeerId peer, boolean present) {
            handler.onPeer(peer, present);
          }
        });
  }

  @Override
  public SendResult send(PeerId to, ByteBuffer frame) {
    return near.send(to, frame);
  }

  @Override
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    return near.broadcast(topic, frame);
  }

  @Override
  public void subscribe(Set<Topic> topics) {
    near.subscribe(topics);
  }

  @Override
  public void onEpochEnd(ByteBuffer end) {
    near.onEpochEnd(end);
  }

  @Override
  public int maxFrameLength() {
    return near.maxFrameLength();
  }

  @Override
  public void close() {
    near.close();
    line.shutdownNow();
  }
}
