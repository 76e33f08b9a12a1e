package io.hotshot4j.transport.nats;

import io.hotshot4j.api.LocalNode;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.nats.internal.NatsTransportClient;
import java.util.List;

/**
 * A transport over a NATS cluster. Members reach every node; two observers (non-members) discover
 * each other only when one sends to the other.
 *
 * <p>The stage of {@link #start} waits while no server can be reached. It fails if every server
 * refuses the credentials, the TLS settings or a subscription. After that stage has completed, the
 * transport retries whatever fails, and tells the {@linkplain #reportTo listener} why.
 */
public final class NatsTransport extends ForwardingTransport {
  private NatsTransport(NatsTransportClient client) {
    super(client);
  }

  /** Returns a transport that connects in the background, and keeps trying until it is closed. */
  public static NatsTransport open(NatsOptions options) {
    return new NatsTransport(
        NatsTransportClient.open(
            options.genesis(),
            options.crypto(),
            options.access().requireSafeLogin(),
            options.subjectPrefix(),
            options.observers()));
  }

  /** Opens a transport with the default options, for servers that need no credentials file. */
  public static NatsTransport open(LocalNode node, String... serverUrls) {
    return open(NatsOptions.of(node.genesis(), node.crypto(), List.of(serverUrls)));
  }
}
