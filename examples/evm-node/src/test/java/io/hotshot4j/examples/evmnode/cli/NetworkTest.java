package io.hotshot4j.examples.evmnode.cli;

import static com.google.common.io.RecursiveDeleteOption.ALLOW_INSECURE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.engine.scripted.ToyBlock;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.examples.evmnode.cli.LocalChain.Node;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Networks of nodes in this process. */
@Tag("slow")
class NetworkTest {
  @TempDir private Path directory;
  private int nonce;

  @Test
  void fourMembersRestartAndAdmitAFifthWithAnEmptyClient() throws Exception {
    try (LocalChain chain = new LocalChain(directory, 4)) {
      var started = chain.nodes().stream().map(node -> node.start()).toList();
      transfer(chain, chain.node(1), chain.nodes());
      chain.await(
          "commit votes decide",
          () ->
              started
                  .getFirst()
                  .gateway()
                  .meters()
                  .lines()
                  .anyMatch(line -> line.matches("hotshot_decided_by_commit_votes_total [1-9].*")));
      chain.nodes().parallelStream().forEach(Node::stop);
      chain.node(2).client.wipe();
      chain.nodes().forEach(node -> node.start());
      transfer(chain, chain.node(2), chain.nodes());

      Node fifth = chain.add();
      fifth.start("--commit-votes=false");
      chain.admit(fifth);
      chain.await("the fifth member has fees", () -> !paidTo(fifth, chain.node(0)).isEmpty());
      transfer(chain, fifth, chain.nodes());
      JsonNode paid =
          fifth.get("/v0/evm/block/" + paidTo(fifth, chain.node(0)).getFirst().number());
      assertEquals(2, paid.path("epoch").asInt());
      for (ToyBlock block : fifth.client.chain().subList(1, paid.path("number").asInt() + 1)) {
        JsonNode said = fifth.get("/v0/evm/block/" + block.number());
        assertEquals(block.hash().toString(), said.path("hash").asString());
        assertEquals(
            chain.node(said.at("/proposer/index").asInt()).address(), block.feeRecipient());
      }
      assertEndHasTheTreeRoot(chain, fifth);

      // Without its query database, the node replays both epochs before the client is attached.
      fifth.stop();
      MoreFiles.deleteRecursively(fifth.storage().resolve("query"), ALLOW_INSECURE);
      assertTrue(Command.run("check", fifth.storage().toString()).output().contains("blocks 1 to"));
      int before = paidTo(fifth, chain.node(0)).size();
      fifth.start();
      chain.await("it leads again", () -> paidTo(fifth, chain.node(0)).size() > before + 1);
      assertEquals(paid, fifth.get("/v0/evm/block/" + paid.path("number")));
    }
  }

  private static void assertEndHasTheTreeRoot(LocalChain chain, Node node) {
    String route = "/v0/state-signature/epoch/1";
    chain.await("the end is certified", () -> node.get(route).at("/end/complete").asBoolean());
    JsonNode state = node.get(route).at("/end/state");
    long height = state.path("height").asLong();
    BlockTree tree = BlockTree.EMPTY;
    for (long below = 0; below < height; below++) {
      JsonNode leaf = node.get("/v0/availability/leaf/" + below);
      tree = tree.append(Hash.parse(leaf.at("/leaf/commitment").asString("")));
    }
    assertEquals(tree.root().toString(), state.path("blocks").asString());
    assertEquals(state, chain.node(0).get("/v0/state-signature/block/" + height).path("state"));
  }

  @Test
  void aMemberWhoseClientDivergesExitsAndNamesTheBlock() throws Exception {
    try (LocalChain chain = new LocalChain(directory, 4)) {
      int port = FreePorts.next();
      String[] cdn = {"--transport=cdn", "--cdn-url=tcp://127.0.0.1:" + port};
      CdnServerOptions options =
          CdnServerOptions.of(port, 4)
              .withAddress(InetAddress.getLoopbackAddress())
              .withGenesis(chain.genesis())
              .withStartDelay(Duration.ZERO)
              .withTiming(Timing.defaults());
      try (CdnServer server = CdnServer.start(options, Ed25519.verifier())) {
        List<Node> others = chain.nodes().subList(0, 3);
        others.forEach(node -> node.start(cdn));
        Node faulty = chain.node(3);
        CompletableFuture<Command> exit =
            CompletableFuture.supplyAsync(
                () -> Command.run(Map.of(), faulty.options(cdn)), task -> new Thread(task).start());
        transfer(chain, faulty, chain.nodes());
        assertEquals(4, server.status().connected());

        faulty.client.diverge();
        Command ended = exit.get(60, TimeUnit.SECONDS);
        assertEquals(1, ended.exitCode());
        ToyBlock last = transfer(chain, others.getFirst(), others);
        assertTrue(
            others.getFirst().client.chain().stream()
                .anyMatch(block -> ended.err().contains(block.hash().toString())),
            ended.err());
        assertFalse(faulty.client.hasExecuted(last.hash()));
        assertNotEquals(last, faulty.client.safe());
      }
    }
  }

  /** Sends a transaction to one client, and returns its block once that is safe on these nodes. */
  private ToyBlock transfer(LocalChain chain, Node from, List<Node> seenBy) {
    Bytes raw = Transactions.transfer(nonce++);
    from.client.send(raw);
    chain.await("a transfer is included", () -> from.client.includes(raw));
    ToyBlock block =
        from.client.chain().stream().filter(it -> it.transactions().contains(raw)).findAny().get();
    for (Node node : seenBy) {
      chain.await("it is safe", () -> node.client.safe().number() >= block.number());
      assertEquals(block, node.client.chain().get((int) block.number()));
    }
    return block;
  }

  private static List<ToyBlock> paidTo(Node member, Node seenBy) {
    Bytes address = member.address();
    return seenBy.client.chain().stream().filter(it -> it.feeRecipient().equals(address)).toList();
  }
}
