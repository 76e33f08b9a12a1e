package io.hotshot4j.examples.evmnode.exits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.QueryException;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptPathsTest {
  private static final int BLOCKS = 41;
  private static final Set<Long> KEPT = Set.of(1L, 6L, 7L, 16L, 31L);

  private final List<Block> blocks = new ArrayList<>();
  private final List<BlockTree> below = new ArrayList<>(List.of(BlockTree.EMPTY));
  private final Map<List<Long>, Hash> nodes = new HashMap<>();
  private long oldest = 1;

  /** Fails when it is asked for a pruned block. */
  private final ChainReader chain =
      (ChainReader)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {ChainReader.class},
              (_, method, arguments) -> {
                if (method.getName().equals("oldest")) {
                  return 1L; // As after a restore.
                }
                if (method.getName().equals("provableFrom")) {
                  return oldest;
                }
                int height = Math.toIntExact((Long) arguments[0]);
                assertTrue(height >= oldest, "block " + height + " is pruned");
                return method.getName().equals("treeBelow")
                    ? below.get(height)
                    : Optional.of(blocks.get(height));
              });

  KeptPathsTest() {
    Block block =
        Genesis.of(Committee.ofEqualStake(List.of(Ed25519.insecureKeyPair(0).publicKey()))).block();
    for (long height = 0; height < BLOCKS; height++) {
      blocks.add(block);
      nodes.put(List.of(0L, height), BlockTree.leafHash(block.commitment()));
      below.add(
          below
              .get((int) height)
              .append(
                  block.commitment(),
                  (level, index, root) -> nodes.put(List.of((long) level, index), root)));
      block = Block.extending(block.leaf(), block.view().next(), Epoch.FIRST, block.header());
    }
  }

  @Test
  void aKeptBlockStaysProvableBelowEveryStoredOne(@TempDir Path directory) throws IOException {
    KeptPaths paths = new KeptPaths(directory);
    for (; oldest < BLOCKS; oldest++) {
      paths.add(chain, oldest, KEPT::contains);
      for (long height : KEPT) {
        for (long until = Math.max(oldest, height + 1); until < BLOCKS; until++) {
          assertEquals(
              BlockTree.path(
                  height,
                  until,
                  (level, index) ->
                      Objects.requireNonNull(nodes.get(List.of((long) level, index)))),
              paths.prove(chain, height, until).path());
        }
      }
    }
    assertFalse(Files.exists(directory.resolve("tree-3-1")), "it has no kept block");
  }

  @Test
  void aNodeThatHasSkippedBlocksGivesNoProof(@TempDir Path directory) throws IOException {
    KeptPaths paths = new KeptPaths(directory);
    paths.add(chain, 1, KEPT::contains);
    oldest = 20;

    assertThrows(QueryException.class, () -> paths.prove(chain, 1, 30));
  }

  @Test
  void theRecipientIsReadFromTheTypesThatTheBridgePays() {
    assertEquals(Bytes.ofHex("aa"), Exits.recipient(Bytes.ofHex("c601020381aa05")));
    assertEquals(Bytes.ofHex("aa"), Exits.recipient(Bytes.ofHex("01c70102030481aa05")));
    assertEquals(Bytes.ofHex("c0".repeat(20)), Exits.recipient(Transactions.transfer(1)));
    assertEquals(Bytes.EMPTY, Exits.recipient(Transactions.withBlob(1, Hash.ZERO)));
    assertEquals(Bytes.EMPTY, Exits.recipient(Bytes.ofHex("02")));
  }
}
