package io.hotshot4j.light;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Proves, in a network with a DA committee, that blocks are in the settlement tree: the Merkle tree
 * of decided blocks that the members sign. In it, a block whose shares reconstruct no valid payload
 * is replaced by an empty {@linkplain PayloadVerifier#standIn stand-in}. This class does not verify
 * the certificate's signatures; {@code hotshot-client} does.
 *
 * @param certificate the members' encoded certificate on a state; empty if there are no paths
 * @param paths one audit path for each block; that of the state's own block is empty
 */
public record SettlementProof(Bytes certificate, List<BlockProof> paths) {
  /** The proof for no blocks. */
  public static final SettlementProof NONE = new SettlementProof(Bytes.EMPTY, List.of());

  /** Makes an immutable copy of the list. */
  public SettlementProof {
    paths = List.copyOf(paths);
  }

  /**
   * The Merkle tree of decided blocks that the members have signed in a verified certificate.
   *
   * @param height the height of its latest block
   * @param leaf the leaf commitment at that height
   * @param blocks the root of the leaf commitments below it
   */
  public record Tree(long height, Hash leaf, Hash blocks) {
    /**
     * Returns whether an audit path shows that {@code form} is in the tree. That is either a
     * decided block, or the empty block that replaces one without a valid payload.
     */
    public boolean contains(Block form, BlockProof path) {
      return form.height().value() == height
          ? form.commitment().equals(leaf) && path.path().isEmpty()
          : path.verify(form.leaf(), height, blocks);
    }

    /** Returns the Merkle root over all blocks below this one, if the tree {@link #contains} it. */
    public Optional<Hash> rootBelow(Block form, BlockProof path) {
      long index = form.height().value();
      if (!contains(form, path)) {
        return Optional.empty();
      }
      return Optional.of(
          index == height
              ? blocks
              : BlockTree.ofPeaks(index, MerklePath.leftSiblings(index, height, path.path()))
                  .root());
    }
  }

  /** Writes the canonical encoding. */
  public CanonicalWriter write(CanonicalWriter writer) {
    writer.bytes(certificate).i32(paths.size());
    paths.forEach(path -> path.write(writer));
    return writer;
  }

  /** Reads a value written by {@link #write}, without verifying it. */
  public static SettlementProof read(CanonicalReader reader, int maxPaths) throws DecodeException {
    Bytes certificate = reader.bytes(reader.remaining(), "length of a certificate");
    List<BlockProof> paths = new ArrayList<>();
    for (int left = reader.count(maxPaths, "number of paths"); left > 0; left--) {
      paths.add(BlockProof.read(reader));
    }
    return new SettlementProof(certificate, paths);
  }
}
