package io.hotshot4j.examples.spi;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.examples.accounts.Accounts;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeHome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four members run on the example transport and storage. */
class SpiNetworkTest {
  private static final Map<String, Long> BALANCES = Map.of("alice", 100L, "bob", 0L);
  private static final List<String> NAMES = List.of("a", "b", "c", "d");

  @TempDir private Path directory = Path.of(".");

  @Test
  @Tag("slow")
  void theChainContinuesAfterAllMembersRestart() throws Exception {
    runAndDecide("alice 1 bob 70");
    runAndDecide("bob 1 alice 70"); // valid only after the first transfer
  }

  private void runAndDecide(String transfer) throws Exception {
    var keys = NAMES.stream().map(directory::resolve).map(NodeHome::of).map(NodeHome::publicKey);
    Genesis genesis =
        Genesis.of(Committee.ofEqualStake(keys.toList()))
            .withInitialState(Accounts.initialState(BALANCES));
    List<Node> nodes = new ArrayList<>();
    try {
      for (String name : NAMES) {
        Path home = directory.resolve(name);
        Node.Builder builder =
            Node.builder(NodeHome.of(home))
                .genesis(genesis)
                .options(it -> it.withViewTimeout(Duration.ofMillis(500)))
                .application(_ -> new Accounts(BALANCES));
        // snippet:plug
        builder.transport(run -> new UnixTransport(run.id(), directory, name));
        builder.storage(() -> new SqliteStorage(home.resolve("consensus.db")));
        // end:plug
        nodes.add(builder.start());
      }
      var receipt = nodes.getFirst().engine().submitForReceipt(Transaction.ofUtf8(transfer));
      assertTrue(receipt.toCompletableFuture().get(60, TimeUnit.SECONDS).isDecided());
    } finally {
      nodes.forEach(Node::close);
    }
  }
}
