package io.hotshot4j.light;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.util.ArrayList;
import java.util.List;

/**
 * An append-only RFC 6962 tree over a chain, in which entry i is the commitment of the leaf at
 * height i. It stores only the roots of its complete subtrees, at most 63.
 */
public final class BlockTree {
  /** The tree without entries. */
  public static final BlockTree EMPTY = new BlockTree(0, List.of());

  private final long size;

  private final List<Hash> peaks;

  /** Looks up the roots of complete subtrees in the caller's storage. */
  @FunctionalInterface
  public interface Nodes {
    /**
     * Returns the root of the {@code 2^level} entries that start at {@code index * 2^level}. At
     * level 0, this is the leaf hash of entry {@code index}.
     */
    Hash at(int level, long index);
  }

  /** Receives the roots of the subtrees that a new entry completes. */
  @FunctionalInterface
  public interface Completed {
    /** Receives a root at level 1 or above, addressed as in {@link Nodes#at}. */
    void add(int level, long index, Hash root);
  }

  private BlockTree(long size, List<Hash> peaks) {
    this.size = size;
    this.peaks = List.copyOf(peaks);
  }

  /** Returns the tree of the first {@code size} entries of a stored tree. */
  public static BlockTree of(long size, Nodes nodes) {
    List<Hash> peaks = new ArrayList<>();
    long done = 0;
    for (int level = 62; level >= 0; level--) {
      if ((size >>> level & 1) == 1) {
        peaks.add(nodes.at(level, done >>> level));
        done += 1L << level;
      }
    }
    return new BlockTree(size, peaks);
  }

  /**
   * Returns the tree with this size and these {@link #peaks}.
   *
   * @throws IllegalArgumentException if the number of peaks does not match the size
   */
  public static BlockTree ofPeaks(long size, List<Hash> peaks) {
    if (size < 0 || Long.bitCount(size) != peaks.size()) {
      throw new IllegalArgumentException(
          peaks.size() + " subtrees do not make up a tree of " + size + " entries");
    }
    return new BlockTree(size, peaks);
  }

  /** Reads what {@link #encoded} returned. */
  public static BlockTree decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    long size = reader.counter("the block count");
    List<Hash> peaks = new ArrayList<>();
    for (int i = Long.bitCount(size); i > 0; i--) {
      peaks.add(reader.hash());
    }
    reader.end();
    return new BlockTree(size, peaks);
  }

  /** Returns the size, followed by the peaks. */
  public Bytes encoded() {
    CanonicalWriter writer = new CanonicalWriter(8 + Hash.LENGTH * peaks.size()).i64(size);
    peaks.forEach(writer::hash);
    return writer.toBytes();
  }

  /** Returns the Merkle leaf hash of a block. */
  public static Hash leafHash(Hash leafCommitment) {
    return new CanonicalWriter(1 + Hash.LENGTH).u8(0).hash(leafCommitment).sha256();
  }

  /** Returns the audit path of an entry in the tree of the first {@code size} entries. */
  public static List<Hash> path(long index, long size, Nodes nodes) {
    if (index < 0 || index >= size) {
      throw new IndexOutOfBoundsException("entry " + index + " is out of bounds for size " + size);
    }
    List<Hash> path = new ArrayList<>();
    collect(index, 0, size, nodes, path);
    return path;
  }

  /** Returns the roots of the complete subtrees, largest first, one per set bit of the size. */
  public List<Hash> peaks() {
    return peaks;
  }

  /** Returns the number of entries. */
  public long size() {
    return size;
  }

  /** Returns this tree extended by the commitment of the leaf at height {@link #size}. */
  public BlockTree append(Hash leafCommitment) {
    return append(leafCommitment, (_, _, _) -> {});
  }

  /** Like {@link #append(Hash)}, but also reports the subtrees that the entry completes. */
  public BlockTree append(Hash leafCommitment, Completed completed) {
    List<Hash> grown = new ArrayList<>(peaks);
    Hash node = leafHash(leafCommitment);
    int level = 0;
    for (; (size >>> level & 1) == 1; level++) {
      node = MerklePath.node(grown.removeLast(), node);
      completed.add(level + 1, size >>> (level + 1), node);
    }
    grown.add(node);
    return new BlockTree(size + 1, grown);
  }

  /**
   * Returns the root, which is the state commitment in the header at height {@link #size}. The root
   * of the empty tree is {@link Hash#ZERO}, as in the genesis header.
   */
  public Hash root() {
    if (peaks.isEmpty()) {
      return Hash.ZERO;
    }
    Hash root = peaks.getLast();
    for (int i = peaks.size() - 2; i >= 0; i--) {
      root = MerklePath.node(peaks.get(i), root);
    }
    return root;
  }

  /**
   * Appends the audit path of entry {@code index} within the subtree of {@code count} entries that
   * starts at {@code first}, which must be a multiple of a power of two no smaller than {@code
   * count}.
   */
  private static void collect(long index, long first, long count, Nodes nodes, List<Hash> path) {
    if (count == 1) {
      return;
    }
    long split = Long.highestOneBit(count - 1);
    if (index < first + split) {
      collect(index, first, split, nodes, path);
      path.add(root(first + split, count - split, nodes));
    } else {
      collect(index, first + split, count - split, nodes, path);
      path.add(root(first, split, nodes));
    }
  }

  private static Hash root(long first, long count, Nodes nodes) {
    if (Long.bitCount(count) == 1) {
      int level = Long.numberOfTrailingZeros(count);
      return nodes.at(level, first >>> level);
    }
    long split = Long.highestOneBit(count);
    return MerklePath.node(root(first, split, nodes), root(first + split, count - split, nodes));
  }
}
