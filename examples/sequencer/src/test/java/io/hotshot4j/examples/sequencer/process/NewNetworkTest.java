package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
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

  @Test
  void membersKilledAtTheirFirstStartBeginAtTheNextAndTheirGenesisFileOpensTheirState(
      @TempDir Path directory) throws IOException {
    try (ProcessNetwork network =
        new ProcessNetwork(directory, MEMBERS, "--start-delay=1s", "--next-view-timeout=5s")) {
      network.cdn().start();
      network.members().forEach(network::start);
      for (int node = 1; node <= MEMBERS; node++) {
        int started = node;
        Eventually.until("a genesis", () -> Files.exists(genesis(network, started)));
        network.sequencer(node).kill();
      }
      network.cdn().kill();
      network.start();
      String first = network.api(1).submit(1, "first");
      network.api(2).awaitTransaction(first);
      network.sequencer(2).kill();
      Path given = Files.move(genesis(network, 2), directory.resolve("given.json"));
      network.start(2);
      assertEquals(1, network.sequencer(2).awaitEnd());
      assertTrue(network.sequencer(2).log().contains("--genesis"), "the way out");
      for (boolean rejoins : List.of(true, false)) {
        Files.deleteIfExists(genesis(network, 2));
        if (rejoins) {
          network.prepare(2, "rejoin");
        }
        network.start(2, "--genesis=" + given);
        network.awaitReady(2);
        assertEquals(Files.readString(given), Files.readString(genesis(network, 2)));
        network.api(2).awaitTransaction(network.api(2).submit(1, "rejoined: " + rejoins));
        network.sequencer(2).kill();
      }
      network.start(2);
      network.awaitReady(2);
    }
  }

  /** It would found another network, and the member with the chain would be sent away. */
  @Test
  void aQueryNodeThatIsFirstAfterARestartOfEverythingWaitsForTheMember(@TempDir Path directory) {
    try (ProcessNetwork network =
        new ProcessNetwork(directory, 1, "--start-delay=1s", "--next-view-timeout=5s")) {
      network.start();
      String kept = network.api(1).submit(1, "kept");
      network.api(1).awaitTransaction(kept);
      network.sequencer(1).kill();
      network.cdn().kill();
      network.cdn().start();
      ProcessNetwork.Node other = network.other("query", Path.of("memory"));
      other.program().start();
      NodeApi query = other.api();
      Eventually.until(
          "it waits", () -> query.get("/readyz").toString().contains("0/1 nodes connected"));
      network.start(1);
      network.awaitReady(1);
      other.program().await("the query node is ready", query::isReady);
      query.awaitTransaction(kept);
    }
  }
}
