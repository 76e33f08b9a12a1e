package io.hotshot4j.examples.sequencer.process;

import static io.hotshot4j.examples.sequencer.state.SequencerChain.tools;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** C-11, C-12: a member of a running network loses what it has signed, and is needed later. */
@Timeout(180)
@Tag("slow")
class WipedMemberTest {
  private static final int MEMBERS = 4;

  private final List<String> submitted = new ArrayList<>();

  private void submit(ProcessNetwork network, int node, int count) {
    for (int i = 0; i < count; i++) {
      submitted.add(network.api(node).submit(1, "transaction " + submitted.size()));
    }
  }

  private void awaitAll(ProcessNetwork network, int... nodes) {
    for (int node : nodes) {
      for (String hash : submitted) {
        network.api(node).awaitTransaction(hash);
      }
    }
  }

  private static void awaitMember(ProcessNetwork network, int node) {
    network
        .sequencer(node)
        .await(
            "node " + node + " signs",
            () -> network.api(node).body("/readyz").toString().contains("member"));
  }

  @Test
  void c12AWipedMemberComesBackUnderLoadAndCarriesTheNetwork(@TempDir Path directory) {
    try (ProcessNetwork network =
        new ProcessNetwork(directory, MEMBERS, "--start-delay=1s", "--next-view-timeout=5s")) {
      network.start();
      submit(network, 1, 5);
      awaitAll(network, 1);
      network.sequencer(2).kill();
      submit(network, 3, 5);
      ProcessNetwork.wipe(network.state(2).resolve("consensus"));
      ProcessNetwork.wipe(network.state(2).resolve("query"));
      network.start(2);
      submit(network, 3, 5);
      awaitMember(network, 2);
      assertTrue(
          network.sequencer(2).log().contains("signs again in views above"),
          "the log says from where on");
      submit(network, 3, 5);
      awaitAll(network, 1, 2);
      network.sequencer(3).kill();
      network.start(3, "--rejoin");
      submit(network, 2, 5);
      awaitMember(network, 3);
      submit(network, 2, 5);
      awaitAll(network, 3);
      network.sequencer(1).kill();
      submit(network, 2, 5);
      awaitAll(network, 2, 3, 4);
      assertSameChain(network, 2, 3, 4);
    }
  }

  @Test
  void theOnlyMemberContinuesFromItsBackup(@TempDir Path directory) {
    Path backup = directory.resolve("backup");
    try (ProcessNetwork network = new ProcessNetwork(directory, 1, "--start-delay=0s")) {
      network.start();
      submit(network, 1, 5);
      awaitAll(network, 1);
      tools(network.state(1)).backupWithKey(backup);
      network.api(1).awaitTransaction(network.api(1).submit(1, "lost with the disk"));
      network.sequencer(1).kill();
      ProcessNetwork.wipe(network.state(1));
      assertTrue(tools(network.state(1)).restore(backup).needsForce());
      network.start(1, "--force-rejoin");
      awaitMember(network, 1);
      submit(network, 1, 5);
      awaitAll(network, 1);
    }
  }

  private static void assertSameChain(ProcessNetwork network, int... nodes) {
    long height = Long.MAX_VALUE;
    for (int node : nodes) {
      height = Math.min(height, network.api(node).height().orElse(0));
    }
    for (long at = 1; at < height; at++) {
      String path = "/v0/availability/leaf/" + at;
      JsonNode first = leaf(network.api(nodes[0]), path);
      for (int node : nodes) {
        assertEquals(first, leaf(network.api(node), path), "node " + node + ", height " + at);
      }
    }
  }

  /** Without the proof, which may have other signers. */
  private static JsonNode leaf(NodeApi node, String path) {
    return node.get(path).orElseThrow().body().path("leaf");
  }
}
