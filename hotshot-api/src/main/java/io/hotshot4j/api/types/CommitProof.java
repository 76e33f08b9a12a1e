package io.hotshot4j.api.types;

import java.util.ArrayList;
import java.util.List;

/**
 * Proves that a leaf is final. It consists of the path from that leaf to the first directly decided
 * leaf, the latter's child in the very next view, and the child's certificate. One certificate
 * suffices, because the child's honest voters verified its parent's certificate. The child itself
 * need not be on the decided chain.
 *
 * @param path the chain from the proven leaf to the directly decided one; usually a single leaf
 * @param child the leaf that extends the end of the path in the next view
 * @param childQc the child's certificate
 */
public record CommitProof(List<Leaf> path, Leaf child, QuorumCertificate childQc) {
  /**
   * The maximum path length. If more blocks than this are certified without any two in consecutive
   * views, the lowest of them have no proof of their own.
   */
  public static final int MAX_PATH = 256;

  /** Creates a proof with a copy of the path. */
  public CommitProof {
    path = List.copyOf(path);
    if (path.isEmpty() || path.size() > MAX_PATH) {
      throw new IllegalArgumentException("a path must have 1 to " + MAX_PATH + " leaves");
    }
  }

  /** Returns the leaf that this proves final. */
  public Leaf subject() {
    return path.get(0);
  }

  /**
   * Returns whether the given leaf is the subject. A proof for a descendant proves a leaf only
   * together with the blocks in between.
   */
  public boolean isAbout(Hash leaf) {
    return subject().commitment().equals(leaf);
  }

  /**
   * Returns whether the leaves form a chain in the certificate's epoch, the certificate is for the
   * child, and the subject is a block. If the certificate is also valid, the subject is final.
   */
  public boolean isLinked() {
    for (int i = 1; i < path.size(); i++) {
      if (!path.get(i).isChildOf(path.get(i - 1))) {
        return false;
      }
    }
    if (subject().header().equals(BlockHeader.CLOSING)
        || !path.stream().allMatch(leaf -> leaf.epoch().equals(childQc.epoch()))) {
      return false;
    }
    Leaf decided = path.get(path.size() - 1);
    return child.isChildOf(decided)
        && child.view().follows(decided.view())
        && childQc.leaf().equals(child.commitment())
        && childQc.view().equals(child.view())
        && childQc.epoch().equals(child.epoch());
  }

  /** Writes the canonical encoding. */
  public CanonicalWriter write(CanonicalWriter writer) {
    writer.i32(path.size());
    path.forEach(leaf -> leaf.write(writer));
    return childQc.write(child.write(writer));
  }

  /** Reads a value written by {@link #write}, without verifying it. */
  public static CommitProof read(CanonicalReader reader) throws DecodeException {
    int count = reader.count(MAX_PATH, "leaves in a commit proof");
    if (count == 0) {
      throw new DecodeException("a commit proof must have at least one leaf");
    }
    List<Leaf> path = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      path.add(Leaf.read(reader));
    }
    return new CommitProof(path, Leaf.read(reader), QuorumCertificate.read(reader));
  }
}
