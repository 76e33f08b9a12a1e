package io.hotshot4j.examples.evmnode.exits;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Keeps the parts of the block tree that prove some pruned blocks below any later one. There is a
 * file for each complete subtree that contains such a block, with the roots of its two halves.
 */
record KeptPaths(Path directory) {
  private Path file(int level, long index) {
    return directory.resolve("tree-" + level + "-" + index);
  }

  /**
   * Must be called for each block before it is pruned, in order. It may be repeated.
   *
   * @param isKept whether a block, this one or a lower one, must stay provable
   */
  void add(ChainReader chain, long height, LongPredicate isKept) throws IOException {
    for (int level = 1; level <= Long.numberOfTrailingZeros(height + 1); level++) {
      long index = height >> level;
      if (hasKept(level - 1, 2 * index, isKept) || hasKept(level - 1, 2 * index + 1, isKept)) {
        Hash left = peak(chain.treeBelow(height), level - 1, 2 * index);
        write(level, index, left, ending(chain, height, level - 1));
      }
    }
  }

  /** Keeps a block's verified path in a tree. {@link #add} must follow from that size on. */
  void adopt(Block block, BlockProof proof, long size) throws IOException {
    long height = block.height().value();
    Hash own = BlockTree.leafHash(block.commitment());
    for (int level = 1; height >> level < size >> level; level++) {
      Hash sibling = proof.path().get(level - 1);
      long side = (height >> (level - 1)) & 1;
      if (!Files.exists(file(level, height >> level))) {
        write(level, height >> level, side == 0 ? own : sibling, side == 0 ? sibling : own);
      }
      own = MerklePath.root(own, side, 2, List.of(sibling)).orElseThrow();
    }
  }

  private void write(int level, long index, Hash left, Hash right) throws IOException {
    byte[] both =
        new CanonicalWriter(2 * Hash.LENGTH).hash(left).hash(right).toBytes().toByteArray();
    DurableFiles.rewrite(file(level, index), out -> out.write(both));
  }

  private boolean hasKept(int level, long index, LongPredicate isKept) {
    return level == 0 ? isKept.test(index) : Files.exists(file(level, index));
  }

  /** Returns the proof that a kept block is below a stored one. */
  BlockProof prove(ChainReader chain, long height, long until) {
    return new BlockProof(
        BlockTree.path(height, until, (level, index) -> root(chain, level, index)));
  }

  private Hash root(ChainReader chain, int level, long index) {
    long last = ((index + 1) << level) - 1;
    // A restored node may have older blocks than its tree, and has copied their paths already.
    long oldest = Math.max(chain.oldest(), chain.provableFrom());
    if (last >= oldest) {
      return ending(chain, last, level);
    }
    try {
      CanonicalReader halves =
          new CanonicalReader(Bytes.wrap(Files.readAllBytes(file(level + 1, index >> 1))));
      Hash left = halves.hash();
      return index % 2 == 0 ? left : halves.hash();
    } catch (IOException | DecodeException _) {
      return peak(chain.treeBelow(oldest), level, index); // Its parent is not pruned yet.
    }
  }

  /** Returns the root of the subtree of a level whose last block is stored at a height. */
  private static Hash ending(ChainReader chain, long height, int level) {
    Hash leaf = chain.headerAt(height).orElseThrow(() -> lacks(height)).commitment();
    List<Hash> roots = new ArrayList<>(List.of(BlockTree.leafHash(leaf)));
    chain.treeBelow(height).append(leaf, (_, _, root) -> roots.add(root));
    return roots.get(level);
  }

  private static Hash peak(BlockTree tree, int level, long index) {
    if (index % 2 != 0 || tree.size() >> level != index + 1) {
      throw lacks(index << level);
    }
    return tree.peaks().get(Long.bitCount(index));
  }

  private static QueryException lacks(long height) {
    return new QueryException("this node lacks the block tree at height " + height);
  }
}
