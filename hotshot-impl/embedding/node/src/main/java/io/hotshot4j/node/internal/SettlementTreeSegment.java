package io.hotshot4j.node.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.light.BlockTree;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Consecutive entries of a tree, with the subtrees that they complete. Not thread-safe. */
final class SettlementTreeSegment implements BlockTree.Nodes {
  private static final int VERSION = 1;

  private final BlockTree base;

  /** Each entry, followed by the roots of the subtrees that end with it, smallest first. */
  private final List<Hash> nodes = new ArrayList<>();

  private BlockTree tree;

  SettlementTreeSegment(BlockTree base) {
    this.base = base;
    this.tree = base;
  }

  long start() {
    return base.size();
  }

  /** Returns the tree up to the last entry. */
  BlockTree tree() {
    return tree;
  }

  void append(Hash entry) {
    nodes.add(entry);
    tree = tree.append(entry, (_, _, root) -> nodes.add(root));
  }

  Hash entry(long height) {
    return nodes.get(offset(height));
  }

  private int offset(long height) {
    return (int) (2 * (height - start())) - Long.bitCount(height) + Long.bitCount(start());
  }

  static long lastUnder(int level, long index) {
    return ((index + 1) << level) - 1;
  }

  /**
   * Returns the root of the subtree at this level and index. The subtree must end in this segment,
   * or be a peak (a maximal complete subtree) of the tree that precedes the segment.
   */
  @Override
  public Hash at(int level, long index) {
    long last = lastUnder(level, index);
    if (last < start()) {
      return base.peaks().get(Long.bitCount(index));
    }
    return level == 0 ? BlockTree.leafHash(entry(last)) : nodes.get(offset(last) + level);
  }

  /** Returns a copy without the entries from a height on. */
  SettlementTreeSegment below(long height) {
    SettlementTreeSegment copy = new SettlementTreeSegment(base);
    LongStream.range(start(), height).mapToObj(this::entry).forEach(copy::append);
    return copy;
  }

  Bytes encoded() {
    CanonicalWriter writer = new CanonicalWriter(4096).u8(VERSION).bytes(base.encoded());
    LongStream.range(start(), tree.size()).mapToObj(this::entry).forEach(writer::hash);
    return writer.hash(tree.root()).toBytes();
  }

  static SettlementTreeSegment decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    if (reader.u8() != VERSION) {
      throw new DecodeException("its version must be " + VERSION);
    }
    SettlementTreeSegment segment =
        new SettlementTreeSegment(
            BlockTree.decode(reader.bytes(reader.remaining(), "length of a tree")));
    while (reader.remaining() > Hash.LENGTH) {
      segment.append(reader.hash());
    }
    if (!reader.hash().equals(segment.tree.root())) {
      throw new DecodeException("its entries do not match its root");
    }
    return segment;
  }
}
