package io.hotshot4j.rollup;

import static io.hotshot4j.rollup.SampleChain.BOTH;
import static io.hotshot4j.rollup.SampleChain.FIRST;
import static io.hotshot4j.rollup.SampleChain.GENESIS;
import static io.hotshot4j.rollup.SampleChain.LATER;
import static io.hotshot4j.rollup.SampleChain.MILLIS;
import static io.hotshot4j.rollup.SampleChain.QUORUM;
import static io.hotshot4j.rollup.SampleChain.SECOND;
import static io.hotshot4j.rollup.SampleChain.STATE;
import static io.hotshot4j.rollup.SampleChain.child;
import static io.hotshot4j.rollup.SampleChain.end;
import static io.hotshot4j.rollup.SampleChain.header;
import static io.hotshot4j.rollup.SampleChain.proof;
import static io.hotshot4j.rollup.SampleChain.state;
import static io.hotshot4j.rollup.SampleChain.votes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The client with nodes that lie or die. Its pauses and its clock are virtual. */
class RollupClientTest {
  private static final Bytes ALICE = Bytes.ofUtf8("alice");
  private static final String DIES = "";
  private static final String HANGS = "hangs";

  /** A status and a body for each exchange, at whichever node. The last one repeats. */
  private final Queue<String> script = new ConcurrentLinkedQueue<>();

  private final List<String> paths = new CopyOnWriteArrayList<>();
  private final Set<Bytes> bodies = ConcurrentHashMap.newKeySet();
  private final List<RollupClient> clients = new ArrayList<>();
  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private volatile Set<String> slow = Set.of();
  private final AtomicLong delays = new AtomicLong();
  private long millis = MILLIS;

  private final class Time implements Scheduler {
    @Override
    public long nanoTime() {
      return (millis + delays.get()) * 1_000_000;
    }

    @Override
    public long currentTimeMillis() {
      return millis;
    }

    @Override
    public RandomGenerator random() {
      return new Random(0);
    }

    @Override
    public void sleep(Duration time) {
      millis += 10_000;
    }

    @Override
    public <T> T await(Future<T> result, Duration limit) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Task start(String name, Runnable task) {
      throw new UnsupportedOperationException();
    }
  }

  RollupClientTest() throws IOException {
    server.createContext("/", this::serve);
    server.start();
  }

  @AfterEach
  void stop() {
    clients.forEach(RollupClient::close);
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    paths.add(exchange.getRequestURI().toString());
    if (slow.contains(exchange.getRequestURI().getPath().substring(1, 2))) {
      delays.addAndGet(14_000);
    }
    bodies.add(Bytes.wrap(exchange.getRequestBody().readAllBytes()));
    String response = script.size() > 1 ? script.remove() : script.element();
    if (!response.equals(HANGS)) {
      try (exchange) {
        if (!response.equals(DIES)) {
          exchange.getResponseHeaders().set("Connection", "close");
          exchange.sendResponseHeaders(Integer.parseInt(response.substring(0, 3)), 0);
          exchange
              .getResponseBody()
              .write(response.substring(3).replace('\'', '"').getBytes(UTF_8));
        }
      }
    }
  }

  private RollupClient client(UnaryOperator<RollupClient.Builder> settings) {
    String base = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    var builder =
        RollupClient.builder(
            GENESIS, Stream.of("a", "b", "c").map(it -> URI.create(base + it)).toList());
    builder.time = new Time();
    RollupClient client = settings.apply(builder.account("11".repeat(32))).build();
    clients.add(client);
    return client;
  }

  private void answer(String... responses) {
    script.clear();
    paths.clear();
    script.addAll(List.of(responses));
  }

  private String asked() {
    return paths.stream().map(it -> it.substring(1, 2)).collect(Collectors.joining());
  }

  private static String done(long height, String result) {
    return "200{'height':'%d','result':%s,'events':[]}".formatted(height, result);
  }

  private static String error(String code, boolean inDoubt) {
    return "422{'code':'%s','message':'says %1$s','in_doubt':%s}".formatted(code, inDoubt);
  }

