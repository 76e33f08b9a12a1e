package io.hotshot4j.examples.contracts;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.light.StateProof;
import io.hotshot4j.state.internal.trie.Trie;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Proofs in random states and damaged copies, with the verdict of {@link StateProof} on each, for
 * {@code StateProofs.t.sol}. {@code -Dvectors.seed} and {@code -Dvectors.count} choose others.
 */
final class StateProofVectors {
  private static final Bytes REGIME = Bytes.ofHex("04");

  /** Few nibbles, so that keys often share prefixes. */
  private static final byte[] ALPHABET = {0x00, 0x01, 0x07, 0x10, (byte) 0xf0, (byte) 0xff};

  /** Counts, lengths and depths at and beyond their limits. */
  private static final int[] EDGES = {
    0,
    1,
    2,
    257,
    258,
    514,
    515,
    516,
    946,
    947,
    1 << 21,
    Integer.MAX_VALUE,
    Integer.MIN_VALUE,
    -2,
    -1
  };

  private final long seed;
  private final Random random;
  private final List<String> lines = new ArrayList<>();

  private StateProofVectors(long seed) {
    this.seed = seed;
    random = new Random(seed);
  }

  static void write(Path file) throws IOException {
    long seed = Long.getLong("vectors.seed", 1);
    System.out.println("state proof vectors: seed " + seed);
    StateProofVectors vectors = new StateProofVectors(seed);
    vectors.addLimits();
    for (int i = Integer.getInteger("vectors.count", 100); i > 0; i--) {
      vectors.addState();
    }
    Files.createDirectories(file.resolveSibling("."));
    Files.write(file, vectors.lines);
  }

  static Trie trie(SortedMap<Bytes, Optional<Bytes>> content) {
    return new Trie(ref -> Objects.requireNonNull(ref.unsaved()), null).with(content, _ -> {});
  }

  /** Returns the proof for a key that starts with the byte of its space. */
  static StateProof prove(Trie trie, Bytes stored) {
    return new StateProof(trie.size(), trie.path(stored), trie.path(REGIME));
  }

  static Bytes stored(int space, Bytes key) {
    return new CanonicalWriter(64).u8(space).raw(key).toBytes();
  }

  static Bytes encoded(StateProof proof) {
    return proof.write(new CanonicalWriter(1024)).toBytes();
  }

  private void addState() {
    SortedMap<Bytes, Optional<Bytes>> content = new TreeMap<>();
    Bytes key = key();
    for (int i = random.nextInt(1 << random.nextInt(8)); i > 0; i--) {
      Bytes added = key();
      int space = random.nextInt(4) == 0 ? 7 : 0;
      content.put(stored(space, added), Optional.of(bytes(random.nextInt(3) * 20)));
      key = space == 0 && random.nextBoolean() ? added : key;
    }
    if (random.nextBoolean()) {
      content.put(REGIME, Optional.of(regime()));
    }
    Trie trie = trie(content);
    Hash commitment = trie.commitment();
    StateProof proof = prove(trie, stored(0, key));
    add("intact", commitment, key, encoded(proof));
    for (int i = 0; i < 4; i++) {
      Bytes other = key();
      add("intact", commitment, other, encoded(prove(trie, stored(0, other))));
      add("other-key", commitment, other, encoded(proof));
      add("bytes", commitment, key, damaged(encoded(proof), 8, 12));
      add("nodes", commitment, key, encoded(reordered(proof)));
      addForged(key, proof);
      addForged(key, proof);
    }
    addLibraryKey(trie, key);
    if (!content.isEmpty()) {
      Bytes last = content.lastKey();
      addLibraryKey(trie, last.slice(1, last.length() - 1));
    }
  }

