package io.hotshot4j.examples.cdn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Real nodes behind a real CDN server replace every member, and the server is then restarted. */
@ParameterizedClass(name = "closed: {0}")
@ValueSource(booleans = {false, true})
class ReplacedMembersTest {
  private static final List<Integer> FOUNDERS = List.of(0, 1);
  private static final List<Integer> SUCCESSORS = List.of(2, 3, 4);
  private static final Genesis GENESIS = Genesis.of(committee(FOUNDERS));

  @TempDir Path directory;

  private final Map<Integer, Node> nodes = new ConcurrentHashMap<>();
  private final Set<String> decided = ConcurrentHashMap.newKeySet();
  private final ExecutorService starter = Executors.newCachedThreadPool();
  private final boolean isClosed;
  private CdnServer server;

  ReplacedMembersTest(boolean isClosed) throws IOException {
    this.isClosed = isClosed;
    server = startServer(FreePorts.next());
  }

  /** Names the successors from the start, so the epoch ends as soon as they are ready. */
  private record Succeeded(int seed, Set<String> decided) implements Application {
    @Override
    public Optional<Committee> committee(StateRef after) {
      return Optional.of(ReplacedMembersTest.committee(SUCCESSORS));
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      block.transactions().forEach(transaction -> decided.add(seed + transaction.utf8()));
      return CompletableFuture.completedStage(null);
    }
  }

  @AfterEach
  void close() {
    starter.shutdownNow();
    nodes.values().forEach(Node::close);
    server.close();
  }

  @Test
  @Tag("slow")
  void theNetworkOutlivesItsFoundersAndItsServer() throws Exception {
    for (int seed : FOUNDERS) {
      NodeHome home = NodeHome.of(directory.resolve("node-" + seed));
      home.nextStart().markNewKey(Ed25519.insecureKeyPair(seed).publicKey());
    }
    start(FOUNDERS);
    decide("by the founders", FOUNDERS);
    start(SUCCESSORS);
    await("the end", () -> FOUNDERS.stream().allMatch(seed -> node(seed).epochStatus().mayLeave()));
    decide("by the successors", SUCCESSORS);
    assertServesTheSuccessors(FOUNDERS.size());
    assertEquals(0, server.status().refusedConnections());

    restartServer();
    await(
        "the leavers' return",
        () ->
            server.status().observers() == FOUNDERS.size()
                && server.status().connected() == SUCCESSORS.size());
    await(
        "their leave",
        () -> FOUNDERS.stream().allMatch(seed -> node(seed).epochStatus().mayLeave()));
    stop(FOUNDERS);
    restartServer();
    decide("after a restart of the server", SUCCESSORS);
    assertServesTheSuccessors(0);

    stop(SUCCESSORS);
    restartServer();
    start(SUCCESSORS);
    decide("after a restart of everything", SUCCESSORS);
    assertServesTheSuccessors(0);
  }

  private void assertServesTheSuccessors(int observers) {
    assertEquals(committee(SUCCESSORS), server.membership().orElseThrow().committee());
    assertEquals(SUCCESSORS.size(), server.status().connected());
    assertEquals(observers, server.status().observers());
  }

  private static Committee committee(List<Integer> seeds) {
    return Committee.ofEqualStake(
        seeds.stream().map(seed -> Ed25519.insecureKeyPair(seed).publicKey()).toList());
  }

  /** With a genesis it lists no key, and without one it knows only what the nodes tell it. */
  private CdnServer startServer(int port) throws IOException {
    Timing timing =
        Timing.defaults()
            .withViewTimeout(Duration.ofMillis(500))
            .withProposeTimes(Duration.ZERO, Duration.ofMillis(50));
    CdnServerOptions options =
        CdnServerOptions.of(port, FOUNDERS.size())
            .withAddress(InetAddress.getByName("127.0.0.1"))
            .withTiming(timing)
            .withStartDelay(Duration.ZERO);
    return CdnServer.start(isClosed ? options.withGenesis(GENESIS) : options, Ed25519.verifier());
  }

  private void restartServer() throws IOException {
    int port = server.port();
    server.close();
    server = startServer(port);
  }

  private void start(List<Integer> seeds) throws Exception {
    List<Callable<Void>> starts = new ArrayList<>();
    for (int seed : seeds) {
      CdnNode node =
          new CdnNode(
              server.port(),
              GENESIS,
              Ed25519.suite(Ed25519.insecureKeyPair(seed)),
              directory.resolve("node-" + seed));
      starts.add(() -> {
        nodes.put(seed, node.start(new Succeeded(seed, decided), NodeOptions.defaults()));
        return null;
      });
    }
    for (Future<Void> started : starter.invokeAll(starts, 1, TimeUnit.MINUTES)) {
      started.get();
    }
  }

  private void stop(List<Integer> seeds) {
    seeds.forEach(seed -> Objects.requireNonNull(nodes.get(seed)).close());
    nodes.keySet().removeAll(seeds);
  }

  private HotShotNode node(int seed) {
    return Objects.requireNonNull(nodes.get(seed)).engine();
  }

  private void decide(String text, List<Integer> members) {
    node(members.getFirst()).submit(Transaction.ofUtf8(text));
    await(text, () -> nodes.keySet().stream().allMatch(seed -> decided.contains(seed + text)));
  }

  private void await(String what, BooleanSupplier condition) {
    assertTimeoutPreemptively(
        Duration.ofMinutes(1),
        () -> {
          while (!condition.getAsBoolean() && !Thread.interrupted()) {
            LockSupport.parkNanos(1_000_000);
          }
        },
        () -> what + ": " + nodes.values().stream().map(node -> node.engine().status()).toList());
  }
}