  private static String served(CertifiedStateProof proof) {
    return "200{'height':'99','proof':'0x" + proof.encoded().toHex() + "'}";
  }

  private static void requireFails(Reason reason, boolean inDoubt, String part, Executable call) {
    var failure = assertThrows(RequestException.class, call);
    assertEquals(List.of(reason, inDoubt), List.of(failure.reason(), failure.isInDoubt()));
    assertTrue(failure.toString().contains(part), failure::toString);
  }

  @Test
  void theSameBytesGoRoundUntilTheOutcomeIsKnown() throws Exception {
    RollupClient client = client(it -> it);
    Request request = client.sign("call");
    answer(
        DIES,
        "502<html>",
        error("expired", true),
        error("busy", false),
        done(-1, "1"),
        "422{'code':'refused','message':''}",
        "200" + "[".repeat(5_000),
        done(7, "{'a':1}"));
    assertEquals("{\"a\":1}", client.execute(request).result());
    assertEquals(7, client.execute(request).height().value());
    assertEquals("abcabcabb", asked());
    assertEquals(Set.of(request.encoded()), bodies);
  }

  @Test
  void aSlowNodeIsLeftWithoutSendingAnythingAgainUnlessAllAreSlow() throws Exception {
    RollupClient client = client(it -> it);
    Request request = client.sign("call");
    answer(done(7, "1"));
    slow = Set.of("a");
    for (int i = 0; i < 3; i++) {
      client.execute(request);
    }
    assertEquals("abb", asked());

    answer(done(7, "1"));
    slow = Set.of("a", "b", "c");
    for (int i = 0; i < 6; i++) {
      client.execute(request);
    }
    assertEquals("bcccca", asked());
  }

  @Test
  void oneNodeCannotHideADelivery() throws Exception {
    RollupClient client = client(it -> it);
    String hides = "200{'l1_messages':'0'}";
    answer(hides, error("busy", false), hides, "200{'l1_messages':'1'}");
    assertFalse(client.isDelivered(0));
    assertTrue(client.isDelivered(0));
    assertEquals("abac", asked());
  }

  @Test
  void onlyAFinalAnswerEndsTheDoubt() {
    RollupClient client = client(it -> it);
    Executable call = () -> client.execute(client.sign("call"));
    answer(DIES, error("not_admitted", true));
    requireFails(Reason.NOT_ADMITTED, true, "says not_admitted", call);
    assertEquals("abc", asked());
    answer(error("busy", true));
    requireFails(Reason.UNAVAILABLE, true, "says busy", call);
    assertEquals(MILLIS + 60_000, millis);
    answer(DIES, error("refused", false));
    requireFails(Reason.REFUSED, false, "says refused", call);
    Thread.currentThread().interrupt();
    assertThrows(InterruptedException.class, call);
    client.close();
    requireFails(Reason.UNAVAILABLE, true, "the client is closed", call);
  }

  @Test
  void silentNodesTimeOut() {
    RollupClient client = client(it -> it.timeouts(Duration.ofMillis(20), Duration.ofSeconds(1)));
    answer(HANGS);
    requireFails(
        Reason.UNAVAILABLE,
        true,
        "no response within 20 ms",
        () -> client.execute(client.sign("call")));
  }

  @Test
  void oneLiarDecidesNothingIfTwoMustAgree() throws Exception {
    RollupClient client = client(it -> it.agreeingNodes(2));
    Request request = client.sign("call");
    for (String lie : List.of(error("refused", false), done(8, "'x'"))) {
      answer(lie, DIES, DIES, lie, done(7, "'5'"));
      assertEquals("5", client.execute(request).result());
    }
    answer(done(7, "'x'"), done(7, "'5'"));
    assertEquals("5", client.execute(request).result());
    answer(done(7, "'5'"), done(7, "'x'"), done(7, "'y'"));
    assertFalse(client.execute(request).hasResult());
    answer(done(0, "'x'"), error("refused", false), DIES);
    requireFails(Reason.UNAVAILABLE, true, "", () -> client.execute(request));
  }

