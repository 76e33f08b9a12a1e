package io.hotshot4j.node.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.MerklePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettlementTreeFilesTest {
  private static final int SEGMENT = 4;

  @TempDir private Path directory;

  private static Hash entry(long height) {
    return Sha256.hash(Bytes.ofLong(height));
  }

  private static BlockTree below(long size) {
    BlockTree tree = BlockTree.EMPTY;
    while (tree.size() < size) {
      tree = tree.append(entry(tree.size()));
    }
    return tree;
  }

  private SettlementTreeFiles open() {
    return new SettlementTreeFiles(Optional.of(directory), SEGMENT);
  }

  private static SettlementTreeFiles fill(SettlementTreeFiles files, long size) {
    LongStream.range(files.size(), size).forEach(height -> files.append(height, entry(height)));
    return files;
  }

  private static void assertProves(SettlementTreeFiles files, long first, long size) {
    assertEquals(List.of(first, size), List.of(files.first(), files.size()));
    assertEquals(Optional.empty(), files.entry(first - 1));
    assertEquals(Optional.empty(), files.path(first, size + 1));
    for (long until = first; until <= size; until++) {
      Optional<Hash> root = Optional.of(below(until).root());
      assertEquals(root, files.below(until).map(BlockTree::root));
      for (long height = first; height < until; height++) {
        Hash leaf = BlockTree.leafHash(files.entry(height).orElseThrow());
        assertEquals(
            root, MerklePath.root(leaf, height, until, files.path(height, until).orElseThrow()));
      }
    }
  }

  @Test
  void provesEveryEntryFromAnyBaseAndAfterPruning() {
    SettlementTreeFiles files = new SettlementTreeFiles(Optional.empty(), SEGMENT);
    for (int base = 0; base < 20; base++) {
      files.reset(below(base));
      assertProves(fill(files, 37), base, 37);
      files.prune(last -> last < 23);
      assertProves(files, 20, 37);
    }
  }

  @Test
  void keepsWhatWasSavedAndNothingThatWasTruncated() {
    fill(open(), 19);
    assertProves(open(), 0, 16);
    fill(open(), 19).save();
    for (int size : new int[] {19, 17, 16, 9, 4, 0}) {
      open().truncate(size);
      assertProves(open(), 0, size);
    }
  }

  @Test
  void ignoresAnEntryForAnotherHeight() {
    SettlementTreeFiles files = fill(open(), 2);
    files.append(3, entry(3));
    assertProves(files, 0, 2);
  }

  @Test
  void anyDamageCutsTheTreeShort() throws IOException {
    fill(open(), 10).save();
    Path file = directory.resolve("4");
    byte[] good = Files.readAllBytes(file);
    List<byte[]> damaged = new ArrayList<>(List.of(Files.readAllBytes(directory.resolve("0"))));
    for (int at = 0; at < good.length; at += 12) {
      byte[] flipped = good.clone();
      flipped[at] ^= 1;
      damaged.addAll(List.of(flipped, Arrays.copyOf(good, at)));
    }
    for (byte[] content : damaged) {
      Files.write(file, content);
      assertIsRebuilt();
    }
    Files.delete(file);
    assertIsRebuilt();
  }

  private void assertIsRebuilt() {
    SettlementTreeFiles files = open();
    assertEquals(Optional.empty(), files.path(1, 10));
    assertProves(files, 0, 4);
    fill(files, 10).save();
    assertProves(open(), 0, 10);
  }
}
