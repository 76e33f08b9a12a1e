package io.hotshot4j.program.internal.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.javalin.Javalin;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.channels.SelectableChannel;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.Test;

class AcceptedSocketsTest {
  @Test
  void aStopClosesASocketThatHasNoConnectionYet() throws Exception {
    var accepted = new CompletableFuture<SelectableChannel>();
    var stopped = new CompletableFuture<Void>();
    Javalin server =
        Javalin.create(config -> HttpBounds.configure(config, TrustedProxies.NONE))
            .start("127.0.0.1", 0);
    var connector = (ServerConnector) server.jettyServer().server().getConnectors()[0];
    connector
        .getSelectorManager()
        .addEventListener(
            new SelectorManager.AcceptListener() {
              @Override
              public void onAccepting(SelectableChannel socket) {
                accepted.complete(socket);
                stopped.join();
              }
            });
    try (var client = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      SelectableChannel socket = accepted.get();
      connector.stop();
      assertFalse(socket.isOpen());
      assertEquals(-1, client.getInputStream().read());
    } finally {
      stopped.complete(null);
      server.stop();
    }
  }
}
