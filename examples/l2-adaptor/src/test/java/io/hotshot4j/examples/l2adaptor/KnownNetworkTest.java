package io.hotshot4j.examples.l2adaptor;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.light.Checkpoint;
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

  @Test
  void aCheckpointThatNoNodeHasIsRefusedAtOnce() throws IOException {
    Genesis genesis =
        Genesis.of(Committee.ofEqualStake(List.of(Ed25519.insecureKeyPair(0).publicKey())));
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/v0/config/genesis",
        exchange -> {
          exchange.sendResponseHeaders(200, genesis.encoded().length());
          exchange.getResponseBody().write(genesis.encoded().toByteArray());
          exchange.close();
        });
    server.createContext(
        "/v0/node/epoch-ends",
        exchange -> {
          byte[] noEnds = new CanonicalWriter(12).i64(1).i32(0).toBytes().toByteArray();
          exchange.sendResponseHeaders(200, noEnds.length);
          exchange.getResponseBody().write(noEnds);
          exchange.close();
        });
    server.start();
    try {
      List<URI> nodes = List.of(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
      KnownNetwork.connect(genesis.hash(), nodes, Optional.empty()).close();
      Optional<Checkpoint> checkpoint = Optional.of(Checkpoint.parse("7:" + Hash.ZERO));
      Exception refusal =
          assertThrows(
              IllegalArgumentException.class,
              () -> KnownNetwork.connect(genesis.hash(), nodes, checkpoint).close());
      assertTrue(
          String.valueOf(refusal.getMessage()).contains("do not reach the checkpoint"),
          refusal::getMessage);
    } finally {
      server.stop(0);
    }
  }
}
