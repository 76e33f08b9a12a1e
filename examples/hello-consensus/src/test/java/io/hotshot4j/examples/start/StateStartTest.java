package io.hotshot4j.examples.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.TransportException;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import io.hotshot4j.transport.memory.MemoryNetwork;
import io.hotshot4j.transport.nats.NatsTransport;
import io.hotshot4j.transport.tcp.MeshTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The code of node.md: on each transport, nodes start, change their members and restart. */
@Timeout(180)
class StateStartTest {
  private final Path directory;
  private final List<Path> homes;
  private final Path genesisFile;
  private final StateMachine<Long> machine;
  private final Map<Integer, ReplicatedState<Long>> nodes = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private long count;

  StateStartTest(@TempDir Path directory) {
    this.directory = directory;
    homes = IntStream.range(0, 5).mapToObj(i -> directory.resolve("node" + i)).toList();
    genesisFile = directory.resolve("genesis.json");
    List<PublicKey> keys = homes.stream().limit(4).map(StateStartTest::keyOf).toList();
    Committee next =
        Committee.ofEqualStake(homes.stream().skip(1).map(StateStartTest::keyOf).toList());
    machine =
        (state, tx, _) -> {
          if (tx.utf8().equals("approve")) {
            state.approveCommittee(next);
          }
          return Outcome.done(state.add("count", 1));
        };
    // snippet:genesis
    Genesis genesis = Genesis.of(Committee.ofEqualStake(keys)).withChainId(7);
    GenesisFile.write(genesisFile, StateRules.newest(genesis, machine));
    // end:genesis
  }

  private static PublicKey keyOf(Path home) {
    PublicKey key = NodeHome.of(home).publicKey();
    return key;
  }

  @AfterEach
  void close() {
    threads.shutdownNow();
    nodes.values().forEach(ReplicatedState::close);
  }

  @Test
  @Tag("slow")
  void memory() throws Exception {
    MemoryNetwork network = MemoryNetwork.create();
    exercise((builder, _) -> {
      builder.transport(run -> network.endpoint(run.id()));
    });
  }

  @Test
  @Tag("slow")
  void mesh() throws Exception {
    int[] ports = IntStream.generate(FreePorts::next).limit(5).toArray();
    exercise((builder, index) -> {
      // A restart finds the port and the peers in the home.
      boolean isNew = !nodes.containsKey(index);
      int port = isNew ? ports[index] : 0;
      String[] peers = isNew ? new String[] {"127.0.0.1:" + ports[1]} : new String[0];
      // snippet:mesh
      builder.transport(run -> MeshTransport.open(run, port, peers));
      // end:mesh
    });
  }

  @Test
  @Tag("slow")
  void cdn() throws Exception {
    try (CdnServer server = cdnServer()) {
      String url = "tcp://127.0.0.1:" + server.port();
      exercise((builder, _) -> {
        // snippet:cdn
        builder.transport(run -> CdnClient.connect(run, url));
        // end:cdn
      });
    }
  }

  @Test
  void theWaitForACdnEndsWithARefusalOrAnInterrupt() throws IOException {
    try (CdnServer server = cdnServer()) {
      String url = "tcp://127.0.0.1:" + server.port();
      Genesis other = GenesisFile.read(genesisFile).withChainId(8);
      assertThrows(
          TransportException.class,
          builder(homes.getFirst()).genesis(other).transport(node -> CdnClient.connect(node, url))
              ::start);
      assertThrows(
          TransportException.class,
          builder(homes.getFirst())
                  .transport(node -> {
                    Thread.currentThread().interrupt();
                    return CdnClient.connect(node, url);
                  })
              ::start);
      assertTrue(Thread.interrupted());
      FileStorage.open(homes.getFirst().resolve("consensus")).close(); // The lock was released.
    }
  }

  private CdnServer cdnServer() throws IOException {
    return CdnServer.start(
        CdnServerOptions.of(0, 4)
            .withAddress(InetAddress.getLoopbackAddress())
            .withGenesis(GenesisFile.read(genesisFile))
            .withStartDelay(Duration.ZERO),
        Ed25519.verifier());
  }

  @Test
  @Tag("slow")
  void nats() throws Exception {
    Optional<Path> program =
        Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":"))
            .map(place -> Path.of(place, "nats-server"))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(program.isPresent(), "nats-server is not installed");
    String port = String.valueOf(FreePorts.next());
    Process server =
        new ProcessBuilder(program.orElseThrow().toString(), "-a", "127.0.0.1", "-p", port)
            .redirectError(directory.resolve("nats.log").toFile())
            .start();
    try {
      String url = "nats://127.0.0.1:" + port;
      exercise((builder, _) -> {
        // snippet:nats
        builder.transport(run -> NatsTransport.open(run, url));
        // end:nats
      });
    } finally {
      server.destroyForcibly().waitFor();
    }
  }

  private void exercise(ObjIntConsumer<StateBuilder<Long>> transport) throws Exception {
    start(transport, 0, 1, 2, 3);
    execute(0, "count");
    // The CDN server admits the new member only once the change names it.
    StateBuilder<Long> newcomer = builder(homes.get(4));
    transport.accept(newcomer, 4);
    Future<?> admitted = threads.submit(() -> nodes.put(4, newcomer.start()));
    for (int member = 0; member < 3; member++) {
      execute(member, "approve");
    }
    admitted.get();
    while (!node(0).engine().epochStatus().mayLeave()) {
      execute(1, "count");
    }
    for (int member = 2; member <= 4; member++) {
      execute(member, "count");
    }
    nodes.values().forEach(ReplicatedState::close);
    start(transport, 2, 3, 4); // A quorum only if the new member votes.
    execute(4, "count");
    close();
  }

  private StateBuilder<Long> builder(Path path) {
    NodeHome home = NodeHome.of(path);
    // snippet:builder
    StateBuilder<Long> builder =
        ReplicatedState.builder(machine, Backend.memory()).home(home).genesis(genesisFile);
    // end:builder
    return builder;
  }

  private void start(ObjIntConsumer<StateBuilder<Long>> transport, int... indexes)
      throws Exception {
    List<Future<?>> starts = new ArrayList<>();
    for (int index : indexes) {
      StateBuilder<Long> builder = builder(homes.get(index));
      transport.accept(builder, index);
      starts.add(threads.submit(() -> nodes.put(index, builder.start())));
    }
    for (Future<?> start : starts) {
      start.get();
    }
  }

  private ReplicatedState<Long> node(int index) {
    return Objects.requireNonNull(nodes.get(index));
  }

  private void execute(int index, String command) throws Exception {
    assertEquals(++count, node(index).execute(Transaction.ofUtf8(command)).get().result());
  }
}
