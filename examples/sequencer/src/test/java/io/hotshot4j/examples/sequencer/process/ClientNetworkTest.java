package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.harness.ProcessNetwork;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The client library with a network of real processes, one of which dies. */
@Timeout(120)
@Tag("slow")
class ClientNetworkTest {
  private static final int MEMBERS = 4;
  private static final long NAMESPACE = 7;

  private final List<OrderedTransaction> applied = new ArrayList<>();
  private ProcessNetwork network = new ProcessNetwork(Path.of("."), 0);
  private long cursor;

  @BeforeEach
  void begin(@TempDir Path directory) {
    network = new ProcessNetwork(directory, MEMBERS, "--start-delay=1s", "--next-view-timeout=5s");
    network.start();
  }

  @AfterEach
  void end() {
    network.close();
  }

  /** What a rollup makes of the blocks, which it keeps together with its cursor. */
  private void apply(NamespaceBlocks blocks) {
    assertEquals(cursor, blocks.from());
    applied.addAll(blocks.transactions());
    cursor = blocks.until();
  }

  private List<Hash> hashes() {
    return applied.stream().map(OrderedTransaction::hash).toList();
  }

  @Test
  void aRollupFollowsItsNamespaceWhileNodesDie() throws InterruptedException {
    List<URI> nodes = List.of(network.api(2).url(), network.api(3).url(), network.api(1).url());
    Hash genesis =
        Hash.parse(
            network
                .api(1)
                .get("/v0/config/genesis")
                .orElseThrow()
                .body()
                .path("hash")
                .asString(""));
    List<String> left = new CopyOnWriteArrayList<>();
    network.api(4).submit(8, "foreign");
    // snippet:client
    try (HotShotClient client = HotShotClient.connect(genesis, nodes);
        NamespaceStream stream = client.stream(NAMESPACE, cursor)) {
      Hash first = client.submit(NAMESPACE, Bytes.ofUtf8("first"));
      while (!client.status(first).isDecided() || !hashes().contains(first)) {
        apply(stream.next()); // Waits for the next blocks.
      }
    }
    // end:client
    try (HotShotClient client =
            HotShotClient.connect(genesis, nodes)
                .withListener((node, reason) -> left.add(node + " " + reason));
        NamespaceStream stream = client.stream(NAMESPACE, cursor)) {
      apply(stream.next());
      network.sequencer(2).kill();
      Hash second = client.submit(NAMESPACE, Bytes.ofUtf8("second"));
      while (!hashes().contains(second)) {
        apply(stream.next());
      }
      assertEquals(
          applied.get(1).height(), client.status(second).height(), "as another node has it");
    }
    assertEquals(2, applied.size(), "each once");
    assertTrue(left.getFirst().startsWith(network.api(2).url().toString()), left::toString);
  }
}
