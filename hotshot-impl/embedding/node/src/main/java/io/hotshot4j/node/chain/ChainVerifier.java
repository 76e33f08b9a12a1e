package io.hotshot4j.node.chain;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.vid.NamespaceRanges;
import io.hotshot4j.vid.VidScheme;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Verifies each block against the committee of its epoch, as a light client does, and checks that
 * they form a chain. The expensive checks are in {@link #objection}, which any thread may call for
 * any block; {@link #follow} must receive the blocks in order.
 */
final class ChainVerifier {
  private static final Hash CLOSING = BlockHeader.closing().commitment();
  private static final String FOREIGN = ", or the chain belongs to another application";

  private final Epochs epochs;
  private final Function<Payload, Hash> commitment;
  private final Function<Block, Optional<String>> states;

  /** The block of the snapshot, which must be in the chain. */
  private final Optional<Block> snapshot;

  /** The parent of the next block, if it is known. */
  private @Nullable Leaf last;

  /**
   * The highest block that any commit proof so far makes final. It may be above the last block
   * received.
   */
  private @Nullable Leaf proven;

  /**
   * Begins a check. {@code epochs} must already contain every epoch's last block that occurs among
   * the blocks to check.
   *
   * @param parent the block before the first one, if it is known to be in the chain
   */
  ChainVerifier(
      ChainToolSettings settings,
      Epochs epochs,
      Optional<Block> parent,
      Optional<StoredSnapshot> snapshot) {
    this.epochs = epochs;
    this.commitment = settings.commitment;
    this.snapshot = snapshot.map(StoredSnapshot::block);
    this.last = parent.map(Block::leaf).orElse(null);
    snapshot.ifPresent(it -> it.certifiedTree(epochs));
    try {
      this.states = settings.stateRule.begin(epochs, parent, snapshot.map(StoredSnapshot::encoded));
    } catch (DecodeException e) {
      throw StoredSnapshot.unreadable(e);
    }
  }

  /** Returns why a block is invalid by itself, if it is. */
  Optional<String> objection(ChainBlock said) {
    return objectionToEpoch(said.block())
        .or(() -> objectionToProof(said.block(), said.proof()))
        .or(() -> epochs.at(said.block().height()).limits().objectionTo(said.block().header()))
        .or(() -> objectionToPayload(said.kept()));
  }

  private Optional<String> objectionToEpoch(Block block) {
    Epoch said = block.leaf().epoch();
    Epoch due = epochs.at(block.height()).epoch();
    Optional<EpochEnd> own = epochs.end(said);
    if (own.isPresent() && said.compareTo(due) < 0) {
      return Optional.of(
          "it is from epoch %s, but that committee was replaced after block %s"
              .formatted(said, own.get().block().height()));
    }
    Optional<Block> ending = epochs.end(due).map(EpochEnd::block);
    if (ending.isEmpty() && (block.header().end().isPresent() || !said.equals(due))) {
      return Optional.of("it needs the end of epoch " + due + ", which is missing");
    }
    boolean isLast = ending.filter(known -> known.height().equals(block.height())).isPresent();
    if (isLast
        ? !ending.get().equals(block)
        : block.header().end().isPresent() || !said.equals(due)) {
      return Optional.of(
          "epoch %s ends with another block, at height %s"
              .formatted(due, ending.orElseThrow().height()));
    }
    return block.header().isClosing()
        ? Optional.of("it has the header of a closing block, which is never decided")
        : Optional.empty();
  }

  private Optional<String> objectionToProof(Block block, CommitProof proof) {
    if (!epochs.supports(epochs.at(block.height()))) {
      return Optional.of("the protocol version of its epoch needs a newer release");
    }
    if (isTopOfAnEnd(proof)) {
      if (!epochs.isCertified(proof)) {
        return Optional.of("its certificate is not signed by a quorum of its epoch");
      }
    } else {
      Optional<String> objection = epochs.objectionTo(proof);
      if (objection.isPresent()) {
        return Optional.of("its commit proof is invalid: " + objection.get());
      }
    }
    Leaf subject = subjectOf(proof);
    return subject.equals(block.leaf()) || subject.height().isAfter(block.height())
        ? Optional.empty()
        : Optional.of("its commit proof is about another block");
  }

  /**
   * Returns whether a commit proof is truncated to the highest closing leaves: the empty
   * descendants that make an epoch's last block final. The last blocks of an epoch have such a
   * proof if there are more closing leaves than a proof can hold.
   */
  private static boolean isTopOfAnEnd(CommitProof proof) {
    return proof.quorumCertificate().isPresent()
        && proof.path().size() == CommitProof.MAX_PATH
        && proof.subject().header().equals(CLOSING);
  }

  /**
   * Returns the leaf that a proof makes final. If the proof is truncated to the empty closing
   * leaves that follow an epoch's last block, returns that block's leaf, because closing leaves are
   * never in the decided chain.
   */
  private Leaf subjectOf(CommitProof proof) {
    return epochs
        .end(proof.childQc().epoch())
        .filter(_ -> isTopOfAnEnd(proof))
        .map(end -> end.block().leaf())
        .orElse(proof.subject());
  }

  /** Returns why a block's payload does not match its header, if it does not. */
  Optional<String> objectionToPayload(StoredRecords.Kept kept) {
    Membership membership = epochs.at(kept.block().height());
    if (kept.payload().isEmpty()) {
      return membership.genesis().availability().isDispersed()
          ? Optional.empty()
          : Optional.of("its payload is missing");
    }
    BlockHeader header = kept.block().header();
    if (kept.payload().get().isEmpty() && header.payloadLength() > 0) {
      return StoredRecords.provesVoid(kept, membership, bytes -> matches(membership, header, bytes))
          ? Optional.empty()
          : Optional.of("its shares do not prove that it is void");
    }
    return matches(membership, header, kept.payload().get())
        ? Optional.empty()
        : Optional.of("its payload does not match the commitment in its header" + FOREIGN);
  }

  private boolean matches(Membership membership, BlockHeader header, Bytes encoded) {
    try {
      Payload payload = Payload.decode(encoded, membership.limits().maxTransactions());
      return encoded.length() == header.payloadLength()
          && payload.transactions().size() == header.transactionCount()
          && commitment.apply(payload).equals(header.payloadCommitment())
          && (!membership.genesis().availability().isDispersed()
              || encoded.isEmpty()
              || VidScheme.of(membership.committee())
                  .commitment(encoded, NamespaceRanges.NONE)
                  .equals(header.vidCommitment()));
    } catch (DecodeException _) {
      return false;
    }
  }

  /**
   * Checks that a block continues the chain at this height, and advances to it. Returns the reason
   * if the block is rejected.
   */
  Optional<String> follow(long height, ChainBlock next) {
    Block block = next.block();
    if (block.height().value() != height) {
      return Optional.of("found block " + block.height() + " instead");
    }
    Leaf parent = last;
    if (parent != null && !block.leaf().isChildOf(parent)) {
      return Optional.of("its parent is not the previous block");
    }
    Leaf awaited = proven;
    if (awaited != null
        && block.height().equals(awaited.height())
        && !block.leaf().equals(awaited)) {
      return Optional.of(
          "the commit proof of the earlier blocks names a different block at this height");
    }
    if (snapshot
        .filter(at -> at.height().equals(block.height()) && !at.equals(block))
        .isPresent()) {
      return Optional.of("the snapshot at this height belongs to another chain");
    }
    Leaf subject = subjectOf(next.proof());
    if (awaited == null || subject.height().isAfter(awaited.height())) {
      proven = subject;
    }
    last = block.leaf();
    return states.apply(block);
  }

  /**
   * Returns whether all blocks so far are proven final. False while the last ones rely on the proof
   * of a later block that has not been received yet.
   */
  boolean isProven() {
    Leaf awaited = proven;
    Leaf latest = last;
    return awaited == null || latest == null || !awaited.height().isAfter(latest.height());
  }
}
