package io.hotshot4j.transport.nats;

import io.hotshot4j.transport.Transport;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One server for all tests of a class, and another subject prefix for each test. */
final class TckNetwork implements AfterEachCallback, AfterAllCallback {
  private @Nullable NatsServer server;
  private int test;

  /** Peer 1 is an observer, so the kits cover both roles. */
  Transport endpoint(int number) {
    if (server == null) {
      server = NatsServer.start("max_payload: 128KB, max_pending: 8MB, write_deadline: 1s");
    }
    return NatsTransport.open(
        NatsOptions.of(Nodes.genesis(0, 2, 3, 4), Nodes.crypto(number), List.of(server.url()))
            .withObservers(_ -> true)
            .withSubjectPrefix("tck." + test));
  }

  @Override
  public void afterEach(ExtensionContext context) {
    test++;
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (server != null) {
      server.close();
      server = null;
    }
  }
}