  /** Java verifies no other key of the library than the regime, so the trie gives the result. */
  private void addLibraryKey(Trie trie, Bytes key) {
    Bytes proof = encoded(prove(trie, stored(7, key)));
    Bytes ofApplication = encoded(prove(trie, stored(0, key)));
    Verdict regime = verdict(trie.commitment(), key, ofApplication);
    Verdict truth =
        regime.equals(Verdict.INVALID)
            ? regime
            : Verdict.of(regime.version(), trie.get(stored(7, key)));
    for (Bytes given : List.of(proof, ofApplication, damaged(proof, 8, 12))) {
      Verdict verdict = given.equals(proof) ? truth : Verdict.INVALID;
      lines.add(line("library", trie.commitment(), key, given, verdict) + " 7");
    }
  }

  /** Damages a node and repairs the hashes above it, so that the verifier has to parse it. */
  private void addForged(Bytes key, StateProof proof) {
    List<Bytes> path = random.nextInt(4) == 0 ? proof.regime() : proof.nodes();
    if (path.isEmpty()) {
      return;
    }
    List<Bytes> nodes = new ArrayList<>(proof.nodes());
    List<Bytes> regime = new ArrayList<>(proof.regime());
    int at = random.nextInt(path.size());
    Bytes old = path.get(at);
    Bytes forged = damaged(old, 1, 6);
    while (true) {
      Collections.replaceAll(nodes, old, forged);
      Collections.replaceAll(regime, old, forged);
      if (--at < 0) {
        break;
      }
      String parent = path.get(at).toHex();
      forged = Bytes.ofHex(parent.replace(hash(old).toHex(), hash(forged).toHex()));
      old = path.get(at);
    }
    addRooted("forged", key, nodes, regime);
  }

  /** No trie has these nodes, but each pair of proofs lies on both sides of one limit. */
  private void addLimits() {
    Bytes leaf = leaf(stored(0, Bytes.EMPTY));
    for (int over = 0; over < 2; over++) {
      addChain("depth", Bytes.EMPTY, List.of(branch(514 + over, leaf, 0), leaf));
      addChain("branch", Bytes.EMPTY, List.of(branch(2, leaf, 946 - 50 + over), leaf));
      Bytes key = bytes(256 + over);
      addChain("key", key, List.of(leaf(stored(0, key))));
      List<Bytes> chain = new ArrayList<>(List.of(leaf));
      while (chain.size() < 515 + over) {
        chain.add(0, branch(2, chain.getFirst(), 0));
      }
      addChain("count", Bytes.EMPTY, chain);
    }
  }

  private void addChain(String limit, Bytes key, List<Bytes> nodes) {
    addRooted("limit-of-" + limit, key, nodes, nodes);
  }

  private Bytes leaf(Bytes stored) {
    return new CanonicalWriter(64).u8(0).bytes(stored).bytes(bytes(3)).toBytes();
  }

  /** Returns a branch with a child in slot 0, and with extra bytes at its end. */
  private Bytes branch(int depth, Bytes child, int extra) {
    CanonicalWriter branch = new CanonicalWriter(64).u8(1).i32(depth).raw(bytes((depth + 1) / 2));
    return branch.i32(1).raw(hash(child)).i64(1).raw(bytes(extra)).toBytes();
  }

  private void addRooted(String name, Bytes key, List<Bytes> nodes, List<Bytes> regime) {
    long size = random.nextLong();
    Hash commitment =
        CanonicalWriter.tagged("hotshot4j/state", 40)
            .raw(hash(nodes.getFirst()))
            .i64(size)
            .sha256();
    add(name, commitment, key, encoded(new StateProof(size, nodes, regime)));
  }

  private void add(String name, Hash commitment, Bytes key, Bytes proof) {
    lines.add(line(name, commitment, key, proof, verdict(commitment, key, proof)));
  }

  private String line(String name, Hash commitment, Bytes key, Bytes proof, Verdict verdict) {
    return "seed-%d-%s %s %d 0x%s %s 0x%s"
        .formatted(
            seed,
            name,
            commitment,
            verdict.version(),
            key.toHex(),
            verdict.result(),
            proof.toHex());
  }

