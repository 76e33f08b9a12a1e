package io.hotshot4j.api.types;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The last block of an epoch and the proof that it is final. The genesis and the ends of all
 * earlier epochs determine an epoch's committee.
 *
 * <p>The proof is a commit proof without the length limit: the closing leaves (empty descendants
 * that only serve to make the block final), of which the last is in the view directly after its
 * parent's, and the certificate of that last one.
 *
 * @param block the block whose header {@linkplain BlockHeader#end ends the epoch}
 * @param closing the closing leaves in ascending order; usually one
 * @param certificate the certificate of the last closing leaf
 */
public record EpochEnd(Block block, List<Leaf> closing, QuorumCertificate certificate) {

  /** Throws an {@link IllegalArgumentException} unless the block ends an epoch and has a child. */
  public EpochEnd {
    closing = List.copyOf(closing);
    if (block.header().end().isEmpty()) {
      throw new IllegalArgumentException(block + " does not end its epoch");
    }
    if (closing.isEmpty()) {
      throw new IllegalArgumentException("the end of an epoch needs at least one closing leaf");
    }
  }

  /**
   * Returns the epoch end for a decided block and its proof, or empty if the block does not end its
   * epoch or the proof does not fit the block.
   */
  public static Optional<EpochEnd> of(Block block, CommitProof proof) {
    if (block.header().end().isEmpty() || !proof.fits(block)) {
      return Optional.empty();
    }
    List<Leaf> closing = new ArrayList<>(proof.path().subList(1, proof.path().size()));
    closing.add(proof.child());
    return Optional.of(new EpochEnd(block, closing, proof.childQc()));
  }

  /** Returns the epoch that ends. */
  public Epoch epoch() {
    return block.leaf().epoch();
  }

  /** Returns the committee and protocol version of the next epoch. */
  public NextEpoch next() {
    return block.header().end().orElseThrow();
  }

  /**
   * Returns the block's commit proof. If the path is longer than {@link CommitProof#MAX_PATH}, the
   * result has only its highest leaves and proves nothing on its own.
   */
  public CommitProof proof() {
    List<Leaf> leaves = leaves();
    int child = leaves.size() - 1;
    return new CommitProof(
        leaves.subList(Math.max(0, child - CommitProof.MAX_PATH), child),
        leaves.get(child),
        certificate);
  }

  private List<Leaf> leaves() {
    List<Leaf> leaves = new ArrayList<>(closing.size() + 1);
    leaves.add(block.leaf());
    leaves.addAll(closing);
    return leaves;
  }

  /**
   * Returns whether the closing leaves (the empty descendants of the epoch's last block) form a
   * chain on that block, in the certificate's epoch, that satisfies the commit rule. If the
   * certificate is also valid, the block is final.
   */
  public boolean isLinked() {
    Leaf parent = block.leaf();
    Leaf child = parent;
    for (Leaf leaf : closing) {
      parent = child;
      child = leaf;
      if (!leaf.isChildOf(parent)
          || !leaf.epoch().equals(epoch())
          || !leaf.header().equals(BlockHeader.CLOSING)) {
        return false;
      }
    }
    return child.view().follows(parent.view())
        && certificate.leaf().equals(child.commitment())
        && certificate.view().equals(child.view())
        && certificate.epoch().equals(epoch());
  }

  /** Returns the canonical encoding. */
  public Bytes encoded() {
    CanonicalWriter writer = block.write(new CanonicalWriter(1024)).i32(closing.size());
    closing.forEach(leaf -> leaf.write(writer));
    return certificate.write(writer).toBytes();
  }

  /** Decodes the result of {@link #encoded}, without verifying it. */
  public static EpochEnd decode(Bytes encoded) throws DecodeException {
    // Copies the input, because the decoded value is kept forever and must not keep a larger frame
    // or file in memory.
    CanonicalReader reader = new CanonicalReader(Bytes.wrap(encoded.toByteArray()));
    Block block = Block.read(reader);
    int count = reader.count(reader.remaining() / Leaf.ENCODED_LENGTH, "number of closing leaves");
    List<Leaf> closing = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      closing.add(Leaf.read(reader));
    }
    QuorumCertificate certificate = QuorumCertificate.read(reader);
    reader.end();
    try {
      return new EpochEnd(block, closing, certificate);
    } catch (IllegalArgumentException e) {
      throw new DecodeException(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public String toString() {
    return "end of epoch " + epoch() + " at height " + block.height();
  }
}
