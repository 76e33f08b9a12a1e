package io.hotshot4j.examples.evmnode.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.engine.scripted.ToyBlock;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.examples.evmnode.cli.LocalChain.Node;
import io.hotshot4j.harness.FakeL1;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.light.TransactionProof;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A chain with a bridge whose nodes prune. */
@Tag("slow")
class PrunedBridgeTest {
  private static final int RETAINED = 30;
  private static final String ALICE = "0x" + "a1".repeat(20);

  /** The recipient of the scripted transfers. */
  private static final String EXIT = "0x" + "c0".repeat(20);

  @Test
  void transfersStayProvableAndANewNodeLearnsThePosition(@TempDir Path directory) throws Exception {
    try (LocalChain chain = new LocalChain(directory, 1);
        FakeL1 l1 = new FakeL1()) {
      String bridge = LocalChain.bridgeOf(chain.genesis()).bridge().toString();
      String lightClient = LocalChain.bridgeOf(chain.genesis()).lightClient().toString();
      l1.deployBridge(bridge, lightClient, chain.genesis().hash().toString(), 1, EXIT);
      String[] options = {
        "--block-period=20ms",
        "--peer-observers=2",
        "--l1-inbox=" + bridge,
        "--l1-provider=" + l1.provider().url()
      };
      Node member = chain.node(0);
      member.startRetaining(RETAINED, options);
      DepositTest.awaitGwei(chain, member, EXIT, 1);
      long first = transfer(chain, member, 1);
      assertProves(chain, member, first, 1);

      // It starts from a snapshot, so only its provider can tell it the exit address.
      Node joined = chain.add();
      joined.client.syncFrom(member.client);
      joined.startRetaining(RETAINED, options);
      joined.get("/readyz");
      l1.deposit(ALICE, 5);
      l1.finalizeAll();
      DepositTest.awaitGwei(chain, joined, ALICE, 5);
      assertProves(chain, joined, transfer(chain, member, 2), 2);
      assertProves(chain, joined, first, 1);

      joined.stop();
      joined.startRetaining(RETAINED, options[0]);
      l1.deposit(ALICE, 6);
      l1.finalizeAll();
      DepositTest.awaitGwei(chain, joined, ALICE, 11);

      // The next epoch's batches need both signatures.
      joined.stop();
      joined.startRetaining(RETAINED, options);
      joined.get("/readyz");
      chain.admit(joined);
      l1.deposit(ALICE, 7);
      l1.finalizeAll();
      DepositTest.awaitGwei(chain, joined, ALICE, 18);
      assertProves(chain, member, first, 1);
    }
  }

  /** Returns the number of the execution block that has a new transfer. */
  private static long transfer(LocalChain chain, Node node, long nonce) {
    Bytes raw = Transactions.transfer(nonce);
    node.client.send(raw);
    chain.await("the transfer", () -> node.client.includes(raw));
    return node.client.chain().stream()
        .filter(block -> block.transactions().contains(raw))
        .mapToLong(ToyBlock::number)
        .sum();
  }

  /** Checks the answer against the root that the member signs for L1. */
  private static void assertProves(LocalChain chain, Node node, long number, long nonce)
      throws DecodeException {
    chain.await(
        "it is pruned", () -> node.ask("/v0/evm/block/" + number).toString().contains("pruned"));
    List<JsonNode> answers = new ArrayList<>();
    chain.await(
        "a proof",
        () -> {
          answers.clear();
          long until = node.get("/v0/evm/block/latest").path("height").asLong();
          Stream.of(
                  node.ask("/v0/evm/exit/" + number + "/0/" + until),
                  chain.node(0).ask("/v0/state-signature/block/" + until))
              .flatMap(Optional::stream)
              .filter(answer -> answer.status() == 200)
              .forEach(answer -> answers.add(answer.body()));
          return answers.size() == 2;
        });
    Block block = Block.read(field(answers.get(0), "block"));
    Transaction entry = new NamespacedTransaction(2, Transactions.transfer(nonce)).toTransaction();
    JsonNode state = answers.get(1).path("state");
    // A sequencer's header has the root, which is where the verifier looks for it.
    BlockHeader header =
        new BlockHeader(
            Hash.ZERO,
            0,
            0,
            Hash.ZERO,
            0,
            Hash.parse(state.path("blocks").asString("")),
            Bytes.EMPTY);
    Block root = block;
    while (root.height().value() < state.path("height").asLong()) {
      root = Block.extending(root.leaf(), root.view().next(), Epoch.FIRST, header);
    }

    assertEquals("0x" + entry.bytes().toHex(), answers.get(0).path("entry").asString());
    assertTrue(
        TransactionProof.read(field(answers.get(0), "proof"))
            .verify(entry.hash(), block.header().payloadCommitment()));
    assertTrue(BlockProof.read(field(answers.get(0), "path")).verify(block.leaf(), root));
  }

  private static CanonicalReader field(JsonNode answer, String name) {
    return new CanonicalReader(Bytes.ofHex(answer.path(name).asString("")));
  }
}
