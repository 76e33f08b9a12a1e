package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.util.ArrayList;
import java.util.List;

/**
 * A Merkle proof that makes a state machine's bridge contract on L1 pay out a withdrawal. Anyone
 * may submit it. It never expires once L1 has finalized the transaction that stored its root in the
 * bridge.
 *
 * @param count the size of a Merkle tree of withdrawals whose root the bridge has stored
 * @param path the withdrawal's audit path to that root
 */
public record Claim(Withdrawal withdrawal, long count, List<Hash> path) {
  private static final int MAX_PATH = 63;

  /**
   * Creates a claim; throws {@link IllegalArgumentException} unless {@code count} exceeds the
   * withdrawal's index and the path has at most 63 hashes.
   */
  public Claim {
    path = List.copyOf(path);
    if (count <= withdrawal.index()) {
      throw new IllegalArgumentException(
          "withdrawal %d is not among the first %d".formatted(withdrawal.index(), count));
    }
    if (path.size() > MAX_PATH) {
      throw new IllegalArgumentException("a path has at most 63 hashes, not " + path.size());
    }
  }

  /** Returns the canonical encoding. */
  public Bytes encoded() {
    CanonicalWriter writer = new CanonicalWriter(1024);
    writer.raw(withdrawal.encoded()).i64(count).i32(path.size());
    path.forEach(writer::hash);
    return writer.toBytes();
  }

  /** Decodes what {@link #encoded} returned. */
  public static Claim decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    Withdrawal withdrawal = Withdrawal.read(reader);
    long count = reader.i64();
    List<Hash> path = new ArrayList<>();
    for (int left = reader.count(MAX_PATH, "length of the path"); left > 0; left--) {
      path.add(reader.hash());
    }
    reader.end();
    try {
      return new Claim(withdrawal, count, path);
    } catch (IllegalArgumentException e) {
      throw new DecodeException(String.valueOf(e.getMessage()));
    }
  }
}
