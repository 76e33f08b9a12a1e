package io.hotshot4j.examples.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.harness.Program;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import io.hotshot4j.transport.tcp.FallbackTransport;
import io.hotshot4j.transport.tcp.MeshTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The code of node.md, with four members in this JVM. */
@Timeout(180)
@Tag("slow")
class NodeGuideTest {
  private final Path directory;
  private final Path genesis;
  private final MemberProgram program;
  private final List<Timing> timings = new CopyOnWriteArrayList<>();

  NodeGuideTest(@TempDir Path directory) throws Exception {
    this.directory = directory;
    genesis = directory.resolve("genesis.json");
    List<String> command = new ArrayList<>(List.of("genesis", genesis.toString()));
    IntStream.range(0, 4).forEach(i -> command.add(NodeHome.of(home(i)).publicKey().toString()));
    program = new MemberProgram(Files.createDirectory(directory.resolve("classes")));
    program.run(command.toArray(String[]::new));
  }

  @AfterEach
  void close() throws IOException {
    program.close();
  }

  private Path home(int index) {
    return directory.resolve("node" + index);
  }

  private Node.Builder member(int index, int port, String peers) {
    return program
        .builder("run", home(index) + "", genesis + "", "")
        .transport(run -> MeshTransport.open(run, port, peers.split(",")));
  }

  /** Starts the members concurrently, because a CDN server waits for all of them. */
  private void decideOnce(IntFunction<Node.Builder> members, String text) {
    List<CompletableFuture<Node>> starts =
        IntStream.range(0, 4)
            .mapToObj(members)
            .map(it -> CompletableFuture.supplyAsync(it::start, task -> new Thread(task).start()))
            .toList();
    try {
      Node node = starts.getFirst().join();
      while (!node.readiness().isReady() && !Thread.currentThread().isInterrupted()) {
        LockSupport.parkNanos(10_000_000);
      }
      NodeReadiness readiness = node.readiness(); // if not ready, detail() says why
      if (readiness.isReady()) {
        node.engine().submitForReceipt(Transaction.ofUtf8(text)).toCompletableFuture().join();
      }
      assertTrue(readiness.isReady(), readiness::detail);
    } finally {
      starts.forEach(start -> start.thenAccept(Node::close).exceptionally(_ -> null).join());
    }
  }

  @Test
  void fourMembersDecideOverTheCdn() {
    String port = "" + FreePorts.next();
    List<String> command =
        Program.java(
            "-cp",
            System.getProperty("java.class.path"),
            MemberProgram.SOURCE,
            "cdn",
            genesis + "",
            port);
    try (var server =
        new Program("cdn", directory.resolve("log"), directory.resolve("out"), () -> command)) {
      server.start();
      decideOnce(
          i -> program.builder("run", home(i) + "", genesis + "", "tcp://127.0.0.1:" + port),
          "first");
    }
  }

  @Test
  void fourMembersStartAndRestartOnTheMesh() {
    int[] ports = IntStream.range(0, 4).map(_ -> FreePorts.next()).toArray();
    String peers = "127.0.0.1:" + ports[0] + ",127.0.0.1:" + ports[1];
    decideOnce(i -> member(i, ports[i], peers), "first");
    decideOnce(i -> member(i, ports[i], peers), "second");
  }

  @Test
  void membersRestartWithoutTheCdnServerAndKeepItsTiming() throws IOException {
    Timing timing = Timing.defaults().withViewTimeout(Duration.ofSeconds(7));
    CdnServerOptions options =
        CdnServerOptions.of(0, 4)
            .withAddress(InetAddress.getLoopbackAddress())
            .withGenesis(GenesisFile.read(genesis))
            .withTiming(timing)
            .withStartDelay(Duration.ZERO);
    int[] ports = IntStream.range(0, 4).map(_ -> FreePorts.next()).toArray();
    String url;
    try (CdnServer server = CdnServer.start(options, Ed25519.verifier())) {
      url = "tcp://127.0.0.1:" + server.port();
      decideOnce(i -> withCdn(member(i, 0, ""), url, ports, i), "first");
    }
    decideOnce(i -> withCdn(member(i, 0, ""), url, ports, i), "second");
    assertEquals(Collections.nCopies(8, timing), timings);
  }

  private Node.Builder withCdn(Node.Builder builder, String url, int[] ports, int index) {
    int port = ports[index];
    String[] peers = {"127.0.0.1:" + ports[0]};
    // snippet:cdn
    builder.transport(run ->
        CdnClient.connect(
            run, url, cdn -> FallbackTransport.of(MeshTransport.open(run, port, peers), cdn)));
    // end:cdn
    return builder.with(
        new NodeExtension() {
          @Override
          public void attach(NodeRun run, HotShotNode engine) {
            timings.add(run.options().timing());
          }
        });
  }
}
