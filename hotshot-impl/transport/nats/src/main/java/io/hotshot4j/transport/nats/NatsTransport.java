package io.hotshot4j.transport.nats;

import io.hotshot4j.api.LocalNode;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.ReportingTransport;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.nats.internal.Client;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A transport over a NATS cluster. Members reach every node; two observers meet only when one sends
 * to the other.
 *
 * <p>The stage of {@link #start} waits while no server can be reached. It fails if every server
 * refuses the credentials, the TLS settings or a subscription. After that stage has completed, the
 * transport retries whatever fails, and tells the {@linkplain #reportTo listener} why.
 */
public final class NatsTransport implements ReportingTransport {
  private final Client client;

  private NatsTransport(Client client) {
    this.client = client;
  }

  /** Returns a transport that connects in the background, and keeps trying until it is closed. */
  public static NatsTransport open(NatsOptions options) {
    return new NatsTransport(
        Client.open(
            options.genesis(), options.crypto(), options.access(), options.subjectPrefix()));
  }

  /** Opens a transport with the default options, for servers that need no credentials file. */
  public static NatsTransport open(LocalNode node, String... serverUrls) {
    return open(NatsOptions.of(node.genesis(), node.crypto(), List.of(serverUrls)));
  }

  @Override
  public CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
    return client.start(topics, handler);
  }

  @Override
  public SendResult send(PeerId to, ByteBuffer frame) {
    return client.send(to, frame);
  }

  @Override
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    return client.broadcast(topic, frame);
  }

  @Override
  public int maxFrameLength() {
    return client.maxFrameLength();
  }

  @Override
  public long unsentBytes() {
    return client.unsentBytes();
  }

  @Override
  public void subscribe(Set<Topic> topics) {
    client.subscribe(topics);
  }

  @Override
  public void onEpochEnd(ByteBuffer end) {
    client.onEpochEnd(end);
  }

  @Override
  public void reportTo(Consumer<Optional<String>> listener) {
    client.reportTo(listener);
  }

  @Override
  public void close() {
    client.close();
  }
}
