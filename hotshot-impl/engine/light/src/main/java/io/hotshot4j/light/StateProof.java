package io.hotshot4j.light;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Proves the value of a key in the state of a replicated state machine, or that the key is absent.
 * A state has exactly one valid proof for each key. A proof of absence may contain another entry.
 *
 * @param size the total length of the state's keys and values
 * @param nodes the encoded nodes of the trie that a lookup of the key visits, from the root down
 * @param regime the encoded nodes that a lookup of the state machine's version visits
 */
public record StateProof(long size, List<Bytes> nodes, List<Bytes> regime) {
  /** The maximum length of a key, including the byte that selects the key space. */
  private static final int MAX_KEY_BYTES = 257;

  private static final int SLOTS = 17;
  private static final int REFERENCE_BYTES = Hash.LENGTH + Long.BYTES;
  private static final int MAX_BRANCH_BYTES = 9 + MAX_KEY_BYTES + SLOTS * REFERENCE_BYTES;
  private static final int MAX_LEAF_BYTES = 9 + MAX_KEY_BYTES + (1 << 20);

  /**
   * The maximum number of nodes on a path: a branch at each nibble of the longest key, and a leaf.
   */
  private static final int MAX_NODES = 2 * MAX_KEY_BYTES + 1;

  private static final int LEAF = 0;
  private static final int APPLICATION_SPACE = 0;
  private static final Bytes REGIME_KEY = Bytes.wrap(new byte[] {4});

  /** Makes an immutable copy of each list. */
  public StateProof {
    nodes = List.copyOf(nodes);
    regime = List.copyOf(regime);
  }

  /**
   * Returns the value of an application's key in the state after a block, or empty if the key is
   * absent. The caller must know that the block is final: see {@link CertifiedStateProof}.
   *
   * @throws DecodeException if this is not the proof for that key and header, or if the state is in
   *     the middle of a migration, in which any key may be missing
   */
  public Optional<Bytes> verify(BlockHeader header, Bytes key) throws DecodeException {
    return verify(header.stateCommitment(), key);
  }

  /**
   * Like {@link #verify(BlockHeader, Bytes)}, for the state with this commitment, such as one that
   * a contract has stored.
   */
  public Optional<Bytes> verify(Hash state, Bytes key) throws DecodeException {
    machineVersion(state);
    Bytes whole = new CanonicalWriter(1 + key.length()).u8(APPLICATION_SPACE).raw(key).toBytes();
    return verify(state, whole, nodes);
  }

  /**
   * Returns the version of the state machine that the state after a block belongs to. Check it if
   * an upgrade may change the meaning of a key.
   *
   * @throws DecodeException if this is not a proof for that header, or if the state is in the
   *     middle of a migration
   */
  public long machineVersion(BlockHeader header) throws DecodeException {
    return machineVersion(header.stateCommitment());
  }

  private long machineVersion(Hash state) throws DecodeException {
    Optional<Bytes> stored = verify(state, REGIME_KEY, regime);
    if (stored.isEmpty()) {
      return 1;
    }
    CanonicalReader reader = new CanonicalReader(stored.get());
    reader.u8(); // Skips the field for the rules.
    if (reader.u8() != 0) {
      throw new DecodeException("the state is being migrated; ask for a proof at a later height");
    }
    return reader.i64();
  }

  private Optional<Bytes> verify(Hash state, Bytes key, List<Bytes> visited)
      throws DecodeException {
    Hash root = visited.isEmpty() ? Hash.ZERO : Sha256.hash(visited.getFirst());
    Hash commitment =
        CanonicalWriter.tagged("hotshot4j/state", REFERENCE_BYTES).hash(root).i64(size).sha256();
    if (!commitment.equals(state)) {
      throw new DecodeException("the proof is not for the state that the header commits to");
    }
    Iterator<Bytes> path = visited.iterator();
    Optional<Bytes> value = path.hasNext() ? lookUp(key, path) : Optional.empty();
    if (path.hasNext()) {
      throw new DecodeException("the proof continues after the lookup of this key has ended");
    }
    return value;
  }

  /**
   * Looks up a key along the proof's nodes, checking each child's hash, and returns its value or
   * empty if it is absent. It ignores the prefixes of branches and compares the whole key at the
   * leaf, because a key that is present is below its slot in each branch.
   */
  private static Optional<Bytes> lookUp(Bytes key, Iterator<Bytes> path) throws DecodeException {
    CanonicalReader node = new CanonicalReader(path.next());
    while (node.u8() != LEAF) {
      int depth = node.count(2 * MAX_KEY_BYTES, "depth of a branch");
      node.raw((depth + 1) / 2);
      int slots = node.i32();
      int slot = 1 << slot(key, depth);
      if ((slots & slot) == 0) {
        return Optional.empty();
      }
      node.raw(REFERENCE_BYTES * Integer.bitCount(slots & (slot - 1)));
      Bytes child = path.hasNext() ? path.next() : Bytes.EMPTY;
      if (child.isEmpty() || !Sha256.hash(child).equals(node.hash())) {
        throw new DecodeException("the proof lacks a node on the path to this key");
      }
      node = new CanonicalReader(child);
    }
    return node.bytes(MAX_KEY_BYTES, "length of a key").equals(key)
        ? Optional.of(node.bytes(MAX_LEAF_BYTES, "length of a value"))
        : Optional.empty();
  }

  private static int slot(Bytes key, int depth) {
    return depth / 2 >= key.length()
        ? 0
        : 1 + (key.get(depth / 2) >> (depth % 2 == 0 ? 4 : 0) & 15);
  }

  /** Writes the canonical encoding. That of a valid proof is shorter than 2.5 MiB. */
  public CanonicalWriter write(CanonicalWriter writer) {
    writer.i64(size);
    for (List<Bytes> path : List.of(nodes, regime)) {
      writer.i32(path.size());
      path.forEach(writer::bytes);
    }
    return writer;
  }

  /** Reads a value written by {@link #write}, without verifying it. */
  public static StateProof read(CanonicalReader reader) throws DecodeException {
    return new StateProof(reader.i64(), readPath(reader), readPath(reader));
  }

  private static List<Bytes> readPath(CanonicalReader reader) throws DecodeException {
    List<Bytes> path = new ArrayList<>();
    for (int left = reader.count(MAX_NODES, "number of nodes"); left > 0; left--) {
      path.add(reader.bytes(left > 1 ? MAX_BRANCH_BYTES : MAX_LEAF_BYTES, "length of a node"));
    }
    return path;
  }
}
