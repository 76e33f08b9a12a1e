package io.hotshot4j.node.internal;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.PayloadVerifier;
import java.util.Optional;

/**
 * The settlement tree (the Merkle tree of blocks that members sign for L1) up to a block, with a
 * quorum's certificate. See doc/spec/committee.md.
 *
 * @param below the entries below that block; its own entry is in the certificate
 */
public record CertifiedSettlementTree(BlockTree below, TreeCertificate certificate) {
  private static final Bytes MARK = Bytes.ofUtf8("hotshot4j/certified-tree");

  /** The application's part of a snapshot, and the verified tree that follows it. */
  public record SplitSnapshot(Bytes own, CertifiedSettlementTree tree) {}

  /** Returns the height of the tree's last block, for which the certificate was signed. */
  public long height() {
    return below.size();
  }

  /**
   * Throws unless this is the tree up to the given decided block, with a valid certificate of that
   * block's epoch.
   */
  public void verify(Block at, EpochHistory epochs) throws DecodeException {
    if (height() != at.height().value()
        || height() != certificate.height()
        || !below.root().equals(certificate.blocks())
        || !isEntryOf(at, certificate.leaf())) {
      throw new DecodeException(
          "the settlement tree or its certificate is not that of block " + at.height());
    }
    Optional<String> objection =
        epochs
            .membership(at.leaf().epoch())
            .map(certificate::objectionOfMember)
            .orElse(Optional.of("its epoch is not known"));
    if (objection.isPresent()) {
      throw new DecodeException("the settlement tree is not certified: " + objection.get());
    }
  }

  /**
   * Returns whether a tree entry is the commitment of a block, or of the empty block that replaces
   * it if its erasure-coded shares reconstruct no valid payload.
   */
  public static boolean isEntryOf(Block block, Hash entry) {
    return entry.equals(block.commitment())
        || entry.equals(PayloadVerifier.standIn(block).commitment());
  }

  /** Returns the canonical encoding. */
  public Bytes encoded() {
    return new CanonicalWriter(4096).bytes(below.encoded()).raw(certificate.encoded()).toBytes();
  }

  /** Reads what {@link #encoded} returned, without verifying it. */
  public static CertifiedSettlementTree decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    return new CertifiedSettlementTree(
        BlockTree.decode(reader.bytes(reader.remaining(), "length of a tree")),
        TreeCertificate.decode(reader.raw(reader.remaining())));
  }

  /** Returns an application's snapshot, followed by this tree. */
  public Bytes appendedTo(Bytes own) {
    Bytes tree = encoded();
    return new CanonicalWriter(own.length() + tree.length() + Integer.BYTES + MARK.length())
        .raw(own)
        .raw(tree)
        .i32(tree.length())
        .raw(MARK)
        .toBytes();
  }

  /** Returns whether a snapshot claims to end with a tree. */
  public static boolean isIn(Bytes snapshot) {
    int start = snapshot.length() - MARK.length();
    return start >= Integer.BYTES && snapshot.slice(start, MARK.length()).equals(MARK);
  }

  /** Reverses {@link #appendedTo}, and verifies the tree against the snapshot's final block. */
  public static SplitSnapshot split(Block at, Bytes snapshot, EpochHistory epochs)
      throws DecodeException {
    if (!isIn(snapshot)) {
      throw new DecodeException("the snapshot has no settlement tree");
    }
    int end = snapshot.length() - MARK.length() - Integer.BYTES;
    int length =
        new CanonicalReader(snapshot.slice(end, Integer.BYTES))
            .count(end, "length of the settlement tree");
    CertifiedSettlementTree tree = decode(snapshot.slice(end - length, length));
    tree.verify(at, epochs);
    return new SplitSnapshot(snapshot.slice(0, end - length), tree);
  }
}
