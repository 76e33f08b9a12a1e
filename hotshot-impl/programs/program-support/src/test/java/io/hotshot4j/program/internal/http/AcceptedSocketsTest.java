package io.hotshot4j.program.internal.http;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.javalin.Javalin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.SelectableChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AcceptedSocketsTest {
  @Test
  void aStopClosesASocketThatHasNoConnectionYet() throws Exception {
    var accepted = new CompletableFuture<SelectableChannel>();
    var stopped = new CompletableFuture<Void>();
    Javalin server = start();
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

  /** The race is inside the JDK, so the test can only repeat it. A lost socket never ends. */
  @Test
  @Tag("slow")
  void aStopEndsEverySocketThatConnectsMeanwhile() throws Exception {
    for (int round = 0; round < 300; round++) {
      Javalin server = start();
      int port = server.port();
      List<Socket> clients = new ArrayList<>();
      Thread stop = Thread.ofPlatform().start(server::stop);
      try {
        while (stop.isAlive() && clients.size() < 200) {
          clients.add(new Socket(InetAddress.getLoopbackAddress(), port));
        }
      } catch (SocketException _) {
        // The server has stopped listening.
      }
      stop.join();
      for (Socket client : clients) {
        assertDoesNotThrow(() -> awaitEnd(client), "round " + round);
      }
    }
  }

  private static void awaitEnd(Socket client) throws IOException {
    try (client) {
      client.setSoTimeout(10_000);
      client.getOutputStream().write('G'); // Provokes a reset if the server has no such socket.
      client.getInputStream().read();
    } catch (SocketException _) {
      // A reset is an end too.
    }
  }

  private static Javalin start() {
    return Javalin.create(config -> HttpBounds.configure(config, TrustedProxies.NONE))
        .start("127.0.0.1", 0);
  }
}
