package io.hotshot4j.runtime.internal.epoch;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Piece;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Splits the proof of an epoch's end into pieces that fit in a frame, and reassembles received
 * pieces. Only leaves that a valid certificate covers are kept, and a piece is taken only if it
 * gets closer to the block that ends the epoch, so a faulty peer can neither fill the memory nor
 * undo progress.
 */
final class EpochEndProofChunker {
  /**
   * The most leaves in a piece that also carries the block that ends the epoch, which may nearly
   * fill a frame by itself.
   */
  private static final int LEAVES_WITH_BLOCK = 16;

  private static final Hash CLOSING = BlockHeader.closing().commitment();

  private final Predicate<QuorumCertificate> isCertified;
  private @Nullable QuorumCertificate certificate;
  private List<Leaf> descending = new ArrayList<>();

  EpochEndProofChunker(Predicate<QuorumCertificate> isCertified) {
    this.isCertified = isCertified;
  }

  /**
   * Returns the fragment of an epoch-end proof whose leaves descend from just below this height.
   * The genesis height selects the first fragment, which starts at the highest leaf.
   */
  static Piece piece(EpochEnd end, BlockHeight below) {
    int size = end.closing().size();
    long wanted = Math.max(0, below.value() - end.block().height().value() - 1);
    int count = below.equals(BlockHeight.GENESIS) ? size : (int) Math.min(size, wanted);
    List<Leaf> leaves =
        new ArrayList<>(end.closing().subList(Math.max(0, count - Piece.MAX_LEAVES), count));
    Collections.reverse(leaves);
    return new Piece(
        end.certificate(),
        leaves,
        count <= LEAVES_WITH_BLOCK ? Optional.of(end.block()) : Optional.empty());
  }

  /** Returns the height below which leaves are missing, or the genesis height if all are. */
  BlockHeight below() {
    return descending.isEmpty() ? BlockHeight.GENESIS : lowest(descending).height();
  }

  void clear() {
    certificate = null;
    descending = new ArrayList<>();
  }

  /**
   * Adds a received fragment, and returns the epoch-end proof if it is now complete. The caller has
   * to verify that proof.
   */
  Optional<EpochEnd> add(Piece piece) {
    List<Leaf> leaves = piece.descending();
    QuorumCertificate known = certificate;
    boolean isTop =
        !leaves.isEmpty() && leaves.get(0).commitment().equals(piece.certificate().leaf());
    if (isTop && piece.block().isPresent()) {
      return piece.whole();
    }
    if (known != null && descends(lowest(descending).parent(), leaves)) {
      descending.addAll(leaves);
      return piece
          .block()
          .filter(block -> block.commitment().equals(lowest(descending).parent()))
          .flatMap(_ -> new Piece(known, descending, piece.block()).whole());
    }
    if (isTop
        && leaves.size() > 1
        && leaves.get(0).view().follows(leaves.get(1).view())
        && (known == null || below().isAfter(lowest(leaves).height()))
        && descends(piece.certificate().leaf(), leaves)
        && isCertified.test(piece.certificate())) {
      certificate = piece.certificate();
      descending = new ArrayList<>(leaves);
    }
    return Optional.empty();
  }

  private static boolean descends(Hash from, List<Leaf> leaves) {
    Hash expected = from;
    for (Leaf leaf : leaves) {
      if (!leaf.commitment().equals(expected) || !leaf.header().equals(CLOSING)) {
        return false;
      }
      expected = leaf.parent();
    }
    return true;
  }

  private static Leaf lowest(List<Leaf> leaves) {
    return leaves.getLast();
  }
}
