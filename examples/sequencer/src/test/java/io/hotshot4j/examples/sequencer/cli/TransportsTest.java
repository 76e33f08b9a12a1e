package io.hotshot4j.examples.sequencer.cli;

import static io.hotshot4j.program.internal.cli.ProgramNames.SEQUENCER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.harness.ScenarioException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.program.internal.commands.KeyProgram;
import io.hotshot4j.program.internal.commands.MembersProgram;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.CdnClientListener;
import io.hotshot4j.transport.cdn.CdnClientOptions;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/**
 * Sequencers in this process, on the transports that their options choose. Both members are needed.
 */
@Tag("slow")
class TransportsTest {
  private final Deque<AutoCloseable> running = new ArrayDeque<>();
  private final int cdnPort = FreePorts.next();
  private final String cdn = "--cdn-url=tcp://127.0.0.1:" + cdnPort;
  private int submitted;

  @TempDir private Path directory;

  /** As the operator's guide describes it. */
  @BeforeEach
  void writeGenesis() throws IOException {
    List<String> entries = new ArrayList<>();
    for (int node = 0; node < 3; node++) {
      entries.add(Run.of(KeyProgram.commandLine(SEQUENCER, Map.of()), "--member", key(node)).out());
    }
    Files.writeString(directory.resolve("entry.json"), entries.remove(2));
    Files.writeString(
        directory.resolve("genesis.json"),
        "{\"protocolVersion\": %s, \"members\": [%s]}"
            .formatted(SigningDomain.NEWEST_VERSION, String.join(",", entries)));
    for (int node = 0; node < 2; node++) {
      Founders.home(directory.resolve("state-" + node), genesis().committee().member(node).key());
    }
  }

  @AfterEach
  void stop() throws Exception {
    // The commands set the level for the whole JVM.
    LogLevel.INFO.apply();
    for (AutoCloseable part : running) {
      part.close();
    }
  }

  @Test
  void foundersRefuseAnOldGenesisAndStartOnceItIsCorrected() throws Exception {
    Path file = directory.resolve("genesis.json");
    String corrected = Files.readString(file);
    Files.writeString(file, corrected.replaceFirst("\"protocolVersion\": \\d+, ", ""));
    try (CdnServer _ = server(cdnPort, genesis())) {
      for (Sequencer node : List.of(node(0, cdn), node(1, cdn))) {
        String refusal =
            assertThrows(CompletionException.class, node.ended().toCompletableFuture()::join)
                .toString();
        assertTrue(refusal.contains("put \"protocolVersion\": 4 into its file"), refusal);
        node.close();
      }
    }
    Files.writeString(file, corrected);
    server(cdnPort, genesis());
    decide(node(0, cdn), node(1, cdn));
  }

  @Test
  void membersOutliveTheCdnServerAndRestartWithoutIt() throws Exception {
    CdnServer server = server(cdnPort, genesis());
    Sequencer first = node(0, cdn);
    Sequencer second = node(1, cdn);
    awaitPaths(first, "direct", "[1]");
    awaitPaths(second, "direct", "[0]");
    server.close();
    decide(first, second);
    awaitPaths(first, "direct", "[1]");
    String member = genesis().committee().member(1).key().toString();
    String line = "hotshot_member_path{member=\"" + member + "\",path=\"%s\"} 1.0";
    assertEquals(List.of(line.formatted("direct")), pathMetrics(first));
    assertEquals("direct", get(first, "/live/state").body().at("/members/1/path").asString());

    second.close();
    Eventually.until(
        "unreachable", () -> pathMetrics(first).equals(List.of(line.formatted("none"))));
    // The metric learns of a lost peer before the engine does.
    Eventually.until("it is not ready", () -> get(first, "/readyz").status() == 503);
    assertTrue(lacks(first, "[1]"));
    assertTrue(first.gateway().readiness().detail().contains("waiting for the CDN server"));
    first.close();
    Sequencer firstAgain = node(0, cdn);
    Sequencer secondAgain = node(1, cdn);
    awaitPaths(firstAgain, "direct", "[1]");
    decide(firstAgain, secondAgain);

    try (CdnServer foreign = server(cdnPort, genesis().withMaxTransactions(1))) {
      Eventually.until("both are refused", () -> foreign.status().refusedConnections() >= 2);
    }
    CdnServer returned = server(cdnPort, genesis());
    Eventually.until("both attach again", () -> returned.status().connected() == 2);
    decide(secondAgain, firstAgain);
  }

