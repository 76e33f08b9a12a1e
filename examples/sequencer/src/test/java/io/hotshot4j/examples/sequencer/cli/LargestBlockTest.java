package io.hotshot4j.examples.sequencer.cli;

import static io.hotshot4j.program.internal.cli.ProgramNames.SEQUENCER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.harness.Program;
import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.program.internal.commands.KeyProgram;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Two members decide a full block of 16 MiB. The mesh has its own tests, because TLS is too slow
 * for this one in the tests' JVM.
 */
@Tag("slow")
class LargestBlockTest {
  private static final int MIB = 1 << 20;

  /** Sixteen of these nearly fill a block. */
  private static final int TRANSACTION_BYTES = MIB - 32;

  private static final int TRANSACTIONS = 24;

  /** Leaders wait for this many, because they would otherwise begin with smaller blocks. */
  private static final int FULL_BLOCK = 16;

  /** A block is usually full, but has only this many if an earlier one took half of them. */
  private static final int MIN_TRANSACTIONS = TRANSACTIONS / 2;

  private final Deque<AutoCloseable> running = new ArrayDeque<>();
  private final int port = FreePorts.next();

  @TempDir private Path directory;

  @BeforeEach
  void writeGenesis() throws IOException {
    List<String> entries = new ArrayList<>();
    for (int node = 0; node < 3; node++) {
      entries.add(Run.of(KeyProgram.commandLine(SEQUENCER, Map.of()), "--member", key(node)).out());
    }
    Files.writeString(
        directory.resolve("genesis.json"),
        "{\"protocolVersion\": %d, \"maxBlockBytes\": %d, \"members\": [%s]}"
            .formatted(
                SigningDomain.NEWEST_VERSION,
                Genesis.MOST_BLOCK_BYTES,
                String.join(",", entries.subList(0, 2))));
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
  void crossesACdnServerAndIsServedVerifiedAndRestored() throws Exception {
    running.push(
        CdnServer.builder(
                CdnServerOptions.of(port, 2)
                    .withAddress(InetAddress.getLoopbackAddress())
                    .withGenesis(genesis())
                    .withStartDelay(Duration.ZERO)
                    .withTiming(Timing.defaults().withMinTransactions(FULL_BLOCK)),
                Ed25519.verifier())
            .admitAnyKey()
            .start());
    String[] options = {"--cdn-url=tcp://127.0.0.1:" + port, "--transport=cdn"};
    startWithFullPool(options);
    awaitFullBlock(node(1, options));
    Sequencer late = node(2, options); // An observer, which has to catch up.
    awaitFullBlock(late);
    long height = fullBlock(late).orElseThrow();

    String proof = "/v0/availability/block/%d/namespace/1".formatted(height);
    try (Http http = new Http("test", 64 * MIB)) {
      for (String route : List.of("/v0/availability/block/" + height, proof)) {
        HttpRequest.Builder request = HttpRequest.newBuilder(url(late).resolve(route));
        assertTrue(http.send(request, Duration.ofSeconds(60)).body().length > 15 * MIB, route);
      }
    }
    try (HotShotClient client = HotShotClient.of(genesis(), List.of(url(late)));
        NamespaceStream stream = client.stream(1, height)) {
      assertTrue(
          stream.next(Duration.ofSeconds(60)).orElseThrow().transactions().size()
              >= MIN_TRANSACTIONS);
    }

    Path backup = directory.resolve("backup");
    succeeds("backup", directory.resolve("state-2"), backup);
    succeeds("restore", backup, directory.resolve("restored"));
    succeeds("check", directory.resolve("restored"));
    assertTrue(Files.size(backup) > MIN_TRANSACTIONS * TRANSACTION_BYTES);
  }

  @Test
  void isDispersedAndRetrievedThroughANatsServer() throws IOException {
    Optional<Path> server = Program.find("nats-server", "/usr/sbin");
    assumeTrue(server.isPresent(), "nats-server is not installed");
    List<String> command = List.of(server.get().toString(), "--addr=127.0.0.1", "--port=" + port);
    Program program = new Program("nats-server", directory.resolve("nats.log"), command);
    running.push(program);
    program.start();
    Path genesis = directory.resolve("genesis.json");
    Files.writeString(
        genesis, Files.readString(genesis).replaceFirst("\\{", "{\"daCommittee\": 1, "));
    String[] options = {
      "--nats-url=nats://127.0.0.1:" + port, "--transport=nats", "--min-transactions=" + FULL_BLOCK
    };
    Sequencer first = startWithFullPool(options);
    Sequencer second = node(1, options);
    // Dispersal and retrieval each encode the whole block, so each gets its own wait.
    Eventually.until(
        "a member has a full block",
        () -> fullBlock(first).isPresent() || fullBlock(second).isPresent());
    awaitFullBlock(first);
    awaitFullBlock(second);
  }

  private Sequencer startWithFullPool(String... options) {
    Sequencer node = node(0, options);
    NodeClient client = new NodeClient(node.port());
    for (int i = 0; i < TRANSACTIONS; i++) {
      client.submit(1, Character.toString('a' + i).repeat(TRANSACTION_BYTES));
    }
    return node;
  }

  private static void awaitFullBlock(Sequencer node) {
    Eventually.until("a full block is decided", () -> fullBlock(node).isPresent());
  }

  private static OptionalLong fullBlock(Sequencer node) {
    NodeClient client = new NodeClient(node.port());
    for (long height = 1; ; height++) {
      NodeClient.Answer summary =
          client.get("/v0/availability/block/summary/" + height).orElseThrow();
      if (summary.status() != 200) {
        return OptionalLong.empty();
      } else if (summary.body().path("size").asInt() >= MIN_TRANSACTIONS * TRANSACTION_BYTES) {
        return OptionalLong.of(height);
      }
    }
  }

  private static void succeeds(String command, Path... files) {
    CommandLine program =
        StatePrograms.commandLine(
                SEQUENCER,
                command,
                Map.of(),
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream())
            .orElseThrow();
    Run run = Run.of(program, Stream.of(files).map(Path::toString).toArray(String[]::new));
    assertEquals(0, run.exitCode(), run.err());
  }

  private static URI url(Sequencer node) {
    return URI.create(new NodeClient(node.port()).base());
  }

  private Genesis genesis() {
    return GenesisFile.read(directory.resolve("genesis.json"));
  }

  private String key(int node) {
    return directory.resolve(node + ".pem").toString();
  }

  private Sequencer node(int number, String... options) {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(
        List.of(
            "--host=127.0.0.1",
            "--port=" + FreePorts.next(),
            "--key=" + key(number),
            "--genesis=" + directory.resolve("genesis.json"),
            "--storage=" + directory.resolve("state-" + number)));
    CommandLine program = SequencerProgram.commandLine(Map.of());
    program.parseArgs(arguments.toArray(String[]::new));
    Sequencer node = Sequencer.start(program.<SequencerProgram>getCommand().settings());
    running.push(node);
    return node;
  }
}
