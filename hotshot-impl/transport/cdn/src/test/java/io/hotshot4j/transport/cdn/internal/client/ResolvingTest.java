package io.hotshot4j.transport.cdn.internal.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.transport.cdn.Await;
import io.hotshot4j.transport.cdn.TestServer;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.server.RelayServer;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A resolver may take seconds, and the client has one thread. */
class ResolvingTest {
  private static final class Silent implements RelayClient.Listener {
    @Override
    public void onConnected() {}

    @Override
    public void onDisconnected(String reason) {}

    @Override
    public void onProgress(int connected, int expected) {}

    @Override
    public void onNotice(RelayClient.Notice cause, String text) {}

    @Override
    public void onStart(ControlMessages.Start start) {}

    @Override
    public void onRefused(String reason) {}

    @Override
    public void onClosed() {}
  }

  @Test
  void nothingIsResolvedWhileThereIsAConnection() {
    AtomicInteger resolved = new AtomicInteger();
    RelayServer server = TestServer.start(Duration.ofMinutes(1), Duration.ofMinutes(1));
    ClientSettings options = TestServer.clientSettings("relay.example", server.port());
    RelayClient client =
        RelayClient.start(
            options,
            new Silent(),
            _ -> {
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
