package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.storage.internal.shared.StorageView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@EnabledOnOs(OS.LINUX)
class WarmUpNetworkTest {
  @Test
  void theLogShowsNoThrowawayNodeAndAStartRemovesItsFiles(@TempDir Path directory)
      throws IOException {
    try (var network = new ProcessNetwork(directory, 1, "--start-delay=0s")) {
      network.cdn().start();
      network.start(1, "--warm-up=true", "--log-format=json", "--log-level=debug");
      Eventually.retryUntil(
          "the warm-up decides",
          () -> {
            try (StorageView view =
                StorageView.openInUse(network.state(1).resolve(".warm-up/a/consensus"))) {
              return view.state().lastDecided().orElseThrow().value() > 30;
            }
          });
      network.api(1).awaitTransaction(network.api(1).submit(1, "real"));
      Program node = network.sequencer(1);
      String maps = Files.readString(Path.of("/proc/" + node.pid().orElseThrow() + "/maps"));
      assertTrue(
          maps.contains("libsqlitejdbc.so (deleted)"),
          "a kill would leave SQLite's library behind");
      node.kill();

      Path files = network.state(1).resolve(".warm-up");
      for (String member : List.of("a", "b")) {
        String key = NodeHome.of(files.resolve(member)).publicKey().encoded().toHex();
        assertFalse(node.log().contains(key.substring(0, 8)), node::log);
      }
      assertFalse(node.log().contains(".warm-up"), node::log);
      assertEquals(1, node.log().lines().filter(it -> it.contains("is serving on port")).count());

      network.start(1, "--warm-up=false");
      network.awaitReady(1);
      assertFalse(Files.exists(files));
    }
  }
}
