package io.hotshot4j.examples.l2adaptor;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KnownNetworkTest {
  @Test
  void aNodeThatFailsIsNamedWithoutTheSecretsOfItsUrl() throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.start();
    try {
      String host = "127.0.0.1:" + server.getAddress().getPort();
      List<URI> nodes = List.of(URI.create("http://me:hidden@" + host + "/hidden"));
      String message =
          String.valueOf(
              assertThrows(
                      IllegalArgumentException.class,
                      () -> KnownNetwork.genesis(Optional.empty(), Optional.empty(), nodes))
                  .getMessage());
      assertTrue(message.contains(host), message);
      assertFalse(message.contains("hidden"), message);
    } finally {
      server.stop(0);
    }
  }
}
