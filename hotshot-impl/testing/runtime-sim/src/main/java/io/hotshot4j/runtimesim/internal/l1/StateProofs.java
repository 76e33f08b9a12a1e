package io.hotshot4j.runtimesim.internal.l1;

import static io.hotshot4j.runtimesim.internal.l1.Revert.require;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** StateProofs.sol. A key starts with the byte of its key space. */
final class StateProofs {
  private static final Bytes REGIME_KEY = Bytes.ofHex("04");
  private static final int MAX_KEY = 257;
  private static final int REFERENCE = 40;
  private static final int MAX_BRANCH = 9 + MAX_KEY + 17 * REFERENCE;
  private static final int MAX_LEAF = 9 + MAX_KEY + (1 << 20);
  private static final int MAX_NODES = 2 * MAX_KEY + 1;

  private StateProofs() {}

  /** Returns the value of a key, or empty if it is proven to be absent. */
  static Optional<Bytes> verify(Hash commitment, Bytes key, Bytes proof) {
    try {
      CanonicalReader in = new CanonicalReader(proof);
      long size = in.i64();
      List<Bytes> nodes = list(in);
      List<Bytes> regimeNodes = list(in);
      in.end();
      Optional<Bytes> regime = lookUp(commitment, size, REGIME_KEY, regimeNodes);
      if (regime.isPresent()) {
        // rules u8 | migrating u8 | version i64
        require(new CanonicalReader(regime.get()).raw(10).get(1) == 0, "Migrating()");
      }
      return lookUp(commitment, size, key, nodes);
    } catch (DecodeException _) {
      throw new Revert("MalformedProof()");
    }
  }

  private static List<Bytes> list(CanonicalReader in) throws DecodeException {
    List<Bytes> nodes = new ArrayList<>();
    for (int left = in.count(MAX_NODES, "nodes"); left > 0; left--) {
      nodes.add(in.bytes(left > 1 ? MAX_BRANCH : MAX_LEAF, "node"));
    }
    return nodes;
  }

  private static Optional<Bytes> lookUp(Hash commitment, long size, Bytes key, List<Bytes> nodes)
      throws DecodeException {
    Hash root = nodes.isEmpty() ? Hash.ZERO : Sha256.hash(nodes.getFirst());
    require(
        CanonicalWriter.tagged("hotshot4j/state", 40)
            .hash(root)
            .i64(size)
            .sha256()
            .equals(commitment),
        "OtherState()");
    Optional<Bytes> value = Optional.empty();
    for (int i = 0; i < nodes.size(); i++) {
      CanonicalReader node = new CanonicalReader(nodes.get(i));
      Optional<Hash> child = Optional.empty();
      if (node.u8() != 0) {
        child = child(node, key);
      } else if (node.bytes(MAX_KEY, "key").equals(key)) {
        value = Optional.of(node.bytes(MAX_LEAF, "value"));
      }
      require(
          child.equals(nodes.stream().skip(i + 1L).findFirst().map(Sha256::hash)), "WrongNodes()");
    }
    return value;
  }

  /** Reads {@code depth i32 | shared nibbles | slots i32 | references}. */
  private static Optional<Hash> child(CanonicalReader branch, Bytes key) throws DecodeException {
    int depth = branch.count(2 * MAX_KEY, "depth");
    branch.raw((depth + 1) / 2);
    int slots = branch.i32();
    int bit =
        1
            << (depth / 2 >= key.length()
                ? 0
                : 1 + ((key.get(depth / 2) >> (depth % 2 == 0 ? 4 : 0)) & 15));
    if ((slots & bit) == 0) {
      return Optional.empty();
    }
    branch.raw(REFERENCE * Integer.bitCount(slots & (bit - 1)));
    return Optional.of(branch.hash());
  }
}