  @Test
  void aMemberWithTransportCdnOpensNoMeshAndIsReachedThroughTheServer() throws IOException {
    server(cdnPort, genesis());
    Sequencer first = node(0, cdn);
    Sequencer second = node(1, cdn, "--transport=cdn");
    awaitPaths(first, "cdn", "[1]");
    awaitPaths(second, "cdn", "[0]");
    decide(first, second);
    assertTrue(Files.exists(directory.resolve("state-0/peers")));
    assertFalse(Files.exists(directory.resolve("state-1/peers")));
  }

  @Test
  void aProcessLeavesTheMeshWhileAnotherHasItsKey() throws Exception {
    int serverPort = FreePorts.next();
    CdnServer server = server(serverPort, genesis());
    Forwarder link = keep(new Forwarder(cdnPort, serverPort));
    Sequencer first = node(0, cdn);
    Sequencer second = node(1, "--cdn-url=tcp://127.0.0.1:" + serverPort);
    awaitPaths(second, "direct", "[0]");

    link.pass(false);
    Eventually.until("the server has lost it", () -> server.status().connected() == 1);
    CdnClientOptions sameKey =
        CdnClientOptions.of(
            new CdnAddress("127.0.0.1", serverPort),
            Ed25519.signer(KeyFiles.read(Path.of(key(0)), Optional.empty())),
            0);
    CdnClient twin = keep(CdnClient.create(sameKey, new CdnClientListener() {}));
    Eventually.until("the twin is admitted", () -> server.status().connected() == 2);
    link.pass(true);
    Eventually.until("it has left", () -> lacks(second, "[0]"));
    Eventually.until(
        "it says why", () -> first.gateway().readiness().detail().contains("key is in use"));
    assertEquals(Optional.empty(), first.gateway().status());

    twin.close();
    awaitPaths(first, "direct", "[1]");
    decide(first, second);
  }

  @Test
  void aNetworkWithoutACdnServerStartsServesAnObserverAndGrows() throws IOException {
    int[] ports = {FreePorts.next(), FreePorts.next()};
    String peers = "--peers=127.0.0.1:%s,127.0.0.1:%s".formatted(ports[0], ports[1]);
    String quick = "--min-propose-time=0s";
    String open = "--peer-observers=1";
    Sequencer first = node(0, peers, quick, "--peer-port=" + ports[0]);
    // With the mesh in front, a NATS cluster that is down holds nothing up.
    String nats = "--nats-url=nats://127.0.0.1:" + FreePorts.next();
    Sequencer second = node(1, peers, quick, nats, "--peer-port=" + ports[1]);
    Sequencer newcomer = node(2, peers, quick);
    awaitPaths(first, "direct", "[1]");
    decide(first, second);
    Eventually.until("the newcomer runs, and is not admitted", () -> lacks(newcomer, "[0, 1]"));
    assertRefused(newcomer, "no member has admitted");

    String url = "--url=" + client(first).base();
    String change = directory.resolve("change.json").toString();
    Files.writeString(
        Path.of(change), members("propose", url, "--add=" + directory.resolve("entry.json")));
    members("approve", change, "--key=" + key(0));
    members("approve", change, "--key=" + key(1));
    members("submit", change, url, "--timeout=60s");
    awaitPaths(first, "direct", "[1,2]");
    decide(newcomer, first);

    first.close();
    Sequencer reopened = node(0, "--transport=mesh", quick, open);
    Run.of(KeyProgram.commandLine(SEQUENCER, Map.of()), key(3));
    Sequencer observer = node(3, "--peers=127.0.0.1:" + ports[0], quick);
    awaitPaths(reopened, "direct", "[1,2]");
    decide(second, observer);
  }

  @Test
  void neitherARemovedKeyNorItsAddressLetsATransactionIn() throws IOException {
    int[] ports = {FreePorts.next(), FreePorts.next()};
    String peers = "--peers=127.0.0.1:%s,127.0.0.1:%s".formatted(ports[0], ports[1]);
    String quick = "--min-propose-time=0s";
    Sequencer member = node(0, peers, quick, "--peer-port=" + ports[0]);
    Sequencer removed = node(1, peers, quick, "--peer-port=" + ports[1]);
    awaitPaths(member, "direct", "[1]");
    String url = "--url=" + client(member).base();
    String change = directory.resolve("change.json").toString();
    String key = genesis().committee().member(1).key().toString();
    Files.writeString(Path.of(change), members("propose", url, "--remove=" + key));
    members("approve", change, "--key=" + key(0));
    members("approve", change, "--key=" + key(1));
    members("submit", change, url, "--timeout=60s");
    Eventually.until("it may leave", removed.gateway()::mayLeave);
    assertRefused(removed, "was removed from the committee");
    removed.close();
    try (Sequencer starting = node(1, cdn, "--transport=cdn")) {
      assertRefused(starting, "was removed from the committee");
    }

    Sequencer other = node(2, peers, quick, "--peer-port=" + ports[1]);
    decide(member, other);
    String newKey = other.gateway().key().orElseThrow().toString();
    assertRefused(other, "only by its address");

    member.close();
    node(0, peers, quick, "--peer-port=" + ports[0], "--deny-keys=" + newKey);
    Eventually.until(
        "it is told", () -> other.gateway().readiness().detail().contains("has denied the key"));
  }

