package io.hotshot4j.transport.nats;

import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.ReportingTransport;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.TransportException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** A transport over a NATS cluster. This version does not connect. */
public final class NatsTransport implements ReportingTransport {
  private final NatsOptions options;

  private NatsTransport(NatsOptions options) {
    this.options = options;
  }

  /** Returns a transport that connects in the background, and keeps trying until it is closed. */
  public static NatsTransport open(NatsOptions options) {
    return new NatsTransport(options);
  }

  @Override
  public CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
    return CompletableFuture.failedFuture(new TransportException("not connected to " + options));
  }

  @Override
  public SendResult send(PeerId to, ByteBuffer frame) {
    return SendResult.CLOSED;
  }

  @Override
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    return SendResult.CLOSED;
  }

  @Override
  public int maxFrameLength() {
    return Math.max(options.genesis().maxBlockBytes(), 1 << 20) + (4 << 20);
  }

  @Override
  public void reportTo(Consumer<Optional<String>> listener) {
    listener.accept(Optional.of("not connected yet"));
  }

  @Override
  public void close() {}
}
