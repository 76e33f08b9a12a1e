package io.hotshot4j.light;

import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.MerkleTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Audit paths as defined in RFC 6962, section 2.1.1. */
public final class MerklePath {
  /** The maximum path length, enough for any tree whose size fits in a long. */
  public static final int MAX_LENGTH = 63;

  private MerklePath() {}

  /** Returns the audit path of a leaf: its siblings from the bottom up. */
  public static List<Hash> of(List<Hash> leaves, int index) {
    List<Hash> path = new ArrayList<>();
    collect(leaves, index, path);
    return path;
  }

  /**
   * Returns the root computed from a leaf and its path, or empty if the path's length is wrong for
   * this index and tree size.
   *
   * <p>A root does not commit to the tree's size. It proves only the leaf's relative position as
   * implied by index and size: whether the leaf is first or last, and which leaves are adjacent.
   */
  public static Optional<Hash> root(Hash leaf, long index, long size, List<Hash> path) {
    if (index < 0 || index >= size) {
      return Optional.empty();
    }
    Hash hash = leaf;
    long position = index;
    long last = size - 1;
    for (Hash sibling : path) {
      if (last == 0) {
        return Optional.empty();
      }
      if (position % 2 == 1 || position == last) {
        hash = node(sibling, hash);
        // An odd last node is carried up unchanged, until it is a right child.
        while (position % 2 == 0 && position != 0) {
          position /= 2;
          last /= 2;
        }
      } else {
        hash = node(hash, sibling);
      }
      position /= 2;
      last /= 2;
    }
    return last == 0 ? Optional.of(hash) : Optional.empty();
  }

  /**
   * Returns the siblings in a valid audit path that lie to the left of the leaf, from the top down.
   */
  static List<Hash> leftSiblings(long index, long size, List<Hash> path) {
    List<Hash> left = new ArrayList<>();
    long first = 0;
    long end = size;
    for (int level = path.size() - 1; level >= 0; level--) {
      long middle = first + Long.highestOneBit(end - first - 1);
      if (index < middle) {
        end = middle;
      } else {
        left.add(path.get(level));
        first = middle;
      }
    }
    return left;
  }

  /** Returns the hash of the inner node with these two children. */
  static Hash node(Hash left, Hash right) {
    return new CanonicalWriter(1 + 2 * Hash.LENGTH).u8(1).hash(left).hash(right).sha256();
  }

  static void write(CanonicalWriter writer, List<Hash> path) {
    writer.i32(path.size());
    path.forEach(writer::hash);
  }

  static List<Hash> read(CanonicalReader reader) throws DecodeException {
    int count = reader.count(MAX_LENGTH, "length of a Merkle path");
    List<Hash> path = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      path.add(reader.hash());
    }
    return path;
  }

  private static void collect(List<Hash> leaves, int index, List<Hash> path) {
    int size = leaves.size();
    if (size == 1) {
      return;
    }
    int split = Integer.highestOneBit(size - 1);
    List<Hash> left = leaves.subList(0, split);
    List<Hash> right = leaves.subList(split, size);
    if (index < split) {
      collect(left, index, path);
      path.add(MerkleTree.root(right));
    } else {
      collect(right, index - split, path);
      path.add(MerkleTree.root(left));
    }
  }
}
