package io.hotshot4j.bench.interfaces;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.bench.load.Workspace;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.rollup.RollupClient;
import io.hotshot4j.server.internal.api.MachineTypes;
import io.hotshot4j.server.internal.api.RollupApi;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.internal.app.SimulatedL1Inbox;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A network of a {@link Registry} in this JVM, which has executed a number of calls. Its members
 * run on files and SQLite. One more has too little stake to lead, and only {@linkplain #join
 * joins}.
 */
public final class Chain implements AutoCloseable {
  /** A chain has about the blocks of a busy rollup. */
  private static final int CALLS_PER_BLOCK = 250;

  private static final int EVENTS_PER_CALL = 500;

  final int size;
  final SplittableRandom random;
  final Genesis genesis;
  final List<Registry.Open> calls = new ArrayList<>();
  final List<Hash> requests = new ArrayList<>();

  /** The first member, which serves the HTTP API. */
  final ReplicatedState<Long> node;

  final URI url;
  final RollupClient client;
  private final CloseableStack parts = new CloseableStack(Throwable::printStackTrace);
  private final Workspace workspace = parts.add(new Workspace());
  private final MemoryNetwork network = MemoryNetwork.create();
  private final List<Signer> wallets =
      IntStream.range(0, 100).mapToObj(i -> LocalCluster.wallet("wallet " + i)).toList();
  private final List<KeyPair> keys = new ArrayList<>();
  private final SimulatedL1Inbox inbox;
  private @Nullable BlockHeight announced;

  /** Starts the members, and has them execute this many calls of Ed25519 wallets. */
  public Chain(int running, int size, long seed) throws IOException, InterruptedException {
    this.size = size;
    random = new SplittableRandom(seed);
    List<Member> members = new ArrayList<>();
    for (int i = 0; i <= running; i++) {
      keys.add(NodeHome.of(workspace.directory(i)).key());
      members.add(new Member(keys.get(i).publicKey(), i < running ? 1_000_000 : 1));
    }
    genesis = StateRules.newest(Genesis.of(Committee.of(members)), new Registry());
    inbox = new SimulatedL1Inbox(genesis, keys.stream().map(Ed25519::signer).toList());
    inbox.send(
        index -> new L1Message(index, Bytes.ofHex("de".repeat(20)), 0, 1L << 40, Bytes.ofLong(0)));
    node = parts.add(start(0, home()));
    for (int i = 1; i < running; i++) {
      parts.add(start(i, workspace.directory(i)));
    }
    MachineTypes types =
        MachineTypes.NONE
            .withCalls(Registry.Call.class)
            .plusTables(List.of(Registry.CASH, Registry.NAMES))
            .plusEvent(Registry.Opened.class);
    var settings =
        new ApiSettings(
            ApiSettings.LOOPBACK, 0, TrustedProxies.NONE, PageOrigins.OWN, Access.OPEN, "bench");
    int port = parts.add(RollupApi.of(node).types(types).start(settings)).port();
    url = URI.create("http://" + ApiSettings.LOOPBACK + ":" + port);
    client =
        parts.add(RollupClient.builder(genesis, List.of(url)).account("11".repeat(32)).build());
    while (!node.readiness().isReady() || node.l1Status().position().isEmpty()) {
      node.ended().toCompletableFuture().getNow(null); // Throws if the node has failed.
      node.engine().requestBlock();
      Thread.sleep(50);
    }
    fill();
  }

  private ReplicatedState<Long> start(int member, Path home) {
    NodeExtension l1 =
        new NodeExtension() {
          @Override
          public <T> Optional<T> find(Class<T> type) {
            return Optional.of(inbox).filter(type::isInstance).map(type::cast);
          }
        };
    String database = "jdbc:sqlite:" + home + ".db?journal_mode=WAL&synchronous=NORMAL";
    return ReplicatedState.builder(new Registry(), Backend.jdbc(database))
        .home(home)
        .genesis(genesis)
        .crypto(Ed25519.suite(keys.get(member)))
        .with(Members.create())
        .with(l1)
        .transport(local -> network.endpoint(local.id()))
        .options(it -> it.withSnapshotEvery(0).withRetainedBlocks(NodeOptions.RETAIN_ALL))
        .start();
  }

  private void fill() {
    while (calls.size() < size) {
      List<Registry.Open> block =
          Stream.generate(() -> Registry.Open.random(random))
              .limit(Math.min(CALLS_PER_BLOCK, size - calls.size()))
              .toList();
      List<Request> signed = block.stream().map(this::sign).toList();
      signed.stream().map(node::execute).toList().forEach(CompletableFuture::join);
      calls.addAll(block);
      signed.forEach(request -> requests.add(request.id()));
    }
  }

  private Request sign(Registry.Call call) {
    Instant expiry = Instant.now().plus(Duration.ofMinutes(10));
    return Request.sign(
        genesis, any(wallets), random.nextLong(), expiry, Transaction.of(encode(call)));
  }

  static Bytes encode(Registry.Call call) {
    return Codec.of(Registry.Call.class).encode(call);
  }

  void execute(Registry.Call call) {
    node.execute(sign(call)).join();
  }

  /** Once, emits this many events of 1 KiB in as few blocks as it can. Returns the first height. */
  BlockHeight announce(int events) {
    if (announced == null) {
      announced = height().next();
      IntStream.iterate(events, left -> left > 0, left -> left - EVENTS_PER_CALL)
          .mapToObj(left -> sign(new Registry.Announce(Math.min(left, EVENTS_PER_CALL))))
          .toList()
          .stream()
          .map(node::execute)
          .toList()
          .forEach(CompletableFuture::join);
    }
    return announced;
  }

  /**
   * Has the first member take a snapshot, unless it has one of this block, and returns its height.
   */
  BlockHeight snapshot() {
    return node.engine().takeSnapshot().toCompletableFuture().join();
  }

  <T> T any(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }

  BlockHeight height() {
    return node.summary().height();
  }

  /** Returns the first member's home. */
  Path home() throws IOException {
    return workspace.directory(0);
  }

  /** Returns an empty directory, in place of the previous one. */
  Path scratch() throws IOException {
    Path scratch = workspace.directory(keys.size());
    Workspace.delete(scratch);
    return Files.createDirectory(scratch);
  }

  /** Starts the last member without any state, and returns it once it has caught up. */
  ReplicatedState<Long> join(Path directory) {
    BlockHeight wanted = height();
    ReplicatedState<Long> joined = start(keys.size() - 1, directory.resolve("home"));
    joined.read(Consistency.atLeast(wanted), _ -> true).join();
    return joined;
  }

  @Override
  public void close() {
    parts.close();
  }
}
