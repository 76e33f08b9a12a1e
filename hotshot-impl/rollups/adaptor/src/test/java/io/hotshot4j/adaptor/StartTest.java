package io.hotshot4j.adaptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.harness.Eventually;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An adaptor starts with nodes that are down, silent or of another network. */
class StartTest implements RollupNode {
  private static final Genesis OWN =
      Genesis.of(Committee.ofEqualStake(List.of(Ed25519.insecureKeyPair(0).publicKey())))
          .withMaxBlockBytes(1024);
  private static final Genesis OTHER = OWN.withChainId(5);
  private static final String SILENT = "silent";

  /** The nodes that are up, by the first part of their paths. They have no blocks. */
  private final Map<String, Genesis> up = new ConcurrentHashMap<>();

  private final List<Bytes> submitted = new CopyOnWriteArrayList<>();
  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

  StartTest() throws IOException {
    server.createContext("/", this::serve);
    server.createContext("/" + SILENT, _ -> {});
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      Genesis genesis = up.get(path.split("/", -1)[1]);
      byte[] body;
      if (genesis != null && path.endsWith("/genesis")) {
        body = genesis.encoded().toByteArray();
      } else if (genesis != null && path.endsWith("/batch")) {
        submitted.add(Bytes.wrap(exchange.getRequestBody().readAllBytes()));
        body = new byte[1];
      } else {
        exchange.sendResponseHeaders(503, -1);
        return;
      }
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public Optional<Position> position() {
    return Optional.empty();
  }

  @Override
  public void execute(List<OrderedTransaction> transactions, Position next) {}

  private Adaptor.Builder builder(String... nodes) {
    String base = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    return Adaptor.builder(
        OWN.hash(), Stream.of(nodes).map(it -> URI.create(base + it)).toList(), 7, this);
  }

  private static void awaitProblem(Adaptor adaptor, String pattern) {
    Eventually.until(
        pattern, () -> adaptor.status().problem().orElse("").matches(pattern), adaptor::status);
  }

  @Test
  @Tag("slow")
  void itStartsDuringAnOutageAndContinuesAfterIt() throws IOException {
    try (Adaptor adaptor = builder("a").start()) {
      awaitProblem(adaptor, "waiting for HotShot: .* 503 .*");
      adaptor.submit(Bytes.wrap(new byte[2_000]));
      adaptor.submit(Bytes.ofUtf8("fits"));
      up.put("a", OTHER);
      awaitProblem(adaptor, "cannot use HotShot: .* its genesis is " + OTHER.hash() + ".*");
      up.put("a", OWN);
      Eventually.until("it submits", () -> !submitted.isEmpty(), adaptor::status);
      assertEquals(Integer.BYTES + Long.BYTES + "fits".length(), submitted.getFirst().length());
      assertEquals(1, adaptor.status().pending());
      awaitProblem(adaptor, "no HotShot node has responded .* with a proven height: .* 503 .*");
    }
  }

  @Test
  void onlyWrongSettingsFailTheStart() throws IOException {
    up.putAll(Map.of("a", OTHER, "b", OTHER, "own", OWN));
    IOException error = assertThrows(IOException.class, builder("a", "b")::start);
    assertTrue(error.toString().contains("its genesis is " + OTHER.hash()), error::toString);
    assertThrows(IllegalArgumentException.class, builder("down?query")::start);
    assertThrows(
        IllegalArgumentException.class, builder("own").client(it -> it.withToken(""))::start);
    try (Adaptor adaptor = builder("a", "down").start()) {
      awaitProblem(adaptor, "waiting for HotShot: .* its genesis is .* 503 .*");
    }
  }

  @Test
  @Tag("slow")
  void aSilentNodeDoesNotHoldUpTheStart() throws IOException {
    up.put("own", OWN);
    try (Adaptor adaptor = builder(SILENT, SILENT + "/too", "own").start()) {
      assertThrows(
          IllegalArgumentException.class,
          () -> adaptor.submit(Bytes.wrap(new byte[2_000])),
          "it knows the block size");
    }
  }
}
