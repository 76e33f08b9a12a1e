package io.hotshot4j.api.types;

import java.security.MessageDigest;
import java.util.List;

/** Computes the Merkle tree hash of RFC 6962, section 2.1, from leaf hashes. */
public final class MerkleTree {
  /** Where a level begins in its array: the first pair needs a byte in front of it. */
  private static final int START = 1;

  private MerkleTree() {}

  /** Returns the root of these leaf hashes. The root of an empty list is the hash of no bytes. */
  public static Hash root(List<Hash> leaves) {
    if (leaves.isEmpty()) {
      return Sha256.hash(Bytes.EMPTY);
    }
    byte[] level = new byte[at(leaves.size())];
    for (int i = 0; i < leaves.size(); i++) {
      leaves.get(i).write(level, at(i));
    }
    // Pairing neighbours level by level and carrying an odd last node up unchanged gives the same
    // root as the recursive definition, in place.
    for (int count = leaves.size(); count > 1; count = (count + 1) / 2) {
      foldLevel(level, count);
    }
    return Hash.read(level, START);
  }

  private static void foldLevel(byte[] level, int count) {
    MessageDigest digest = Sha256.digest();
    for (int i = 0; i + 1 < count; i += 2) {

      // The prefix overwrites the end of the pair before, which is hashed: the digest gets one run.
      level[at(i) - 1] = 1;
      digest.update(level, at(i) - 1, 1 + 2 * Hash.LENGTH);
      Sha256.finishInto(digest, level, at(i / 2));
    }
    if (count % 2 == 1) {
      System.arraycopy(level, at(count - 1), level, at(count / 2), Hash.LENGTH);
    }
  }

  private static int at(int node) {
    return START + node * Hash.LENGTH;
  }
}
