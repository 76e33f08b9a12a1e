package io.hotshot4j.light;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import java.util.Optional;
import java.util.function.Function;

/**
 * Verifies the payload of a final block, and reports whether proofs can be trusted without it.
 *
 * <p>If every member stores every payload, each voter has checked the payload against the header's
 * commitment. If payloads are dispersed, most voters have seen only a share, which does not verify
 * that commitment, so it may refer to a payload that nobody has. All nodes then treat the block as
 * empty, and a proof against the commitment alone is meaningless.
 */
public final class PayloadVerifier {
  private final Membership epoch;
  private final Function<Bytes, Hash> dispersal;

  /**
   * Creates a verifier for the blocks of one epoch.
   *
   * @param dispersal computes the share commitment of a non-empty payload; with {@code
   *     hotshot-vid}, {@code bytes -> VidScheme.of(committee).commitment(bytes,
   *     NamespaceRanges.NONE)}. Unused if payloads are not dispersed
   */
  public PayloadVerifier(Membership epoch, Function<Bytes, Hash> dispersal) {
    this.epoch = epoch;
    this.dispersal = dispersal;
  }

  /**
   * Returns the empty block that contracts and clients get in place of this one, if its shares
   * reconstruct no valid payload. Only the fields that describe the payload differ.
   */
  public static Block standIn(Block block) {
    BlockHeader header = block.header();
    BlockHeader plain =
        new BlockHeader(
            Payload.EMPTY.merkleRoot(),
            0,
            0,
            Hash.ZERO,
            header.timestampMillis(),
            header.stateCommitment(),
            header.application());
    BlockHeader empty = header.end().map(plain::ending).orElse(plain);
    Leaf leaf = block.leaf();
    return new Block(
        new Leaf(leaf.view(), leaf.epoch(), leaf.height(), leaf.parent(), empty.commitment()),
        empty);
  }

  /**
   * Returns whether a final header's payload commitment can be trusted on its own. If not, a {@link
   * TransactionProof} or a non-empty {@link NamespaceProof} is valid only if {@link #payload} also
   * succeeds. A proof that a namespace is absent never needs the payload.
   */
  public boolean isVouchedFor() {
    return !epoch.genesis().availability().isDispersed();
  }

  /**
   * Verifies the payload of a final block and returns its namespace tree.
   *
   * @param header the block's header
   * @param encoded the untrusted payload
   * @return the tree, or empty if this is not the block's payload or the block exceeds the epoch's
   *     limits
   */
  public Optional<NamespaceTree> payload(BlockHeader header, Bytes encoded) {
    if (encoded.length() != header.payloadLength()
        || epoch.limits().objectionTo(header).isPresent()) {
      return Optional.empty();
    }
    try {
      Payload payload = Payload.decode(encoded, header.transactionCount());
      NamespaceTree tree = NamespaceTree.of(payload);
      boolean matches =
          payload.transactions().size() == header.transactionCount()
              && tree.commitment().equals(header.payloadCommitment())
              && (isVouchedFor()
                  || encoded.isEmpty()
                  || dispersal.apply(encoded).equals(header.vidCommitment()));
      return matches ? Optional.of(tree) : Optional.empty();
    } catch (DecodeException _) {
      return Optional.empty();
    }
  }
}
