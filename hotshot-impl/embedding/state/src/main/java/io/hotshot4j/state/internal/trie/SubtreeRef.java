package io.hotshot4j.state.internal.trie;

import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Refers to a subtree. A new node stays in memory until it is stored, and is loaded by id after,
 * unless the {@link TrieNodeCache} keeps it here.
 */
public final class SubtreeRef {
  // The hash. In an object of its own, it would cost a cache miss for each child of a new branch.
  private final long first;
  private final long second;
  private final long third;
  private final long fourth;

  private final long size;
  private volatile long id;
  private volatile @Nullable TrieNode unsaved;
  private boolean isDecided;

  // The state of TrieNodeCache, which alone uses these fields.
  volatile @Nullable TrieNode cached;
  boolean isUsed;
  boolean isQueued;

  /** Refers to a stored node. */
  public SubtreeRef(Hash hash, long size, long id) {
    ByteBuffer words = ByteBuffer.wrap(hash.toByteArray());
    this(words.getLong(), words.getLong(), words.getLong(), words.getLong(), size);
    this.id = id;
  }

  private SubtreeRef(long first, long second, long third, long fourth, long size) {
    this.first = first;
    this.second = second;
    this.third = third;
    this.fourth = fourth;
    this.size = size;
  }

  /** Refers to a new node. */
  static SubtreeRef to(TrieNode node) {
    SubtreeRef ref = new SubtreeRef(node.hash(), node.size(), 0);
    ref.unsaved = node;
    return ref;
  }

  /** Reads what {@link #write} has written. */
  public static SubtreeRef read(CanonicalReader reader) throws DecodeException {
    return new SubtreeRef(reader.i64(), reader.i64(), reader.i64(), reader.i64(), reader.i64());
  }

  /**
   * Writes the hash and the size, which are the same on every replica, but not the local record id.
   */
  public CanonicalWriter write(CanonicalWriter writer) {
    return writer.i64(first).i64(second).i64(third).i64(fourth).i64(size);
  }

  public Hash hash() {
    ByteBuffer words = ByteBuffer.allocate(Hash.LENGTH);
    return Hash.of(words.putLong(first).putLong(second).putLong(third).putLong(fourth).array());
  }

  /** Returns the total length of the subtree's keys and values. */
  public long size() {
    return size;
  }

  /** Returns the id of the node's record, or 0 before it has one. */
  public long id() {
    return id;
  }

  /** Returns the node, unless it has been stored. */
  public @Nullable TrieNode unsaved() {
    return unsaved;
  }

  /**
   * Marks a new node as part of the decided state, and returns it. Returns null if it was marked
   * before or already has a record id.
   */
  public @Nullable TrieNode markDecided() {
    if (isDecided || id != 0) {
      return null;
    }
    isDecided = true;
    return unsaved;
  }

  /** Sets the id of the node's record. */
  public void assign(long record) {
    id = record;
  }

  /** Lets go of the node, whose record has been written. */
  public void onSaved() {
    unsaved = null;
  }
}
