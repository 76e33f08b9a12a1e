package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** C-20: a member was away until the others had forgotten the blocks that it needs next. */
@Timeout(300)
@Tag("slow")
class AwayMemberTest {
  private static final int MEMBERS = 4;
  private static final int AWAY = 3;

  /** The others keep the thousand blocks below it. */
  private static final long HEIGHT = 1_300;

  private static void awaitHeight(ProcessNetwork network, int node, long height) {
    Eventually.until(
        "node " + node + " is at height " + height + ", now " + network.height(node),
        () -> network.height(node) >= height);
  }

  private static int status(ProcessNetwork network, int node, long height) {
    return network
        .node(node)
        .get("/v0/availability/header/" + height)
        .map(answer -> answer.status())
        .orElse(0);
  }

  @Test
  void c20ItGoesOnByItselfAndCarriesTheNetwork(@TempDir Path directory) {
    try (ProcessNetwork network =
        new ProcessNetwork(
            directory,
            "--start-delay=1s",
            "--next-view-timeout=5s",
            "--min-propose-time=1ms",
            "--max-propose-time=5ms")) {
      network.startCdn(MEMBERS);
      for (int node = 1; node <= MEMBERS; node++) {
        network.startSequencer(node, "--retain=1000");
      }
      for (int node = 1; node <= MEMBERS; node++) {
        network.awaitReady(node);
      }
      String first = network.node(AWAY).submit(1, "before");
      network.awaitTransaction(AWAY, first);
      awaitHeight(network, 1, 2); // The other three may have begun without it.
      network.kill(ProcessNetwork.name(AWAY));
      long left = network.height(1);
      for (long height = left; height < HEIGHT; height += 50) {
        awaitHeight(network, 1, height);
      }
      assertEquals(404, status(network, 1, left + 10));

      int before = network.log(ProcessNetwork.name(AWAY)).length();
      network.startSequencer(AWAY, "--retain=1000");
      awaitHeight(network, AWAY, HEIGHT);
      network.awaitReady(AWAY);
      String log = network.log(ProcessNetwork.name(AWAY)).substring(before);
      assertTrue(log.contains("continuing from the snapshot at height"), log);
      assertTrue(!log.contains("will not sign until"), "its record is still there");
      assertEquals(404, status(network, AWAY, left - 1));

      // The others are no quorum without it, and it answers queries as before.
      network.kill(ProcessNetwork.name(1));
      String last = network.node(AWAY).submit(1, "after");
      network.awaitTransaction(2, last);
      network.awaitTransaction(AWAY, last);
    }
  }
}
