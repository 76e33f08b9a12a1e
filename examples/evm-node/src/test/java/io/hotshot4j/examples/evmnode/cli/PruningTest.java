package io.hotshot4j.examples.evmnode.cli;

import static com.google.common.io.RecursiveDeleteOption.ALLOW_INSECURE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.evmnode.cli.LocalChain.Node;
import io.hotshot4j.examples.sequencer.node.BlockTreeFile;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.FileStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Members that prune, and a node that joins them after a change of members. */
@Tag("slow")
class PruningTest {
  private static final int RETAINED = 30;
  private static final String[] OPTIONS = {"--block-period=20ms", "--peer-observers=2"};

  @Test
  void aNewNodeStartsFromASnapshotAndBecomesAMember(@TempDir Path directory) throws Exception {
    try (LocalChain chain = new LocalChain(directory, 1)) {
      Node first = chain.node(0);
      Node second = chain.add();
      first.start(OPTIONS);
      second.startRetaining(RETAINED, OPTIONS);
      second.get("/readyz");
      chain.admit(second);
      JsonNode end = certifiedEnd(chain, first, 1);
      first.stop();
      first.startRetaining(RETAINED, OPTIONS);
      long endHeight = end.path("height").asLong();
      for (Node node : List.of(first, second)) {
        awaitPruned(chain, node, endHeight + 20);
      }
      awaitAnswer(chain, first, "/v0/evm/block/1", "execution block 1 has been pruned");
      awaitAnswer(chain, first, "/v0/evm/block/0", "genesis_block");
      awaitAnswer(chain, first, "/v0/evm/block/99999999", "unknown_number");
      first.stop();
      first.startRetaining(RETAINED, OPTIONS);
      assertEquals(end, certifiedEnd(chain, first, 1));

      Node third = chain.add();
      third.startRetaining(RETAINED, OPTIONS);
      awaitAnswer(chain, third, "/readyz", "It has no peers");
      third.stop();
      third.startRetaining(RETAINED, OPTIONS);
      awaitAnswer(chain, third, "/readyz", "It has no peers");
      third.client.syncFrom(first.client);
      assertFollows(chain, third);
      assertFalse(
          third.client.log("newPayload").stream()
              .anyMatch(
                  it -> Long.decode(it.call().params().at("/0/blockNumber").asString("")) < 10));

      // All three must vote, and sign the same block tree.
      chain.await(
          "the tree is confirmed", () -> Files.exists(third.storage().resolve("tree-confirmed")));
      chain.admit(third, List.of(first, second));
      assertEquals(certifiedEnd(chain, first, 2), certifiedEnd(chain, third, 2));
      second.client.syncFrom(third.client);
      second.client.wipe();
      assertFollows(chain, second);

      first.stop();
      Command.run("check", first.storage().toString()).output();
      MoreFiles.deleteRecursively(first.storage().resolve("query"), ALLOW_INSECURE);
      first.startRetaining(RETAINED, OPTIONS);
      assertFollows(chain, first);
      assertTrue(Files.exists(first.storage().resolve("tree-confirmed")));
      chain.await(
          "it proves blocks",
          () -> {
            long height = latestHeight(first);
            return first.answers("/v0/block-state/" + height + "/" + (height - 10));
          });
    }
  }

  @Test
  void aNodeThatMissedPrunedBlocksContinuesFromASnapshot(@TempDir Path directory) throws Exception {
    try (LocalChain chain = new LocalChain(directory, 1)) {
      Node member = chain.node(0);
      Node observer = chain.add();
      // A member that has offered a snapshot keeps the blocks above it for two minutes.
      member.start(OPTIONS);
      observer.startRetaining(RETAINED, OPTIONS);
      assertFollows(chain, observer);
      observer.stop();
      long left = member.get("/v0/status/block-height").asLong();
      member.stop();
      member.startRetaining(RETAINED, OPTIONS);
      awaitLogPruned(chain, member, left + 2 * RETAINED);

      observer.startRetaining(RETAINED, OPTIONS);
      awaitAnswer(chain, observer, "/readyz", "It has no peers");
      observer.client.syncFrom(member.client);
      assertFollows(chain, observer);

      // As after the restore of an old backup: nobody is left to confirm the only member's tree.
      member.stop();
      Files.delete(member.storage().resolve("tree-confirmed"));
      member.startRetaining(RETAINED, OPTIONS);
      member.get("/readyz");
      chain.await(
          "it refuses to sign",
          () ->
              member
                  .ask("/v0/state-signature/block/" + latestHeight(member))
                  .toString()
                  .contains("not confirmed its block tree"));
    }
  }

