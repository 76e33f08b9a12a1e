package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.query.PostgresServer;
import io.hotshot4j.query.Relay;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two members share a PostgreSQL database, the others have their own. */
@Timeout(180)
@Tag("slow")
class SharedDatabaseNetworkTest {
  private static final int MEMBERS = 4;
  private static final int OWN = 3;

  /** Blocks that are decided while something is away. */
  private static final int SOME = 20;

  private static final int AT_ONCE = 100;

  private static NodeClient.Answer answer(ProcessNetwork network, int node, String path) {
    return Eventually.value(
        "node " + node + " answers " + path, () -> network.node(node).get(path));
  }

  private static JsonNode found(ProcessNetwork network, int node, String path) {
    return Eventually.value(
        "node " + node + " has " + path,
        () ->
            network
                .node(node)
                .get(path)
                .filter(each -> each.status() == 200)
                .map(NodeClient.Answer::body));
  }

  private static void awaitMore(ProcessNetwork network, int node) {
    // The database of the others may be away, so that they do not know.
    long height = network.height(OWN) + SOME;
    Eventually.until("node " + node + " goes on", () -> network.height(node) >= height);
  }

  /**
   * Kill -9 of a member and a crash of the database under load: every height once, for all alike.
   */
  @Test
  void eitherMayDieAndNothingIsMissingOrTwice(@TempDir Path directory) {
    PostgresServer server = PostgresServer.shared();
    String url = server.schema("t_network");
    try (Relay relay = server.relay();
        ProcessNetwork network =
            new ProcessNetwork(
                directory,
                "--start-delay=1s",
                "--next-view-timeout=5s",
                "--min-propose-time=1ms",
                "--max-propose-time=200ms")) {
      network.startCdn(MEMBERS);
      network.startSequencer(1, "--query-db=" + url);
      network.startSequencer(2, "--query-db=" + relay.instead(url));
      network.startSequencer(OWN);
      network.startSequencer(4);
      for (int node = 1; node <= MEMBERS; node++) {
        network.awaitReady(node);
      }
      AtomicBoolean isOver = new AtomicBoolean();
      CompletableFuture<List<String>> load =
          CompletableFuture.supplyAsync(() -> submitUntil(isOver, network));

      network.kill(ProcessNetwork.name(1));
      awaitMore(network, 2);
      server.crash();
      awaitMore(network, 2);

      // Without this member there is no quorum now, and its database is away.
      relay.cut();
      awaitMore(network, OWN);
      assertEquals(503, answer(network, 2, "/v0/availability/header/1").status());
      NodeClient.Answer ready = answer(network, 2, "/readyz");
      assertEquals(503, ready.status());
      assertTrue(ready.body().toString().contains("query database"), "" + ready);
      relay.mend();
      network.startSequencer(1, "--query-db=" + url);
      network.awaitReady(1);
      network.awaitReady(2);

      isOver.set(true);
      for (String hash : load.join()) {
        network.awaitTransaction(1, hash);
      }
      long top = network.height(OWN);
      for (long height = 0; height <= top; height += AT_ONCE) {
        String range = height + "/" + Math.min(height + AT_ONCE, top + 1);
        for (String what : List.of("/v0/availability/header/", "/v0/availability/payload/")) {
          JsonNode expected = found(network, OWN, what + range);
          assertEquals(expected, found(network, 1, what + range));
          assertEquals(expected, found(network, 2, what + range));
        }
      }
    }
  }

  /** Each once the one before is decided, so that checking them takes no longer than the rest. */
  private static List<String> submitUntil(AtomicBoolean isOver, ProcessNetwork network) {
    List<String> hashes = new ArrayList<>();
    while (!isOver.get()) {
      hashes.add(network.node(OWN).submit(1, "number " + hashes.size()));
      network.awaitTransaction(OWN, hashes.get(hashes.size() - 1));
    }
    return hashes;
  }
}
