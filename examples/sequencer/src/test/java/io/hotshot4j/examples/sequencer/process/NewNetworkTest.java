package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.examples.sequencer.demo.NodeClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which network a node takes part in, from its very first start on. */
@Timeout(180)
@Tag("slow")
class NewNetworkTest {
  private static final int MEMBERS = 4;

  private static Path genesis(ProcessNetwork network, int node) {
    return network.state(node).resolve("genesis.json");
  }

  private static void startAll(ProcessNetwork network) {
    network.startCdn(MEMBERS);
    for (int node = 1; node <= MEMBERS; node++) {
      network.startSequencer(node);
    }
  }

  @Test
  void membersKilledAtTheirFirstStartBeginAtTheNextAndTheirGenesisFileOpensTheirState(
      @TempDir Path directory) throws IOException {
    try (ProcessNetwork network =
        new ProcessNetwork(directory, "--start-delay=1s", "--next-view-timeout=5s")) {
      startAll(network);
      for (int node = 1; node <= MEMBERS; node++) {
        int started = node;
        Eventually.until("a genesis", () -> Files.exists(genesis(network, started)));
        network.kill(ProcessNetwork.name(node));
      }
      network.kill("cdn-server");
      startAll(network);
      for (int node = 1; node <= MEMBERS; node++) {
        network.awaitReady(node);
      }
      String first = network.node(1).submit(1, "first");
      network.awaitTransaction(2, first);
      network.kill(ProcessNetwork.name(2));
      Path given = Files.move(genesis(network, 2), directory.resolve("given.json"));
      network.startSequencer(2);
      assertEquals(1, network.awaitExit(ProcessNetwork.name(2)));
      assertTrue(network.log(ProcessNetwork.name(2)).contains("--genesis"), "the way out");
      for (String option : List.of("--rejoin", "--retrieval=true")) {
        Files.deleteIfExists(genesis(network, 2));
        network.startSequencer(2, "--genesis=" + given, option);
        network.awaitReady(2);
        assertEquals(Files.readString(given), Files.readString(genesis(network, 2)));
        network.awaitTransaction(2, network.node(2).submit(1, "with " + option));
        network.kill(ProcessNetwork.name(2));
      }
      network.startSequencer(2);
      network.awaitReady(2);
    }
  }

  /** It would found another network, and the member with the chain would be sent away. */
  @Test
  void aQueryNodeThatIsFirstAfterARestartOfEverythingWaitsForTheMember(@TempDir Path directory) {
    try (ProcessNetwork network =
        new ProcessNetwork(directory, "--start-delay=1s", "--next-view-timeout=5s")) {
      network.startCdn(1);
      network.startSequencer(1);
      network.awaitReady(1);
      String kept = network.node(1).submit(1, "kept");
      network.awaitTransaction(1, kept);
      network.kill(ProcessNetwork.name(1));
      network.kill("cdn-server");
      network.startCdn(1);
      NodeClient query = network.startQueryNode(2);
      Eventually.until(
          "it waits", () -> query.get("/readyz").toString().contains("0/1 nodes connected"));
      network.startSequencer(1);
      network.awaitReady(1);
      network.awaitReady(2);
      network.awaitTransaction(2, kept);
    }
  }
}