  @Test
  void oneLiarNeitherHidesThatACallRanNorOutvotesTheOthersOnTheBridge() {
    RollupClient client = client(it -> it.agreeingNodes(2));
    answer(error("refused", false), error("expired", false), error("refused", false));
    requireFails(Reason.REFUSED, false, "", () -> client.execute(client.sign("call")));

    String bridge = "0x" + "22".repeat(20);
    URI unused = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    String denial = "200{'bridge':null}";
    answer(denial, denial, "200{'bridge':'" + bridge + "','rules':3}", denial);
    requireFails(
        Reason.UNAVAILABLE,
        false,
        "does not follow the bridge",
        client(it -> it.bridge(bridge, List.of(unused)))::verifyBridge);
  }

  @Test
  void forgedProofsAndReportedHeightsHaveNoEffect() throws Exception {
    RollupClient client = client(it -> it);
    answer(
        done(1_000_000, "1"),
        served(proof(FIRST, state("900", false), "alice")),
        served(proof(SECOND, votes(SECOND, BOTH))),
        served(proof(FIRST, STATE, "alice")));
    client.execute(client.sign("call"));
    assertEquals(
        new RollupClient.Proven(Optional.of(Bytes.ofUtf8("500")), FIRST), client.prove(ALICE));
  }

  @Test
  void staleProofsAreRefused() throws Exception {
    RollupClient client = client(it -> it);
    for (long least : List.of(2, 0)) {
      answer(served(proof(FIRST, STATE, "alice")), served(proof(SECOND, STATE, "alice")));
      assertEquals(SECOND, client.prove(ALICE, new BlockHeight(least)).block());
    }
    answer(served(proof(FIRST, STATE, "alice")), served(proof(SECOND, STATE, "alice")));
    millis += 120_000;
    assertEquals(SECOND, client.prove(ALICE).block());
    millis++;
    requireFails(Reason.UNAVAILABLE, false, "the limit is 120 s", () -> client.prove(ALICE));
  }

  @Test
  void formerMembersAreRefusedAfterAnEndOrWithACheckpoint() throws Exception {
    RollupClient client = client(it -> it.checkpoint(Checkpoint.of(end(QUORUM))));
    String former = served(proof(child(LATER, 1, header(STATE)), STATE, "alice"));
    answer(
        former,
        served(proof(LATER, votes(LATER, BOTH), end(QUORUM))),
        former,
        served(proof(LATER, votes(LATER, BOTH))));
    assertEquals(LATER, client.prove(ALICE).block());
    assertEquals(LATER, client.prove(ALICE).block());
    assertTrue(paths.get(3).endsWith("epoch=2"), paths::toString);
  }

  private static String message(int height) {
    return "id: " + height + "\ndata: {'events':[{'type':'t','data':'0x01'}]}\n\n";
  }

  @Test
  void aStreamResumesAfterItsLastCompleteMessage() throws Exception {
    RollupClient client = client(it -> it);
    answer(
        "200" + message(2) + "id: 4\n\n" + message(5).strip(),
        "200event: failure\ndata: {}\n\n",
        error("pruned", false),
        "200" + message(2) + message(5) + message(6) + message(7));
    List<Long> heights = new ArrayList<>();
    client.follow(
        new BlockHeight(1), (height, _) -> heights.add(height.value()) && height.value() < 6);
    assertEquals(List.of(2L, 5L, 6L), heights);
    assertEquals("/c/v0/events?from=5", paths.get(3));
    answer(error("pruned", false));
    requireFails(
        Reason.NOT_RETAINED,
        false,
        "says pruned",
        () -> client.follow(new BlockHeight(1), (_, _) -> true));
  }

