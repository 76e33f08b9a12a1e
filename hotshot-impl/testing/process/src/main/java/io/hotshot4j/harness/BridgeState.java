package io.hotshot4j.harness;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A state machine's state with only the keys that its bridge reads, and proofs of them. The values
 * may be malformed, and an empty one is absent.
 */
public record BridgeState(Bytes regime, Bytes position, Bytes account) {
  /** Returns the value of the account, after so many withdrawals with this root. */
  public static Bytes account(long withdrawals, Hash root) {
    return new CanonicalWriter(48).i64(0).i64(withdrawals).hash(root).toBytes();
  }

  public Hash commitment() {
    Hash root = path(0).stream().findFirst().map(Sha256::hash).orElse(Hash.ZERO);
    return CanonicalWriter.tagged("hotshot4j/state", 40).hash(root).i64(1).sha256();
  }

  public Bytes positionProof() {
    return proof(5);
  }

  public Bytes accountProof() {
    return proof(7);
  }

  private Bytes proof(int key) {
    CanonicalWriter out = new CanonicalWriter(512).i64(1);
    for (List<Bytes> nodes : List.of(path(key), path(4))) {
      out.i32(nodes.size());
      nodes.forEach(out::bytes);
    }
    return out.toBytes();
  }

  /** Returns the nodes that a lookup visits. The keys differ in their second nibble. */
  private List<Bytes> path(int key) {
    Map<Integer, Bytes> leaves = new TreeMap<>(Map.of(4, regime, 5, position, 7, account));
    leaves.values().removeIf(Bytes::isEmpty);
    leaves.replaceAll(
        (at, value) -> new CanonicalWriter(128).u8(0).i32(1).u8(at).bytes(value).toBytes());
    if (leaves.size() < 2) {
      return List.copyOf(leaves.values());
    }
    CanonicalWriter branch = new CanonicalWriter(256).u8(1).i32(1).u8(0);
    branch.i32(leaves.keySet().stream().mapToInt(at -> 2 << at).sum());
    leaves.values().forEach(leaf -> branch.hash(Sha256.hash(leaf)).i64(0));
    return Stream.concat(Stream.of(branch.toBytes()), Stream.ofNullable(leaves.get(key))).toList();
  }
}
