package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.storage.GenesisFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members with keys from elsewhere, as the operator's guide describes. */
@Tag("slow")
class FirstStartTest {
  private static void start(ProcessNetwork network, Path directory, int node, boolean first) {
    String key = "--key=" + directory.resolve(node + ".pem");
    if (first) {
      network.prepare(node, "mark-new-key", key);
    }
    network.start(node, "--genesis=" + directory.resolve("genesis.json"), key);
  }

  private static void awaitUnready(ProcessNetwork network, int node, String why) {
    Eventually.until(
        "node " + node + " reports '" + why + "'",
        () ->
            network
                .api(node)
                .get("/readyz")
                .filter(answer -> answer.status() == 503 && answer.body().toString().contains(why))
                .isPresent());
  }

  @Test
  void aWaitingMemberCompletesTheQuorumWithAMark(@TempDir Path directory) throws Exception {
    List<KeyPair> keys = IntStream.range(0, 4).mapToObj(Ed25519::insecureKeyPair).toList();
    for (int node = 1; node <= 4; node++) {
      KeyFiles.write(directory.resolve(node + ".pem"), keys.get(node - 1), Optional.empty());
    }
    Path genesis = directory.resolve("genesis.json");
    GenesisFile.write(
        genesis,
        Genesis.of(Committee.ofEqualStake(keys.stream().map(KeyPair::publicKey).toList())));
    try (var network =
        new ProcessNetwork(directory, 4, "--start-delay=0s", "--genesis=" + genesis)) {
      network.cdn().start();
      for (int node = 1; node <= 4; node++) {
        start(network, directory, node, node <= 2);
      }
      awaitUnready(network, 4, " of 3 reports");
      assertEquals(143, network.sequencer(4).stop(Duration.ofSeconds(30)));
      start(network, directory, 4, true);
      network.awaitReady(4);
      network.api(1).awaitTransaction(network.api(4).submit(1, "after"));
      network.awaitReady(3);
    }
  }
}