  @Test
  void aNewNodeRejectsAForgedTreeAndGetsTheTrueOne(@TempDir Path directory) throws Exception {
    try (LocalChain chain = new LocalChain(directory, 1)) {
      Node member = chain.node(0);
      member.start(OPTIONS);
      awaitInSteps(chain, member, () -> latestHeight(member) > 5);
      member.stop();
      try (FileStorage storage = FileStorage.open(member.storage().resolve("consensus"))) {
        storage.recover();
        for (long height = 5; storage.snapshot().isEmpty(); height--) {
          StoredBlock at = storage.decided(new BlockHeight(height)).orElseThrow();
          if (StoredRecords.block(at.block()).block().header().payloadLength() > 0) {
            BlockTree forged =
                BlockTree.ofPeaks(height, Collections.nCopies(Long.bitCount(height), Hash.ZERO));
            storage.keepSnapshot(StoredRecords.encodeSnapshot(at, forged.encoded()));
          }
        }
      }
      member.start(OPTIONS[1], "--block-period=500ms");

      Node joining = chain.add();
      joining.client.syncFrom(member.client);
      joining.startRetaining(1_000, OPTIONS);
      assertEquals(
          member.get("/v0/block-state/6/1").required("proof"),
          joining.get("/v0/block-state/6/1").required("proof"));
      assertTrue(Files.exists(joining.storage().resolve("tree-confirmed")));
      assertFalse(Files.exists(joining.storage().resolve("consensus/snapshot")));
    }
  }

  private static JsonNode certifiedEnd(LocalChain chain, Node node, int epoch) {
    String route = "/v0/state-signature/epoch/" + epoch;
    chain.await("the end is certified", () -> node.get(route).at("/end/complete").asBoolean());
    return node.get(route).at("/end/state");
  }

  private static void awaitAnswer(LocalChain chain, Node node, String route, String part) {
    chain.await(route + " says " + part, () -> node.ask(route).toString().contains(part));
  }

  private static long latestHeight(Node node) {
    return node.get("/v0/evm/block/latest").path("height").asLong();
  }

  private static void awaitPruned(LocalChain chain, Node node, long height) {
    String route = "/v0/availability/leaf/" + height;
    awaitInSteps(chain, node, () -> node.ask(route).toString().contains("pruned"));
  }

  /** The log is pruned within 32 blocks after the node has stored the tree at its new start. */
  private static void awaitLogPruned(LocalChain chain, Node node, long height) {
    Path tree = node.storage().resolve("executed-block-tree");
    awaitInSteps(
        chain, node, () -> BlockTreeFile.read(tree).filter(it -> it.size() > height).isPresent());
    long due = latestHeight(node) + 64;
    awaitInSteps(chain, node, () -> latestHeight(node) > due);
  }

  /** Counts blocks instead of time, so that a slow machine does not time out. */
  private static void awaitInSteps(LocalChain chain, Node node, BooleanSupplier isPruned) {
    for (int step = 0; !isPruned.getAsBoolean(); step++) {
      assertTrue(step < 2_000, "the blocks are not pruned");
      long now = node.get("/v0/status/block-height").asLong();
      chain.await("blocks follow", () -> node.get("/v0/status/block-height").asLong() > now);
    }
  }

  private static void assertFollows(LocalChain chain, Node node) {
    long number = chain.node(0).client.safe().number() + 5;
    chain.await("the client follows", () -> node.client.safe().number() >= number);
    // A block with a given number may be pruned before it is asked for.
    JsonNode latest = node.get("/v0/evm/block/latest");
    int served = latest.path("number").asInt();
    chain.await("the client has it", () -> node.client.safe().number() >= served);
    assertEquals(node.client.chain().get(served).hash().toString(), latest.path("hash").asString());
  }
}