  @Test
  void nothingIsDepositedUnlessTheBridgeIsTheNetworksOwn() throws Exception {
    Genesis other =
        Rollup.genesis(
            List.of(Seat.of(Ed25519.insecureKeyPair(1))),
            (_, _, _) -> Outcome.done(0),
            FakeBridge.CHAIN_ID);
    try (var l1 = new FakeBridge(FakeBridge.genuine(other))) {
      RollupClient client = client(it -> it.bridge(l1.address.toString(), List.of(l1.url())));
      answer(info(l1.address, 3), served(proof(FIRST, STATE, "\0")));
      String refusal = assertThrows(IOException.class, () -> client.deposit(1)).toString();
      assertTrue(refusal.contains("belongs to the genesis"), refusal);
      answer(info(l1.lightClient, 3));
      requireFails(Reason.UNAVAILABLE, false, "does not follow", () -> client.deposit(1));
      answer(info(l1.address, 2));
      requireFails(Reason.UNAVAILABLE, false, "rules version 3", () -> client.deposit(1));
    }
  }

  @Test
  void aCallIsNotSignedIfAnAccountInItWouldLoseFunds() {
    String zero = "'0x" + "00".repeat(20) + "'";
    String good = "'0x" + "a1".repeat(20) + "'";
    String call = "{'Pay':{'asset':%s,'to':[null,%s]}}";
    RollupClient client = client(it -> it);
    client.sign(call.formatted(good, good).replace('\'', '"'));
    assertEquals(List.of(), paths);

    answer(
        "200{'calls':{'type':'union','cases':[{'name':'Pay','type':'record','fields':["
            + "{'name':'asset','type':'bytes'},{'name':'to','type':'list','item':"
            + "{'type':'optional','item':{'type':'account'}}}]}]}}");
    client.sign(call.formatted(zero, good).replace('\'', '"'));
    String burn = call.formatted(good, zero).replace('\'', '"');
    String refusal =
        assertThrows(IllegalArgumentException.class, () -> client.sign(burn)).toString();
    assertTrue(refusal.contains("the zero address"), refusal);
    assertEquals(client.client(), client.signUnchecked(burn).client());
    answer("200{'calls':null}");
    client.sign(burn);
  }

  @Test
  void theKeysAndValuesOfAMapAreCheckedToo() {
    String zero = "\"0x" + "00".repeat(20) + "\"";
    String good = "\"0x" + "a1".repeat(20) + "\"";
    RollupClient client = client(it -> it);
    answer(
        "200{'calls':{'type':'record','fields':[{'name':'heirs','type':'map',"
            + "'key':{'type':'account'},'item':{'type':'account'}}]}}");
    for (String pair : List.of(zero + "," + good, good + "," + zero)) {
      assertThrows(
          IllegalArgumentException.class, () -> client.sign("{\"heirs\":[[" + pair + "]]}"));
    }
  }

  private static String info(EthereumAddress bridge, int rules) {
    return "200{'bridge':'%s','rules':%d}".formatted(bridge, rules);
  }

  @Test
  void badSettingsAreNamed() {
    Map.<String, Executable>of(
            "http://", () -> RollupClient.builder(GENESIS, List.of(URI.create("node:80"))),
            "one or more", () -> RollupClient.builder(GENESIS, List.of()),
            "1 to 3", () -> client(it -> it.agreeingNodes(4)),
            "positive", () -> client(it -> it.maxProofAge(Duration.ZERO)),
            "Builder.bridge", () -> client(it -> it).deposit(1))
        .forEach((part, call) ->
            assertTrue(assertThrows(RuntimeException.class, call).toString().contains(part), part));
  }

  @Test
  void byDefaultOneNodesRefusalDecidesNothing() throws Exception {
    RollupClient client = client(it -> it);
    Request request = client.sign("call");
    answer(error("refused", false), done(7, "'5'"));
    assertEquals("5", client.execute(request).result());

    answer(error("refused", false), DIES);
    requireFails(Reason.UNAVAILABLE, true, "", () -> client.execute(request));
    assertEquals(new Agreement(2, 2, false), Agreement.among(4));
  }

  @Test
  void aDeadNodeIsNotAskedAgainForAgreement() throws Exception {
    RollupClient client = client(it -> it.agreeingNodes(2));
    answer(DIES, done(7, "1"));
    for (int i = 0; i < 3; i++) {
      client.execute(client.sign("call"));
    }
    assertEquals("abccbbc", asked());
  }
}
