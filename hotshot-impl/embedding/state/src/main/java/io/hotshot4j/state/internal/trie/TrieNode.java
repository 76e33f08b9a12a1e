package io.hotshot4j.state.internal.trie;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An immutable node. All keys below it share the first {@link #depth} nibbles of its path.
 *
 * <p>A branch has at least 2 of 17 slots filled: slot 0 for the key that ends at its depth, and one
 * for each next nibble. A leaf has none, and its depth includes the end of its key.
 */
public final class TrieNode {
  /**
   * The maximum key length: the limit for applications, plus 1 byte that identifies the key space.
   */
  static final int MAX_KEY_BYTES = 257;

  static final int MAX_VALUE_BYTES = 1 << 20;
  static final int SLOTS = 17;

  private static final int SHORT_VALUE_BYTES = 256;
  private static final int LEAF = 0;
  private static final int BRANCH = 1;
  private static final int REF_BYTES = Hash.LENGTH + Long.BYTES;
  private static final SubtreeRef[] NO_CHILDREN = {};

  /** The key of a leaf, or the prefix of a branch, padded with a zero nibble. */
  final Bytes path;

  final int depth;
  final Bytes value;
  private final int slots;
  private final SubtreeRef[] children;

  /** The length of the canonical form. */
  private final int length;

  private TrieNode(Bytes path, int depth, Bytes value, int slots, SubtreeRef[] children) {
    this.path = path;
    this.depth = depth;
    this.value = value;
    this.slots = slots;
    this.children = children;
    this.length = 9 + path.length() + value.length() + REF_BYTES * children.length;
  }

  static TrieNode leaf(Bytes key, Bytes value) {
    return new TrieNode(key, 2 * key.length() + 1, value, 0, NO_CHILDREN);
  }

  /**
   * Returns a branch whose prefix is the first {@code depth} nibbles of a key. Bit i of {@code
   * slots} is set if the branch has a child at index i.
   */
  static TrieNode branch(Bytes key, int depth, int slots, SubtreeRef[] children) {
    byte[] path = key.slice(0, (depth + 1) / 2).toByteArray();
    if (depth % 2 == 1) {
      path[path.length - 1] &= (byte) 0xf0;
    }
    return new TrieNode(Bytes.wrap(path), depth, Bytes.EMPTY, slots, children);
  }

  /** Returns a branch with the prefix of this one, and other children. */
  TrieNode withChildren(int filled, SubtreeRef[] others) {
    return new TrieNode(path, depth, Bytes.EMPTY, filled, others);
  }

  /**
   * Returns a key's child index in a branch at this depth: 0 if the key ends there, or else 1 plus
   * its nibble at that depth.
   */
  static int slot(Bytes key, int depth) {
    return depth / 2 >= key.length()
        ? 0
        : 1 + (key.get(depth / 2) >> (depth % 2 == 0 ? 4 : 0) & 15);
  }

  /**
   * Returns the first nibble position, starting at {@code from}, at which two keys differ, or
   * {@code limit} if they agree up to there.
   */
  static int shared(Bytes one, Bytes other, int from, int limit) {
    // Fast path for equal keys, which is common: each written leaf compares its whole key.
    int depth = one.equals(other) ? Math.max(from, limit) : from;
    while (depth < limit && slot(one, depth) == slot(other, depth)) {
      depth++;
    }
    return depth;
  }

  boolean isLeaf() {
    return slots == 0;
  }

  /** Returns the value, if this is the leaf of that key. */
  public Optional<Bytes> valueOf(Bytes key) {
    return isLeaf() && path.equals(key) ? Optional.of(value) : Optional.empty();
  }

  /** Returns the children in the order of their keys. */
  public List<SubtreeRef> children() {
    return Collections.unmodifiableList(Arrays.asList(children));
  }

  /** Returns the number of children. Unlike {@link #children}, it allocates nothing. */
  public int childCount() {
    return Integer.bitCount(slots);
  }

  /** Returns a child by its index in {@link #children}. */
  public SubtreeRef childAt(int index) {
    return children[index];
  }

  /** Returns the slots that have a child, as one bit each. */
  int slots() {
    return slots;
  }

  @Nullable SubtreeRef child(int slot) {
    return (slots >> slot & 1) == 0 ? null : children[childrenBefore(slot)];
  }

  int childrenBefore(int slot) {
    return Integer.bitCount(slots & (1 << slot) - 1);
  }

  long size() {
    long size = isLeaf() ? path.length() + value.length() : 0;
    for (SubtreeRef child : children) {
      size += child.size();
    }
    return size;
  }

  /**
   * Returns this node, or for a leaf with a long value a copy without the value. That is enough to
   * replace the node, and takes less memory.
   */
  TrieNode outline() {
    return value.length() <= SHORT_VALUE_BYTES
        ? this
        : leaf(Bytes.wrap(path.toByteArray()), Bytes.EMPTY);
  }

  /** Returns an estimate of the heap that this node takes, in bytes. */
  public int weight() {
    return 191 + length + (100 - REF_BYTES) * childCount();
  }

  /** Computes the hash of the canonical form. */
  Hash hash() {
    return write(new CanonicalWriter(length)).sha256();
  }

  /** Returns the length of the canonical form. */
  int length() {
    return length;
  }

  /** Writes the canonical form, which is hashed and sent in snapshots. */
  CanonicalWriter write(CanonicalWriter writer) {
    if (isLeaf()) {
      return writer.u8(LEAF).bytes(path).bytes(value);
    }
    writer.u8(BRANCH).i32(depth).raw(path).i32(slots);
    for (SubtreeRef child : children) {
      child.write(writer);
    }
    return writer;
  }

  /** Returns the length of the stored form. */
  public int recordLength() {
    return length + Long.BYTES * childCount();
  }

  /** Returns the stored form: the canonical one, followed by the ids of the children. */
  public Bytes record() {
    CanonicalWriter writer = write(new CanonicalWriter(recordLength()));
    for (SubtreeRef child : children) {
      writer.i64(child.id());
    }
    return writer.toBytes();
  }

  /** Reads the canonical form of the node with this hash from the start of the input. */
  static TrieNode decode(Bytes input, Hash expected) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(input);
    TrieNode node =
        reader.u8() == LEAF
            ? leaf(
                reader.bytes(MAX_KEY_BYTES, "length of a key"),
                reader.bytes(MAX_VALUE_BYTES, "length of a value"))
            : readBranch(reader);
    if (!Sha256.hash(input.slice(0, node.length())).equals(expected)) {
      throw new DecodeException("a node does not have the expected hash " + expected);
    }
    return node;
  }

  private static TrieNode readBranch(CanonicalReader reader) throws DecodeException {
    int depth = reader.count(2 * MAX_KEY_BYTES, "depth of a branch");
    Bytes path = reader.raw((depth + 1) / 2);
    int slots = reader.count((1 << SLOTS) - 1, "slots of a branch");
    SubtreeRef[] children = new SubtreeRef[Integer.bitCount(slots)];
    for (int i = 0; i < children.length; i++) {
      children[i] = SubtreeRef.read(reader);
    }
    return branch(path, depth, slots, children);
  }

  /** Reads the stored form of the node with this hash. */
  public static TrieNode decodeRecord(Bytes record, Hash expected) throws DecodeException {
    TrieNode node = decode(record, expected);
    CanonicalReader reader = new CanonicalReader(record);
    reader.raw(node.length());
    for (SubtreeRef child : node.children) {
      child.assign(reader.i64());
    }
    reader.end();
    return node;
  }
}
