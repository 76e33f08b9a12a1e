package io.hotshot4j.examples.sequencer.process;

import static io.hotshot4j.examples.sequencer.state.SequencerChain.tools;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The only member loses its disk. {@link ProductionRecipesTest} wipes members of larger networks.
 */
@Timeout(180)
@Tag("slow")
class WipedMemberTest {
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
  void aMemberThatHasSignedAStateIsHeldUntilItsOperatorDecides(@TempDir Path directory)
      throws IOException {
    Path backup = directory.resolve("backup");
    try (ProcessNetwork network = new ProcessNetwork(directory, 1, "--start-delay=0s")) {
      network.start();
      submit(network, 1, 1);
      awaitAll(network, 1);
      network.api(1).required("/v0/state-signature/block/1");
      tools(network.state(1)).backupWithKey(backup);
      network.sequencer(1).kill();
      ProcessNetwork.wipe(network.state(1));
      tools(network.state(1)).restore(backup);
      forceRejoin(network);
      network.start(1);
      network
          .sequencer(1)
          .await("the hold", () -> network.sequencer(1).log().contains("signed-states"));
      network.sequencer(1).kill();
      Files.delete(network.state(1).resolve("signed-states"));
      network.start(1);
      awaitMember(network, 1);
      submit(network, 1, 1);
      awaitAll(network, 1);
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
      forceRejoin(network);
      network.start(1);
      awaitMember(network, 1);
      submit(network, 1, 5);
      awaitAll(network, 1);
    }
  }

  private static void forceRejoin(ProcessNetwork network) {
    var refusal =
        assertThrows(ScenarioException.class, () -> network.prepare(1, "rejoin", "--force"));
    String code = refusal.toString().replaceFirst("(?s).*--confirm (\\w+).*", "$1");
    network.prepare(1, "rejoin", "--force", "--confirm", code);
  }
}