  @Test
  void aMemberWithAChainRunsWhileItsOnlyServerIsDown() throws IOException {
    try (CdnServer server = server(cdnPort, genesis());
        Sequencer first = node(0, cdn, "--transport=cdn");
        Sequencer second = node(1, cdn, "--transport=cdn")) {
      Eventually.until("both are connected", () -> server.status().connected() == 2);
      decide(first, first);
      decide(second, second);
    }
    Sequencer onCdn = node(0, cdn, "--transport=cdn");
    Sequencer onNats =
        node(1, "--nats-url=nats://127.0.0.1:" + FreePorts.next(), "--transport=nats");
    for (Sequencer node : List.of(onCdn, onNats)) {
      Eventually.value("the engine runs", () -> node.gateway().status());
      String cause = node.equals(onCdn) ? "waiting for the CDN server" : "waiting for NATS";
      // The engine may start before the first attempt to connect has failed.
      Eventually.until(
          cause,
          () -> {
            NodeClient.Answer answer = get(node, "/readyz");
            assertEquals(503, answer.status());
            return answer.body().toString().contains(cause);
          },
          () -> get(node, "/readyz"));
    }
    onNats.close();
    try (CdnServer foreign = server(cdnPort, genesis().withMaxTransactions(1))) {
      Eventually.until("it keeps trying", () -> foreign.status().refusedConnections() >= 2);
    }
    server(cdnPort, genesis());
    decide(onCdn, node(1, cdn, "--transport=cdn"));
  }

  @Test
  void strandedTransactionsAreResubmittedOnlyWithAToken() throws IOException {
    String hash;
    try (Sequencer cutOff = node(2, cdn, "--transport=cdn")) {
      hash = client(cutOff).submit(1, "stranded");
    }
    Path stranded = directory.resolve("state-2");
    try (NodeHome home = NodeHome.of(stranded).lock()) {
      home.store(genesis());
    }
    Path token = Files.writeString(directory.resolve("token"), "t".repeat(32));
    Path tokens = Files.writeString(directory.resolve("tokens"), "operator " + "t".repeat(32));
    server(cdnPort, genesis());
    Sequencer member = node(0, cdn, "--submit-tokens=" + tokens);
    Sequencer other = node(1, cdn);
    awaitPaths(member, "direct", "[1]");
    String url = "--url=" + client(member).base();

    for (String gap :
        List.of(
            "{\"pruned_height\": 1}",
            "{\"missing_blocks\": 1, \"missing_leaves\": 0, \"missing_payloads\": [1]}")) {
      String lacking = "--url=" + proxy(member, route -> route.endsWith("/sync-status"), 200, gap);
      Run unsure = resubmit(stranded.toString(), lacking, "--submit-token-file=" + token);
      assertTrue(unsure.err().contains("lacks blocks above height 0"), unsure::toString);
      assertEquals("in doubt: " + hash, unsure.out().strip());
    }
    Run refused = resubmit(stranded.toString(), url);
    assertTrue(refused.exitCode() == 1 && refused.err().contains("token"), refused::toString);
    Run first = resubmit(stranded.toString(), url, "--submit-token-file=" + token);
    assertEquals("submitted 1 transactions; 0 were decided already", first.out().strip());
    String route = "/v0/availability/transaction/hash/" + hash;
    Eventually.until("it is decided", () -> get(member, route).status() == 200);
    Run again = resubmit(stranded.toString(), url);
    assertEquals("submitted 0 transactions; 1 were decided already", again.out().strip());

    String failing =
        "--url="
            + proxy(member, it -> it.contains("/submit/") || it.contains("/transaction/"), 500, "");
    Run blind = resubmit(stranded.toString(), failing, "--submit-token-file=" + token);
    assertTrue(blind.err().contains("cannot tell whether"), blind::toString);
    other.close();
    Eventually.until("it is not ready", () -> get(member, "/readyz").status() == 503);
    Run unready = resubmit(stranded.toString(), url, "--submit-token-file=" + token);
    assertTrue(unready.err().contains("is not ready"), unready::toString);
  }

