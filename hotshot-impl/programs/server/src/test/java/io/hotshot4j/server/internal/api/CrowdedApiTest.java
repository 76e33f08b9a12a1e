package io.hotshot4j.server.internal.api;

import static io.hotshot4j.server.internal.api.Visitor.BINARY;
import static io.hotshot4j.server.internal.api.Visitor.assertError;
import static io.hotshot4j.server.internal.api.Visitor.message;
import static io.hotshot4j.server.internal.api.Visitor.next;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.request.Request;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A node with a heap of 256 MiB serves a client while many others misbehave. */
@Tag("slow")
class CrowdedApiTest {
  private static final String THREADS = "jvm_threads_live_threads";
  private static final String STREAMS = "hotshot_api_streams";

  private final List<Socket> crowd = new ArrayList<>();

  @Test
  void servesOthers(@TempDir Path directory) throws Exception {
    Path log = directory.resolve("log");
    Process node =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dorg.sqlite.tmpdir=" + directory,
                "-cp",
                System.getProperty("java.class.path"),
                Notes.class.getName(),
                directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      crowd(
          new Visitor(
              Eventually.retry(
                  "the port",
                  () ->
                      Optional.of(Integer.valueOf(Files.readString(directory.resolve("port")))))));
    } finally {
      node.destroyForcibly().waitFor();
      leave();
      System.out.print(Files.readString(log));
    }
    assertFalse(Files.readString(log).contains("ERROR"));
  }

  private void crowd(Visitor visitor) throws Exception {
    Genesis genesis =
        Genesis.decode(Bytes.ofHex(visitor.get("/v0/info").path("genesis").asString("")));
    execute(visitor, genesis, "large 1000000");
    String large = "?key=" + Responses.hex(Notes.TEXTS.storeKey("large"));

    // Idle connections that have been used twice.
    String read = "GET /v0/state?key=0x00";
    open(visitor, 2_600, read + " HTTP/1.1\r\nHost: localhost:1\r\n\r\n" + read, "\r\n");
    for (Socket socket : crowd) {
      Scanner responses = new Scanner(socket.getInputStream(), StandardCharsets.UTF_8);
      assertNotNull(responses.findWithinHorizon("(?s)HTTP/1.1.*?HTTP/1.1", 0));
    }
    open(visitor, 1_000, "GET /v0/events", "\r\n");
    Eventually.until("1,000 streams", () -> visitor.metric(STREAMS) == 1_000);
    open(visitor, 600, "GET /v0/state?key=0x00&consistency=at:999999", "\r\n");
    open(visitor, 150, "GET /v0/state" + large, "\r\n");
    open(visitor, 50, "GET /v0/proof" + large, "\r\n");
    open(visitor, 50, "GET /v0/events?from=1", "\r\n");

    open(visitor, 100, "GET /v0/info", "Unfinished: ");
    open(
        visitor,
        300,
        "POST /v0/requests",
        "Content-Type: " + BINARY + "\r\nContent-Length: 1000000\r\n\r\n" + "[".repeat(990_000));

    assertError(
        413, "too_large", visitor.post("/v0/requests", BINARY, Bytes.wrap(new byte[8 << 20])));
    assertError(
        400, "invalid_parameter", visitor.get("/v0/tables/counts?key=" + "%7B".repeat(4_000)));
    assertError(
        400,
        "malformed_request",
        visitor.post("/v0/requests", BINARY, Bytes.ofUtf8("[".repeat(15_000))));
    try (var stream = visitor.events("", "")) {
      next(stream, "id: ");
      assertEquals(
          execute(visitor, genesis, "small 1").required("height"), message(stream).path("height"));
    }
    assertEquals(
        "1",
        visitor.get("/v0/tables/counts?key=small&consistency=at_least:1").path("value").asString());
    assertTrue(
        visitor.get("/v0/proof?key=" + Responses.hex(Notes.COUNTS.storeKey("small"))).has("proof"));
    assertEquals(200, visitor.fetch("/readyz").statusCode());
    assertTrue(visitor.metric(THREADS) < 150);

    leave();
    Eventually.until("the end of all streams", () -> visitor.metric(STREAMS) == 0);
    Eventually.until(
        "memory for a large value",
        () -> visitor.get("/v0/state" + large).path("value").asString("").length() > 2_000_000);
  }

  private static JsonNode execute(Visitor visitor, Genesis genesis, String call) {
    return visitor.execute(
        Request.sign(
            genesis,
            LocalCluster.wallet("alice"),
            1,
            Instant.now().plusSeconds(600),
            Transaction.ofUtf8(call)));
  }

  /** The node trusts this test as a proxy, so the connections count as those of 20 clients. */
  private void open(Visitor visitor, int count, String request, String rest) throws IOException {
    for (int i = 0; i < count; i++) {
      crowd.add(
          visitor.open(
              request
                  + " HTTP/1.1\r\nHost: localhost\r\nX-Forwarded-For: 192.0.2."
                  + i % 20
                  + "\r\n"
                  + rest));
      if (i % 100 == 99) {
        visitor.get("/healthz"); // Lets the node catch up, or it would refuse a part of the burst.
      }
    }
  }

  private void leave() throws IOException {
    for (Socket socket : crowd) {
      socket.close();
    }
  }
}
