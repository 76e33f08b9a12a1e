package io.hotshot4j.examples.contracts;

import static io.hotshot4j.examples.contracts.StateProofVectors.encoded;
import static io.hotshot4j.examples.contracts.StateProofVectors.prove;
import static io.hotshot4j.examples.contracts.StateProofVectors.stored;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.state.internal.trie.Trie;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Writes proofs in a state with a million balances, whose account has a million withdrawals. */
final class MillionKeys {
  static final Path FILE = Path.of("src/test/vectors/million-keys.txt");
  static final int COUNT = 1_000_000;

  private static final int SAMPLES = 1001;

  private final SortedMap<Bytes, Optional<Bytes>> content = new TreeMap<>();
  private final List<String> lines = new ArrayList<>();

  private MillionKeys() {}

  static void write(Bytes bridge) throws IOException {
    MillionKeys state = new MillionKeys();
    state.addBridge(bridge);
    state.addBalances();
    Files.write(FILE, state.lines);
  }

  private void addBridge(Bytes bridge) {
    BlockTree tree = BlockTree.EMPTY;
    List<Hash> leaves = new ArrayList<>();
    for (int i = 0; i < COUNT; i++) {
      Hash commitment = withdrawal(i).commitment();
      tree = tree.append(commitment);
      leaves.add(BlockTree.leafHash(commitment));
    }
    for (int i = 0; i < 2; i++) {
      add("claim-" + i, new Claim(withdrawal(i), COUNT, MerklePath.of(leaves, i)).encoded());
    }
    put(4, new CanonicalWriter(10).u8(2).u8(0).i64(1).toBytes());
    put(5, new L1Position(bridge, new L1Block(7, tree.root(), 9), 1).encoded());
    put(7, new CanonicalWriter(48).i64(1L << 40).i64(COUNT).hash(tree.root()).toBytes());
    // The library's other spaces add only their references in the root to these proofs.
    IntStream.of(1, 2, 3, 6, 8, 9, 10).forEach(space -> put(space, Bytes.EMPTY));
  }

  private void addBalances() {
    for (int i = 0; i < COUNT; i++) {
      content.put(key(i), Optional.of(new CanonicalWriter(8).i64(i + 1).toBytes()));
    }
    Trie trie = StateProofVectors.trie(content);
    add("commitment", Bytes.wrap(trie.commitment().toByteArray()));
    add("position", encoded(prove(trie, stored(5, Bytes.EMPTY))));
    add("account", encoded(prove(trie, stored(7, Bytes.EMPTY))));
    addMedian("present", trie, 0);
    addMedian("absent", trie, COUNT);
  }

  /** Adds the proof of median length among those for the owners from {@code first} on. */
  private void addMedian(String name, Trie trie, int first) {
    int median =
        IntStream.range(first, first + SAMPLES)
            .boxed()
            .sorted(Comparator.comparing(i -> encoded(prove(trie, key(i))).length()))
            .toList()
            .get(SAMPLES / 2);
    add(name + "-owner", owner(median));
    add(name, encoded(prove(trie, key(median))));
  }

  private static Withdrawal withdrawal(int index) {
    return new Withdrawal(index, owner(index), 1_000_000, OptionalLong.empty());
  }

  private static Bytes owner(int index) {
    return Bytes.wrap(new CanonicalWriter(4).i32(index).sha256().toByteArray(), 0, 20);
  }

  private static Bytes key(int index) {
    return new CanonicalWriter(29).u8(0).raw(Bytes.ofUtf8("balance/")).raw(owner(index)).toBytes();
  }

  private void put(int space, Bytes value) {
    content.put(stored(space, Bytes.EMPTY), Optional.of(value));
  }

  private void add(String name, Bytes value) {
    lines.add(name + " 0x" + value.toHex());
  }
}
