package io.hotshot4j.harness;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A state machine's state with only the keys that its bridge reads, and proofs of them. The values
 * may be malformed, and an empty one is absent.
 *
 * @param entries those of the machine, whose keys have equal lengths
 */
public record BridgeState(Bytes regime, Bytes position, Bytes account, Map<Bytes, Bytes> entries) {
  /** Creates a state in which the machine has no entries. */
  public BridgeState(Bytes regime, Bytes position, Bytes account) {
    this(regime, position, account, Map.of());
  }

  /** Returns the value of the account, after so many withdrawals with this root. */
  public static Bytes account(long withdrawals, Hash root) {
    return account(0, withdrawals, root);
  }

  /** The same for a machine that holds some gwei. */
  public static Bytes account(long held, long withdrawals, Hash root) {
    return new CanonicalWriter(48).i64(held).i64(withdrawals).hash(root).toBytes();
  }

  public Hash commitment() {
    Hash root = path("04").stream().findFirst().map(Sha256::hash).orElse(Hash.ZERO);
    return CanonicalWriter.tagged("hotshot4j/state", 40).hash(root).i64(1).sha256();
  }

  public Bytes positionProof() {
    return proof("05");
  }

  public Bytes accountProof() {
    return proof("07");
  }

  public Bytes entryProof(Bytes key) {
    return proof("00" + key.toHex());
  }

  private Bytes proof(String key) {
    CanonicalWriter out = new CanonicalWriter(512).i64(1);
    for (List<Bytes> nodes : List.of(path(key), path("04"))) {
      out.i32(nodes.size());
      nodes.forEach(out::bytes);
    }
    return out.toBytes();
  }

  /** Returns the nodes that a lookup visits. Keys are in hex, so that a digit is a nibble. */
  private List<Bytes> path(String key) {
    NavigableMap<String, Bytes> below =
        new TreeMap<>(Map.of("04", regime, "05", position, "07", account));
    for (Map.Entry<Bytes, Bytes> it : entries.entrySet()) {
      below.put("00" + it.getKey().toHex(), it.getValue());
    }
    below.values().removeIf(Bytes::isEmpty);
    List<Bytes> nodes = new ArrayList<>();
    while (!below.isEmpty()) {
      nodes.add(node(below));
      if (below.size() == 1 || shared(below).length() >= key.length()) {
        break;
      }
      below = child(below, Character.digit(key.charAt(shared(below).length()), 16));
    }
    return nodes;
  }

  private static Bytes node(NavigableMap<String, Bytes> below) {
    CanonicalWriter out = new CanonicalWriter(256);
    if (below.size() == 1) {
      Map.Entry<String, Bytes> leaf = below.firstEntry();
      return out.u8(0).bytes(Bytes.ofHex(leaf.getKey())).bytes(leaf.getValue()).toBytes();
    }
    int slots = 0;
    CanonicalWriter references = new CanonicalWriter(256);
    for (int nibble = 0; nibble < 16; nibble++) {
      NavigableMap<String, Bytes> child = child(below, nibble);
      if (!child.isEmpty()) {
        slots |= 2 << nibble;
        references.hash(Sha256.hash(node(child))).i64(0);
      }
    }
    String shared = shared(below);
    out.u8(1).i32(shared.length()).raw(Bytes.ofHex(shared + "0".repeat(shared.length() % 2)));
    return out.i32(slots).raw(references.toBytes()).toBytes();
  }

  private static NavigableMap<String, Bytes> child(NavigableMap<String, Bytes> below, int nibble) {
    String prefix = shared(below) + Character.forDigit(nibble, 16);
    return new TreeMap<>(below).subMap(prefix, true, prefix + "g", false);
  }

  private static String shared(NavigableMap<String, Bytes> below) {
    int length = 0;
    while (below.firstKey().charAt(length) == below.lastKey().charAt(length)) {
      length++;
    }
    return below.firstKey().substring(0, length);
  }
}
