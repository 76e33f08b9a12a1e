package io.hotshot4j.examples.cdn;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.accounts.Accounts;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeHome;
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
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A CDN server on the loopback interface, with members that run {@link Accounts}. */
public final class LocalNetwork implements AutoCloseable {
  static final Map<String, Long> BALANCES = Map.of("alice", 1_000_000L, "bob", 0L);

  private final Path directory;
  private final List<CryptoSuite> suites;
  private final Genesis genesis;
  private final CdnServer server;
  private final ExecutorService starter = Executors.newCachedThreadPool();
  private final Map<Integer, Running> running = new ConcurrentHashMap<>();
  private int transfers;

  record Running(Node owner, Accounts accounts) {
    HotShotNode node() {
      return owner.engine();
    }
  }

  /** Starts the server, but no members. */
  public LocalNetwork(Path directory, List<CryptoSuite> suites) throws IOException {
    this.directory = directory;
    this.suites = suites;
    List<PublicKey> keys = suites.stream().map(suite -> suite.signer().publicKey()).toList();
    InetAddress address = InetAddress.getByName("127.0.0.1");
    int port = 0;
    Genesis genesis =
        Genesis.of(Committee.ofEqualStake(keys))
            .withChainId(7)
            .withInitialState(Accounts.initialState(BALANCES));
    Timing timing =
        Timing.defaults()
            .withViewTimeout(Duration.ofMillis(500))
            .withProposeTimes(Duration.ZERO, Duration.ofMillis(100));
    CdnServerOptions options =
        CdnServerOptions.of(port, keys.size())
            .withAddress(address)
            .withGenesis(genesis)
            .withTiming(timing)
            .withStartDelay(Duration.ZERO);
    CdnServer server = CdnServer.start(options, Ed25519.verifier());
    this.genesis = genesis;
    this.server = server;
  }

  static NodeOptions options() {
    NodeOptions options = NodeOptions.defaults().withRetainedBlocks(4);
    return options.withSnapshotEvery(10);
  }

  CdnNode member(int index) {
    return member(index, directory.resolve("member-" + index));
  }

  CdnNode member(int index, Path state) {
    return new CdnNode(server.port(), genesis, suites.get(index), state);
  }

  /** Starts all members in parallel, because each waits for the others. */
  public void startAll() throws Exception {
    for (int i = 0; i < suites.size(); i++) {
      NodeHome home = NodeHome.of(member(i).directory());
      CryptoSuite suite = suites.get(i);
      home.nextStart().markNewKey(suite.signer().publicKey());
    }
    List<Callable<Running>> starts = new ArrayList<>();
    IntStream.range(0, suites.size())
        .forEach(i -> starts.add(() -> start(i, member(i), options())));
    for (Future<Running> started : starter.invokeAll(starts, 1, TimeUnit.MINUTES)) {
      started.get();
    }
    awaitVoting();
  }

  Running start(int index, CdnNode member, NodeOptions options) throws Exception {
    Accounts accounts = new Accounts(BALANCES);
    Running started = new Running(member.start(accounts, options), accounts);
    running.put(index, started);
    return started;
  }

  HotShotNode node(int index) {
    return Objects.requireNonNull(running.get(index)).node();
  }

  void stop(int index) {
    Objects.requireNonNull(running.remove(index)).owner().close();
  }

  /** Submits the next transfer to member 0, and waits until every running member has applied it. */
  public void transfer() {
    node(0).submit(Transaction.ofUtf8("alice " + ++transfers + " bob 1"));
    await("transfer " + transfers, member -> member.accounts().balance("bob") == transfers);
  }

  void awaitVoting() {
    await("voting", member -> isReady(member.node()));
  }

  static boolean isReady(HotShotNode node) {
    return node.readiness().isReady();
  }

  private void await(String what, Predicate<Running> condition) {
    assertTimeoutPreemptively(
        Duration.ofMinutes(1),
        () -> {
          while (!running.values().stream().allMatch(condition) && !Thread.interrupted()) {
            LockSupport.parkNanos(1_000_000);
          }
        },
        () -> what + ": " + running.values().stream().map(each -> each.node().status()).toList());
  }

  @Override
  public void close() {
    starter.shutdownNow();
    running.values().forEach(member -> member.owner().close());
    server.close();
  }
}
