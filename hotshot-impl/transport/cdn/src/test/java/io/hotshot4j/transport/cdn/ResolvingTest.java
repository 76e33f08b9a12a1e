package io.hotshot4j.transport.cdn;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A resolver may take seconds, and the client has one thread. */
class ResolvingTest {

  @Test
  void nothingIsResolvedWhileThereIsAConnection() {
    AtomicInteger resolved = new AtomicInteger();
    RelayServer server = TestServer.start(Duration.ofMinutes(1), Duration.ofMinutes(1));
    CdnClientOptions options = TestServer.client("relay.example", server.port());
    RelayClient client =
        RelayClient.start(
            options,
            new CdnClientListener() {},
            host -> {
              resolved.incrementAndGet();
              return new InetAddress[] {InetAddress.getLoopbackAddress()};
            });
    try {
      Await.until("both connections", () -> server.status().connections() == 2);
      assertEquals(1, resolved.get());
    } finally {
      client.close();
      server.close();
    }
  }
}