  /** Returns the URL of a proxy for a node's GET routes, which answers some routes itself. */
  private String proxy(Sequencer node, Predicate<String> own, int status, String body)
      throws IOException {
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String route = exchange.getRequestURI().toString();
            if (own.test(route)) {
              exchange.sendResponseHeaders(status, 0);
              exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
              return;
            }
            URLConnection request =
                URI.create(client(node).base() + route).toURL().openConnection();
            request.setRequestProperty("Accept", exchange.getRequestHeaders().getFirst("Accept"));
            try (InputStream answer = request.getInputStream()) {
              exchange.sendResponseHeaders(200, 0);
              answer.transferTo(exchange.getResponseBody());
            }
          }
        });
    proxy.start();
    keep(() -> proxy.stop(0));
    return "http://127.0.0.1:" + proxy.getAddress().getPort();
  }

  private static Run resubmit(String... arguments) {
    return Run.of(
        StatePrograms.commandLine(SEQUENCER, "resubmit", Map.of(), System.in, System.out)
            .orElseThrow(),
        arguments);
  }

  /** The reason may change while the node starts, but it must never accept. */
  private static void assertRefused(Sequencer node, String why) {
    Eventually.until(
        why,
        () ->
            assertThrows(DemoException.class, () -> client(node).submit(1, "refused"))
                .toString()
                .contains(why));
  }

  private Genesis genesis() {
    return GenesisFile.read(directory.resolve("genesis.json"));
  }

  private String key(int node) {
    return directory.resolve(node + ".pem").toString();
  }

  private <T extends AutoCloseable> T keep(T part) {
    running.push(part);
    return part;
  }

  private CdnServer server(int port, Genesis genesis) throws IOException {
    return keep(
        CdnServer.start(
            CdnServerOptions.of(port, 2)
                .withAddress(InetAddress.getLoopbackAddress())
                .withGenesis(genesis)
                .withStartDelay(Duration.ZERO)
                .withTiming(Timing.defaults()),
            Ed25519.verifier()));
  }

  private Sequencer node(int number, String... options) {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(
        List.of(
            "--host=localhost",
            "--port=" + FreePorts.next(),
            "--key=" + key(number),
            "--genesis=" + directory.resolve("genesis.json"),
            "--storage=" + directory.resolve("state-" + number)));
    CommandLine program = SequencerProgram.commandLine(Map.of());
    program.parseArgs(arguments.toArray(String[]::new));
    return keep(Sequencer.start(program.<SequencerProgram>getCommand().settings()));
  }

  private static NodeClient client(Sequencer node) {
    return new NodeClient(node.port());
  }

  private static NodeClient.Answer get(Sequencer node, String route) {
    return client(node).get(route).orElseThrow();
  }

  private static List<String> pathMetrics(Sequencer node) {
    return node.gateway()
        .meters()
        .lines()
        .filter(it -> it.startsWith("hotshot_member_path"))
        .toList();
  }

  /** Returns whether a node is not ready and reaches none of the other members. */
  private static boolean lacks(Sequencer node, String members) {
    String message = get(node, "/readyz").body().path("message").asString("");
    return message.endsWith("; paths to members: none " + members);
  }

  /** Waits until a node is ready and reaches these members by a path. */
  private static void awaitPaths(Sequencer node, String path, String members) {
    try {
      Eventually.until(
          "ready, with " + path + " " + members,
          () -> {
            NodeClient.Answer answer = get(node, "/readyz");
            JsonNode reached = answer.body().path("paths").path(path);
            return answer.status() == 200 && reached.toString().equals(members);
          });
    } catch (ScenarioException e) {
      throw new AssertionError(get(node, "/readyz").toString(), e);
    }
  }

  private void decide(Sequencer at, Sequencer seenBy) {
    String route = "/v0/availability/transaction/hash/" + client(at).submit(1, "t" + submitted++);
    Eventually.until("a transaction is decided", () -> get(seenBy, route).status() == 200);
  }

  private static String members(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        MembersProgram.run(
            SEQUENCER,
            List.of(arguments),
            Map.of(),
            program -> program.setOut(new PrintWriter(out)).setErr(new PrintWriter(err)));
    assertEquals(0, code, err.toString());
    return out.toString();
  }
}
