package io.hotshot4j.examples.sequencer.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.cdn.CdnServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** The CDN server's options reach a sequencer's engine. Idle blocks take half an hour here. */
@Tag("slow")
class BlockSpacingTest {
  @TempDir private Path directory;

  /** Espresso's OP streamer reads only up to the block height less 2. */
  @ParameterizedTest
  @ValueSource(strings = {"--min-transactions=1", "--min-propose-time=0s"})
  void aReaderThatSkipsTheLatestBlockSeesEachTransaction(String option) throws IOException {
    run(
        option,
        client -> {
          for (int number = 0; number < 2; number++) {
            long height = decide(client, number);
            Eventually.until(
                "block " + height + " is readable",
                () -> body(client, "/espresso/v0/status/block-height").asLong() - 2 >= height);
          }
        });
  }

  @Test
  void blocksAreSpacedAfterABurst() throws IOException {
    long started = System.nanoTime();
    run(
        "--block-spacing=1s",
        client -> {
          long begun = System.nanoTime();
          // The bucket may have gained a token in each second of the start.
          long blocks = 21 + (begun - started) / 1_000_000_000L;
          long shortest = Long.MAX_VALUE;
          long before = 0;
          long height = 0;
          for (int number = 0; height < blocks; number++) {
            height = decide(client, number);
            JsonNode header = body(client, "/v0/availability/header/" + height);
            long stamp = header.required("timestamp_millis").asLong();
            shortest = Math.min(shortest, stamp - before);
            before = stamp;
          }
          assertTrue(shortest < 990, "every block waited " + shortest + " ms or more");
          assertTrue(System.nanoTime() - begun > 3_000_000_000L, "the blocks were not spaced");
        });
  }

  private void run(String option, Consumer<NodeClient> test) throws IOException {
    CommandLine cdn = CdnServerProgram.commandLine(Map.of());
    int port = FreePorts.next();
    cdn.parseArgs(
        "-p" + port,
        "-n1",
        "--host=127.0.0.1",
        "--start-delay=0s",
        "--max-propose-time=1h",
        "--next-view-timeout=1h",
        option);
    CommandLine program = SequencerProgram.commandLine(Map.of());
    try (CdnServer server =
        CdnServer.start(cdn.<CdnServerProgram>getCommand().options(), Ed25519.verifier())) {
      program.parseArgs(
          "--host=localhost",
          "--port=" + FreePorts.next(),
          "--cdn-url=tcp://127.0.0.1:" + server.port(),
          "--storage=" + directory.resolve("state"));
      try (Sequencer node = Sequencer.start(program.<SequencerProgram>getCommand().settings())) {
        Eventually.until("the node is ready", () -> node.gateway().readiness().ready());
        test.accept(new NodeClient(node.port()));
      }
    }
  }

  /** Returns the height of a new transaction once it is decided. */
  private static long decide(NodeClient client, int number) {
    String route = "/v0/availability/transaction/hash/" + client.submit(1, "t" + number);
    return Eventually.value(route, () -> client.get(route).filter(it -> it.status() == 200))
        .body()
        .required("block_height")
        .asLong();
  }

  private static JsonNode body(NodeClient client, String route) {
    return client.get(route).orElseThrow().body();
  }
}