  private record Verdict(long version, String result) {
    static final Verdict INVALID = new Verdict(0, "invalid");

    static Verdict of(long version, Optional<Bytes> value) {
      return new Verdict(version, value.map(it -> "0x" + it.toHex()).orElse("absent"));
    }
  }

  private static Verdict verdict(Hash commitment, Bytes key, Bytes encoded) {
    BlockHeader header = BlockHeader.closing().withStateCommitment(commitment);
    try {
      CanonicalReader reader = new CanonicalReader(encoded);
      StateProof proof = StateProof.read(reader);
      reader.end();
      return Verdict.of(proof.machineVersion(header), proof.verify(header, key));
    } catch (DecodeException _) {
      return Verdict.INVALID;
    }
  }

  /** Swaps, repeats, removes or adds nodes in one list, or swaps the lists. */
  private StateProof reordered(StateProof proof) {
    List<Bytes> nodes = new ArrayList<>(proof.nodes());
    List<Bytes> regime = new ArrayList<>(proof.regime());
    List<Bytes> list = random.nextInt(3) == 0 ? regime : nodes;
    int at = random.nextInt(Math.max(1, list.size()));
    switch (random.nextInt(list.isEmpty() ? 1 : 6)) {
      case 0 -> list.add(bytes(random.nextInt(2) * 11));
      case 1 -> Collections.swap(list, at, random.nextInt(list.size()));
      case 2 -> list.add(at, list.get(at));
      case 3 -> list.remove(at);
      case 4 -> list.subList(at, list.size()).clear();
      default -> {
        return new StateProof(proof.size(), regime, nodes);
      }
    }
    return new StateProof(proof.size(), nodes, regime);
  }

  /** Flips a bit, cuts or extends the end, or overwrites an i32, often at one of two offsets. */
  private Bytes damaged(Bytes intact, int first, int second) {
    byte[] copy = intact.toByteArray();
    int at = random.nextInt(copy.length);
    int edge = EDGES[random.nextInt(EDGES.length)];
    int field = Math.min(random.nextBoolean() ? first : second, copy.length - Integer.BYTES);
    ByteBuffer buffer = ByteBuffer.wrap(copy);
    switch (random.nextInt(8)) {
      case 0 -> copy[at] ^= (byte) (1 << random.nextInt(8));
      case 1 -> copy[at % 10] ^= (byte) (1 << random.nextInt(8));
      case 2 -> copy = Arrays.copyOf(copy, at);
      case 3 -> copy = Arrays.copyOf(copy, copy.length - 1 - random.nextInt(10));
      case 4 -> copy = Arrays.copyOf(copy, copy.length + 1 + random.nextInt(4));
      case 5 -> buffer.putInt(Math.min(at, copy.length - Integer.BYTES), edge);
      case 6 -> buffer.putInt(field, buffer.getInt(field) + (random.nextBoolean() ? 1 : -1));
      default -> buffer.putInt(field, edge);
    }
    return Bytes.wrap(copy);
  }

  /** Some are in a migration, and some are a byte too short or too long. */
  private Bytes regime() {
    int migrating = random.nextInt(4) == 0 ? 1 << random.nextInt(8) : 0;
    Bytes regime = new CanonicalWriter(16).u8(2).u8(migrating).raw(bytes(9)).toBytes();
    return regime.slice(0, random.nextInt(4) == 0 ? 9 + 2 * random.nextInt(2) : 10);
  }

  private Bytes key() {
    byte[] key = new byte[random.nextInt(4)];
    for (int i = 0; i < key.length; i++) {
      key[i] = ALPHABET[random.nextInt(ALPHABET.length)];
    }
    return Bytes.wrap(key);
  }

  private Bytes bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Bytes.wrap(bytes);
  }

  private static Bytes hash(Bytes node) {
    return Bytes.wrap(Sha256.hash(node).toByteArray());
  }
}
