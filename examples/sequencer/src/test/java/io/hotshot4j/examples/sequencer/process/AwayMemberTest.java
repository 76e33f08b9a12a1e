package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProcessNetwork;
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

  /** After a snapshot, a node cannot tell until it has looked for older blocks in its log. */
  private static int status(ProcessNetwork network, int node, long height) {
    return Eventually.value(
        "node " + node + " can tell whether it has block " + height,
        () ->
            network
                .api(node)
                .get("/v0/availability/header/" + height)
                .map(answer -> answer.status())
                .filter(status -> status != 503));
  }

  @Test
  void c20ItGoesOnByItselfAndCarriesTheNetwork(@TempDir Path directory) {
    try (ProcessNetwork network =
        new ProcessNetwork(
            directory,
            MEMBERS,
            "--start-delay=1s",
            "--next-view-timeout=5s",
            "--min-propose-time=1ms",
            "--max-propose-time=5ms")) {
      network.cdn().start();
      network.members().forEach(node -> network.start(node, "--retain=1000"));
      network.members().forEach(network::awaitReady);
      String first = network.api(AWAY).submit(1, "before");
      network.api(AWAY).awaitTransaction(first);
      network.awaitHeight(1, 2); // The other three may have begun without it.
      network.sequencer(AWAY).kill();
      long left = network.api(1).height().orElse(0);
      // The others may have decided many empty blocks while the slowest member started.
      long target = Math.max(HEIGHT, left + 1_200);
      for (long height = left; height < target; height += 50) {
        network.awaitHeight(1, height);
      }
      assertEquals(404, status(network, 1, left + 10));

      int before = network.sequencer(AWAY).log().length();
      network.start(AWAY, "--retain=1000");
      network.awaitHeight(AWAY, target);
      network.awaitReady(AWAY);
      String log = network.sequencer(AWAY).log().substring(before);
      assertTrue(log.contains("continuing from the snapshot at height"), log);
      assertTrue(!log.contains("will not sign until"), "its record is still there");
      assertEquals(404, status(network, AWAY, left - 1));

      // The others are no quorum without it, and it answers queries as before.
      network.sequencer(1).kill();
      String last = network.api(AWAY).submit(1, "after");
      network.api(2).awaitTransaction(last);
      network.api(AWAY).awaitTransaction(last);

      // A new node needs no --retain to start from a snapshot.
      int observer = network.add();
      network.start(observer);
      network.awaitReady(observer);
      network.api(observer).awaitTransaction(network.api(observer).submit(1, "new"));
      assertEquals(404, status(network, observer, left - 1));
    }
  }
}
