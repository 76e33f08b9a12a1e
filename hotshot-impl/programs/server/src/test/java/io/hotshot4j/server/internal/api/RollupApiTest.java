package io.hotshot4j.server.internal.api;

import static io.hotshot4j.server.internal.api.Visitor.BINARY;
import static io.hotshot4j.server.internal.api.Visitor.assertError;
import static io.hotshot4j.server.internal.api.Visitor.message;
import static io.hotshot4j.server.internal.api.Visitor.next;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import io.hotshot4j.state.request.Request;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RollupApiTest {
  private static final String ALLOWED = "Access-Control-Allow-Origin";

  private final LocalCluster<Long> cluster = LocalCluster.start(1, new Notes());
  private final RollupApi api =
      Notes.api(cluster.node(0))
          .types(Notes.TYPES.withCalls(Note.class))
          .start(Notes.settings(Access.OPEN));
  private final Visitor visitor = new Visitor(api.port());

  record Note(String name, long length) {}

  sealed interface Result {}

  record Filled(long id) implements Result {}

  @AfterAll
  void close() {
    api.close();
    cluster.close();
  }

  private Request sign(String call) {
    return cluster.sign("alice", Transaction.ofUtf8(call));
  }

  private long execute(String call) {
    return visitor.execute(sign(call)).required("height").asLong();
  }

  private JsonNode batch(List<Request> requests) {
    return batch(visitor, requests);
  }

  private static JsonNode batch(Visitor sender, List<Request> requests) {
    CanonicalWriter body = new CanonicalWriter(1024);
    requests.forEach(request -> body.bytes(request.encoded()));
    return sender.post("/v0/requests/batch", BINARY, body.toBytes());
  }

  private static String header(HttpResponse<?> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  @Test
  void describesItsRoutesAndTheNetwork() {
    assertEquals(
        Set.copyOf(api.routes()),
        visitor
            .get("/openapi.json")
            .path("paths")
            .propertyStream()
            .map(path ->
                path.getValue().propertyNames().iterator().next().toUpperCase(Locale.ROOT)
                    + " "
                    + path.getKey())
            .collect(Collectors.toSet()));
    JsonNode info = visitor.get("/v0/info");
    assertEquals(cluster.genesis().encoded(), Bytes.ofHex(info.path("genesis").asString()));
    assertTrue(
        info.path("calls").toString().contains("length") && info.at("/tables/counts").has("key"),
        info::toString);
    assertEquals("alive", visitor.get("/healthz").path("status").asString());
    assertEquals("hotshot4j-rollup", visitor.get("/version").path("name").asString());
    Eventually.until(
        "readiness", () -> visitor.get("/readyz").path("status").asString("").equals("ready"));
  }

  @Test
  void sendingAgainReportsTheOutcomeOfALostResponse() throws IOException {
    Request request = sign("once 1");
    String hex = Responses.hex(request.encoded());
    visitor
        .open(
            "POST /v0/requests HTTP/1.0\r\nHost: localhost\r\nContent-Type: text/plain\r\nContent-Length: "
                + hex.length()
                + "\r\n\r\n"
                + hex)
        .close();
    Eventually.until(
        "the call", () -> visitor.get("/v0/tables/counts?key=once").hasNonNull("value"));
    JsonNode again = visitor.execute(request);
    assertEquals("1", again.path("result").stringValue());
    assertEquals("0x00", again.at("/events/0/data").asString());
    assertEquals(
        "1",
        visitor
            .get("/v0/tables/counts?key=%22once%22&consistency=linearizable")
            .path("value")
            .asString());
  }

  @Test
  void aBatchHasAnOutcomeForEachRequest() {
    JsonNode outcomes = batch(List.of(sign("nonsense"), sign("batch 0"), sign("batch x")));
    assertError(422, "refused", outcomes.path(0));
    assertFalse(outcomes.path(0).required("in_doubt").asBoolean());
    assertEquals("1", outcomes.at("/1/result").asString());
    assertError(422, "threw", outcomes.path(2));
    assertEquals(256, batch(Collections.nCopies(256, sign("many 0"))).findValues("height").size());
    assertError(413, "too_large", batch(Collections.nCopies(257, sign("more 0"))));
  }

  @Test
  void aNewNodeRefusesMoreRequestsThanItHasShownItCanServe() throws Exception {
    try (RollupApi cold =
            Notes.api(cluster.node(0)).slowStartClock(() -> 0).start(Notes.settings(Access.OPEN));
        var threads = Executors.newSingleThreadExecutor()) {
      Visitor sender = new Visitor(cold.port());
      List<Request> waiting =
          Stream.generate(() -> sign("after opened")).limit(SlowStart.INITIAL).toList();
      var outcomes = threads.submit(() -> batch(sender, waiting));
      Hash last = Transaction.of(waiting.getLast().encoded()).hash();
      Eventually.until("the batch is pending", () -> cluster.node(0).engine().isPending(last));
      Request excess = sign("excess 0");

      JsonNode refusal = sender.execute(excess);
      JsonNode ofBatch = batch(sender, List.of(excess));
      execute("opened 0");

      assertError(503, "busy", refusal);
      assertTrue(refusal.required("in_doubt").asBoolean());
      assertError(503, "busy", ofBatch.path(0));
      assertEquals(SlowStart.INITIAL, outcomes.get().findValues("height").size());
      assertEquals("1", sender.execute(excess).path("result").asString());
    }
  }

  @Test
  void theManualsExamplesFitTheDescription() throws IOException {
    try (var page = Files.newBufferedReader(Path.of("../../../doc/reference/rollup-api.md"))) {
      next(page, "```json");
      Visitor.require("Applied", Visitor.parse(page.readLine()));
      next(page, "```text");
      assertEquals(next(page, "id: "), message(page).path("height").asString());
    }
  }

  @Test
  void refusesBadBodies() {
    assertError(400, "malformed_request", batch(List.of()));
    assertError(
        400, "malformed_request", visitor.post("/v0/requests", "text/plain", Bytes.ofUtf8("0xzz")));
    assertError(
        415,
        "unsupported_media_type",
        visitor.post("/v0/requests", "application/json", Bytes.ofUtf8("{}")));
    assertError(
        400,
        "invalid",
        visitor.execute(
            Request.sign(
                cluster.genesis().withChainId(99),
                LocalCluster.wallet("alice"),
                1,
                sign("").expiry(),
                Transaction.ofUtf8("a 0"))));
  }

  @ParameterizedTest
  @CsvSource({
    "state, 400, key is required",
    "state?key=0x1, 400, 256 bytes",
    "state?key=0x&consistensy=local, 400, consistency]",
    "state?key=0x&key=0x, 400, at most once",
    "state?key=0x&consistency=at, 400, at:HEIGHT",
    "proof?key=0x00&epoch=0, 400, from 1",
    "proof?key=0x00&consistency=at:0, 410, later height",
    "tables/counts?limit=1001, 400, 1 to 1000",
    "tables/counts?key=%7B, 400, a key of counts",
    "tables/counts?key=%7B%7D, 400, a key of counts",
    "tables/counts?key=%7B%22a%22:%5B%5B%5D%5D%7D, 400, a key of counts",
    "tables/counts?key=%7B%22a%22:1e9999999999%7D, 400, a key of counts",
    "tables/counts?key=%22a%22%20%22b%22, 400, a key of counts",
    "tables/other, 404, counts",
    "events?from=9999999999999999999, 400, an integer",
    "claims?to=0x00, 400, 20 bytes",
    "claims?to=0x0000000000000000000000000000000000000000, 404, no bridge",
    "requests, 405, POST"
  })
  void saysWhatIsAllowed(String path, int status, String hint) {
    JsonNode error = visitor.get("/v0/" + path);
    assertEquals(status, error.path("status").asInt(), error::toString);
    assertTrue(error.path("message").asString("").contains(hint), error::toString);
  }

  @Test
  void readsAndProvesAtAHeight() throws DecodeException {
    long first = execute("past 0");
    execute("past 0");
    Bytes key = Notes.COUNTS.storeKey("past");
    for (var wanted : Map.of("at:", "\"1\"", "at_least:", "\"2\"").entrySet()) {
      String query = "?key=" + Responses.hex(key) + "&consistency=" + wanted.getKey() + first;
      Bytes value = Bytes.ofUtf8(wanted.getValue());
      assertEquals(Responses.hex(value), visitor.get("/v0/state" + query).path("value").asString());
      assertEquals(
          Optional.of(value),
          proof(visitor, query)
              .verify(new FinalityVerifier(cluster.genesis(), Ed25519.quorumScheme()), key));
    }
    assertTrue(visitor.get("/v0/state?key=0x").path("value").isNull());
    assertEquals(
        Optional.empty(),
        proof(visitor, "?key=0x")
            .verify(new FinalityVerifier(cluster.genesis(), Ed25519.quorumScheme()), ""));
  }

  private static CertifiedStateProof proof(Visitor client, String query) throws DecodeException {
    return CertifiedStateProof.decode(
        Bytes.ofHex(client.get("/v0/proof" + query).required("proof").asString("")));
  }

  @Test
  void aProofHasOnlyTheEndsThatTheClientLacks() throws DecodeException {
    StateMachine<Long> machine =
        (state, _, block) -> {
          state.nameCommittee(Committee.of(List.of(new Member(block.client(), 2))));
          return Outcome.done(0L);
        };
    try (var own = LocalCluster.start(1, machine);
        RollupApi served = RollupApi.of(own.node(0)).start(Notes.settings(Access.OPEN))) {
      own.node(0).execute(Transaction.ofUtf8("change")).join();
      Visitor client = new Visitor(served.port());
      Eventually.until("epoch 2", () -> client.get("/v0/info").path("epoch").asInt() == 2);
      assertEquals(1, proof(client, "?key=0x00&consistency=linearizable").ends().size());
      assertEquals(0, proof(client, "?key=0x00&consistency=linearizable&epoch=2").ends().size());
    }
  }

  @Test
  void pagesEndAtTheLimitOrTheirSize() {
    List.of("z1 1", "z2 1", "z3 70000", "z4 1").forEach(this::execute);
    List<List<String>> pages = new ArrayList<>();
    for (String from = Responses.hex(Notes.TEXTS.storeKey("z1")); from != null; ) {
      JsonNode page = visitor.get("/v0/tables/texts?limit=2&from=" + from);
      pages.add(page.findValuesAsString("key"));
      from = page.path("next").stringValue(null);
    }
    assertEquals(List.of(List.of("z1", "z2"), List.of("z3"), List.of("z4")), pages);
    assertEquals(
        visitor.get("/v0/tables/texts").path("rows"),
        visitor.get("/v0/tables/texts?from=0x").path("rows"));
  }

  @ParameterizedTest
  @CsvSource({"ascending", "descending"})
  void pagesFollowTheOrderOfTheKeys(String order) {
    List<String> keys =
        List.of("Q", "Q%", "Q-EU", "Q.US", "Q/UK", "Q2", "Q\ud83d\ude00", "Q\uff21");
    keys.forEach(key -> execute(key + " 0"));
    List<String> found = new ArrayList<>();
    for (String from = ""; from != null; ) {
      JsonNode page = visitor.get("/v0/tables/texts?prefix=Q&limit=1&order=" + order + from);
      found.addAll(page.findValuesAsString("key"));
      from = page.hasNonNull("next") ? "&from=" + page.path("next").asString() : null;
    }
    assertEquals(order.equals("ascending") ? keys : keys.reversed(), found);
  }

  @Test
  void writesClaimsAndResults() throws DecodeException {
    Claim claim =
        new Claim(
            new Withdrawal(1, Bytes.wrap(new byte[20]), Long.MAX_VALUE, OptionalLong.of(7)),
            2,
            List.of(cluster.genesis().hash()));
    JsonNode json =
        Visitor.require(
            "Claim",
            Visitor.parse(Bytes.wrap(Json.bytes(NetworkRoutes.Claimable.of(claim))).utf8()));
    assertEquals(claim, Claim.decode(Bytes.ofHex(json.path("encoded").asString())));
    assertEquals("7", json.path("refund_of").asString());
    assertEquals(
        "{\"Filled\":{\"id\":\"1\"}}",
        Bytes.wrap(Json.bytes(Objects.requireNonNull(Responses.result(new Filled(1))))).utf8());
    Object results =
        Objects.requireNonNull(
            Responses.result(List.of(new Note("a", 1), Duration.ZERO, Bytes.ofHex("01"))));
    assertEquals(
        "[{\"name\":\"a\",\"length\":\"1\"},\"PT0S\",\"0x01\"]",
        Bytes.wrap(Json.bytes(results)).utf8());
  }

  @Test
  void aStreamResumesAfterItsLastIdAndThenFollowsTheChain() throws IOException {
    long seen = execute("seen 1");
    List<Long> missed = List.of(execute("large 70000"), execute("line\nbreak 1"));
    try (var resumed = visitor.events("?from=1", "Last-Event-ID: " + seen + "\r\n");
        var fresh = visitor.events("", "")) {
      for (long height : missed) {
        assertEquals(height, message(resumed).path("height").asLong());
      }
      next(fresh, "id: ");
      long quiet = execute("quiet 0");
      Eventually.until("a heartbeat", () -> Long.parseLong(next(resumed, "id: ")) >= quiet);
      long live = execute("live 1");
      cluster.deposit(Bytes.wrap(new byte[20]), 1, Bytes.ofUtf8("x"));
      for (var stream : List.of(resumed, fresh)) {
        assertEquals(live, message(stream).path("height").asLong());
        assertEquals("0", message(stream).at("/l1_messages/0/index").asString());
      }
    }
    assertEquals(1, visitor.get("/v0/info").path("l1_messages").asInt());
    assertEquals(200, visitor.send("HEAD", "/v0/events", Bytes.EMPTY).statusCode());
    Eventually.until("the end of all streams", () -> visitor.metric("hotshot_api_streams") == 0);
  }

  @Test
  void aStreamHasEveryEventOfALargeBlock() throws IOException {
    // A control character takes 6 bytes in JSON.
    StateMachine<Long> machine =
        new StateMachine<>() {
          @Override
          public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
            state.putLong("events", call.bytes().toLong());
            emit(state);
            return Outcome.done(0L);
          }

          @Override
          public void endBlock(Store state, BlockInfo block) {
            emit(state);
            state.putLong("events", 0);
          }

          @Override
          public WorkLimits workLimits(int version) {
            return WorkLimits.of(1_000_000, 2_000_000);
          }

          private void emit(Store state) {
            LongStream.range(0, state.getLong("events"))
                .forEach(_ -> state.emit("\1".repeat(64), Bytes.EMPTY));
          }
        };
    try (var own = LocalCluster.start(1, machine);
        RollupApi served = Notes.api(own.node(0)).start(Notes.settings(Access.OPEN));
        var stream = new Visitor(served.port()).events("?from=1", "")) {
      long before = own.node(0).execute(Transaction.of(Bytes.ofLong(1))).join().height().value();
      own.node(0).execute(Transaction.of(Bytes.ofLong(8_000))).join();
      assertEquals(before, message(stream).path("height").asLong());
      assertEquals(16_000, message(stream).path("events").size());
      long after = own.node(0).execute(Transaction.of(Bytes.ofLong(1))).join().height().value();
      assertEquals(after, message(stream).path("height").asLong());
    }
  }

  @ParameterizedTest
  @CsvSource({"1000, 410, pruned", "0, 404, no_receipts"})
  void reportsMissingReceiptsAndAStoppedNode(long retained, int status, String code)
      throws IOException {
    var node = Notes.node(Backend.memory(), retained);
    try (node;
        RollupApi served = Notes.api(node).start(Notes.settings(Access.OPEN));
        RollupApi silent =
            Notes.api(node).heartbeat(Duration.ofHours(1)).start(Notes.settings(Access.OPEN))) {
      Visitor client = new Visitor(served.port());
      Eventually.retryUntil(
          "pruning",
          () -> {
            node.execute(Transaction.ofUtf8("a 2000")).join();
            try (var stream = client.events("?from=1", "")) {
              return !stream.readLine().contains("200");
            }
          });
      // A heartbeat before the first page would begin the stream with status 200.
      assertError(status, code, new Visitor(silent.port()).get("/v0/events?from=1"));
      Request late = node.prepare(Transaction.ofUtf8("late 0"));
      try (var stream = client.events("?from=1000000", "")) {
        next(stream, "id: ");
        stop(node);
        assertEquals("failure", next(stream, "event: "));
      }
      assertError(503, "unavailable", client.execute(late));
      assertTrue(client.execute(late).path("in_doubt").asBoolean());
      assertError(503, "not_ready", client.get("/readyz"));
    }
  }

  private static void stop(ReplicatedState<?> node) {
    node.close();
  }

  @Test
  void everyPageMaySubmitButOnlyAllowedOnesRead() {
    String other = "https://other.example";
    String friend = "https://friend.example";
    assertEquals(
        "*",
        header(visitor.send("OPTIONS", "/v0/requests", Bytes.EMPTY, "Origin", other), ALLOWED));
    var sent =
        visitor.send(
            "POST",
            "/v0/requests",
            sign("page 0").encoded(),
            "Origin",
            other,
            "Content-Type",
            BINARY);
    assertEquals("200 *", sent.statusCode() + " " + header(sent, ALLOWED));
    for (String path : List.of("/v0/info", "/v0/tables/counts", "/v0/events?from=x")) {
      assertEquals("", header(visitor.fetch(path, "Origin", other), ALLOWED));
      assertEquals(friend, header(visitor.fetch(path, "Origin", friend), ALLOWED));
    }
  }

  @Test
  void requiresATokenIfConfigured(@TempDir Path directory) throws IOException {
    Path tokens = Files.writeString(directory.resolve("tokens"), "alice " + "a".repeat(16));
    try (RollupApi served =
        Notes.api(cluster.node(0))
            .start(Notes.settings(new Access(Optional.empty(), Optional.of(tokens))))) {
      Visitor client = new Visitor(served.port());
      Bytes body = sign("token 0").encoded();
      assertError(401, "unauthorized", client.post("/v0/requests", BINARY, body));
      assertError(401, "unauthorized", client.post("/v0/requests/batch", BINARY, body));
      assertEquals(
          200,
          client
              .send(
                  "POST",
                  "/v0/requests",
                  body,
                  "Content-Type",
                  BINARY,
                  "Authorization",
                  "Bearer " + "a".repeat(16))
              .statusCode());
    }
  }

  @Test
  void servesOnlyThePagesOwnFiles(@TempDir Path directory) throws IOException {
    Path page = Files.createDirectory(directory.resolve("page"));
    for (String name : List.of("index.html", "key.pem", ".hidden.js", "../outside.js")) {
      Files.writeString(page.resolve(name), name);
    }
    Files.createSymbolicLink(page.resolve("link.js"), directory.resolve("outside.js"));
    try (RollupApi served =
        Notes.api(cluster.node(0)).page(page).start(Notes.settings(Access.OPEN))) {
      Visitor client = new Visitor(served.port());
      assertEquals("index.html", client.fetch("/").body());
      String policy = header(client.fetch("/"), "Content-Security-Policy");
      assertTrue(
          policy.matches(
              "default-src 'none'; script-src 'self';.*connect-src 'self' https://friend.example"),
          policy);
      for (String path :
          List.of(
              "/key.pem",
              "/.hidden.js",
              "/link.js",
              "/../outside.js",
              "/%2e%2e/outside.js",
              "/absent.js")) {
        assertEquals(4, client.fetch(path).statusCode() / 100, path);
      }
      assertTrue(client.get("/v0/info").has("height"));
    }
  }
}
