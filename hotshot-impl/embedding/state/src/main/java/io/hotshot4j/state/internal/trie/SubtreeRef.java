package io.hotshot4j.state.internal.trie;

import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import org.jspecify.annotations.Nullable;

/**
 * Refers to a subtree. A new node stays in memory until it is stored, and is loaded by id after.
 */
public final class SubtreeRef {
  private final Hash hash;
  private final long size;
  private volatile long id;
  private volatile @Nullable TrieNode unsaved;
  private boolean isDecided;

  /** Refers to a stored node. */
  public SubtreeRef(Hash hash, long size, long id) {
    this.hash = hash;
    this.size = size;
    this.id = id;
  }

  /** Refers to a new node. */
  static SubtreeRef to(TrieNode node) {
    SubtreeRef ref = new SubtreeRef(node.hash(), node.size(), 0);
    ref.unsaved = node;
    return ref;
  }

  /** Reads what {@link #write} has written. */
  public static SubtreeRef read(CanonicalReader reader) throws DecodeException {
    return new SubtreeRef(reader.hash(), reader.i64(), 0);
  }

  /**
   * Writes the hash and the size, which are the same on every replica, but not the local record id.
   */
  public CanonicalWriter write(CanonicalWriter writer) {
    return writer.hash(hash).i64(size);
  }

  public Hash hash() {
    return hash;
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
