package io.hotshot4j.api.types;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Proves that a leaf is final. Despite its type, {@code childQc} may hold a commit certificate, so
 * use {@link #quorumCertificate} and {@link #commitCertificate} instead.
 *
 * <p>A proof consists of the path from that leaf to a directly decided leaf (one that meets the
 * commit rule itself, not through a descendant), and one certificate. There are two forms with the
 * same encoding:
 *
 * <ul>
 *   <li>The directly decided leaf has a child in the very next view, and the child has a {@link
 *       #quorumCertificate}. The child itself need not be on the decided chain.
 *   <li>From protocol version 2, the directly decided leaf has a {@link #commitCertificate}.
 * </ul>
 *
 * @param path the chain from the proven leaf to the directly decided one; usually a single leaf
 * @param child the leaf that the certificate is for: the child, or in the second form the directly
 *     decided leaf itself
 * @param childQc not always a quorum certificate, so use {@link #quorumCertificate} or {@link
 *     #commitCertificate}. In the first form it is the child's certificate. In the second it holds
 *     the fields of the commit certificate, and does not verify as a quorum certificate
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

  /** Returns a proof that consists of a path and the commit certificate of the path's last leaf. */
  public static CommitProof of(List<Leaf> path, CommitCertificate certificate) {
    if (path.isEmpty()) {
      throw new IllegalArgumentException("a path must have 1 to " + MAX_PATH + " leaves");
    }
    return new CommitProof(
        path,
        path.getLast(),
        new QuorumCertificate(
            certificate.leaf(),
            certificate.view(),
            certificate.epoch(),
            certificate.signers(),
            certificate.proof()));
  }

  /**
   * Returns the quorum certificate of the child of the last leaf in this proof's path, or empty if
   * this proof has a commit certificate instead.
   */
  public Optional<QuorumCertificate> quorumCertificate() {
    return hasChild() ? Optional.of(childQc) : Optional.empty();
  }

  /**
   * Returns the commit certificate of the last leaf in this proof's path, or empty if this proof
   * has a child's quorum certificate instead.
   */
  public Optional<CommitCertificate> commitCertificate() {
    return hasChild()
        ? Optional.empty()
        : Optional.of(
            new CommitCertificate(
                childQc.leaf(),
                childQc.view(),
                childQc.epoch(),
                childQc.signers(),
                childQc.proof()));
  }

  private boolean hasChild() {
    return !child.equals(directlyDecided());
  }

  /**
   * Returns the last leaf of the path: the one that meets the commit rule itself, and so makes its
   * ancestors final.
   */
  public Leaf directlyDecided() {
    return path.getLast();
  }

  /** Returns the leaf that this proves final. */
  public Leaf subject() {
    return path.getFirst();
  }

  /**
   * Returns whether the given leaf is the {@link #subject}, the leaf that this proves final. A
   * proof for a descendant proves a leaf only together with the blocks in between.
   */
  public boolean isAbout(Hash leaf) {
    return subject().commitment().equals(leaf);
  }

  /**
   * Returns whether a block is this proof's {@link #subject} (the leaf to be proven final) and the
   * proof has a form that can decide it. A commit certificate never decides a block that ends an
   * epoch.
   */
  public boolean fits(Block block) {
    return isAbout(block.commitment()) && (hasChild() || block.header().end().isEmpty());
  }

  /**
   * Returns whether the leaves form a chain in the certificate's epoch, the certificate is for
   * {@code child}, and the subject (the leaf to be proven final) is not one of the empty closing
   * blocks that follow an epoch's last block. If the certificate is also valid, the subject is
   * final.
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
    Leaf decided = directlyDecided();
    boolean decides =
        hasChild()
            ? child.isChildOf(decided) && child.view().follows(decided.view())
            : !decided.header().equals(BlockHeader.CLOSING);
    return decides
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
