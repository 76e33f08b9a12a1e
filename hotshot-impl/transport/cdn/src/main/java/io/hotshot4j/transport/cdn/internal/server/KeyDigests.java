package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import java.util.Arrays;
import java.util.List;

/**
 * A set of keys that a member names, as 8 bytes of a salted hash for each. The member chooses the
 * keys, so a hash table of them could be made slow, and would take 20 times the memory.
 */
final class KeyDigests {
  static final KeyDigests NONE = new KeyDigests(Hash.ZERO, List.of());

  private final Hash salt;
  private final long[] sorted;

  /** The salt must be secret, or anyone could search for a key with a named key's digest. */
  KeyDigests(Hash salt, List<PublicKey> keys) {
    this.salt = salt;
    this.sorted = keys.stream().mapToLong(this::digest).sorted().toArray();
  }

  boolean contains(PublicKey key) {
    return sorted.length > 0 && Arrays.binarySearch(sorted, digest(key)) >= 0;
  }

  boolean hasSameKeys(KeyDigests other) {
    return Arrays.equals(sorted, other.sorted);
  }

  private long digest(PublicKey key) {
    return new CanonicalWriter(96).hash(salt).bytes(key.encoded()).sha256().prefix();
  }
}
