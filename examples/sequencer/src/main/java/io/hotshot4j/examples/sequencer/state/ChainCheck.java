package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.examples.sequencer.members.MembersSnapshot;
import io.hotshot4j.examples.sequencer.node.ExecutedChain;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.PayloadVerifier;
import io.hotshot4j.runtime.StoredRecords;
import io.hotshot4j.vid.NamespaceRanges;
import io.hotshot4j.vid.VidScheme;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Verifies each block against the committee of its epoch, as a light client does, and checks that
 * they form a chain. The expensive checks are in {@link #objection}, which any thread may call for
 * any block; {@link #follow} must receive the blocks in order.
 */
final class ChainCheck {
  private static final Hash CLOSING = BlockHeader.closing().commitment();

  private final Epochs epochs;

  /** Whether headers commit to an execution's state, which only a node can check. */
  private final boolean isExecuted;

  /** The block below the next one; absent before one that begins a chain. */
  private @Nullable Leaf last;

  /** Over the blocks below the next one, once it is known. */
  private @Nullable BlockTree tree;

  private Hash lastState;

  /** The block that the proofs of those before it are about. */
  private @Nullable Leaf proven;

  private @Nullable Snapshot snapshot;

  /** A block that has to come, with the tree over those below it. */
  private record Snapshot(Block block, BlockTree below) {
    boolean isOf(Block found) {
      return found.equals(block)
          && below.size() == block.height().value()
          && below.root().equals(block.header().stateCommitment());
    }
  }

  /** Of the blocks from the first one on; the epochs must include the ends among them. */
  ChainCheck(Epochs epochs) {
    this.epochs = epochs;
    Genesis genesis = epochs.latest().genesis();
    this.isExecuted = ExecutedChain.is(genesis);
    this.last = genesis.block().leaf();
    this.tree = BlockTree.EMPTY.append(genesis.block().commitment());
    this.lastState = genesis.block().header().stateCommitment();
  }

  /** Begins with a later block, whatever is below it. */
  void beginAnywhere() {
    last = null;
    tree = null;
  }

  /** Goes on from a block that is known to be in the chain. */
  void beginBehind(Block known) {
    last = known.leaf();
    lastState = known.header().stateCommitment();
    tree = null;
  }

  /** The block of a snapshot has to be in the chain, and the tree in it over those below. */
  void expect(Bytes encoded) throws DecodeException {
    StoredRecords.Snapshot stored = StoredRecords.snapshot(encoded);
    MembersSnapshot.verify(stored.block(), stored.state(), epochs);
    snapshot = new Snapshot(stored.block(), BlockTree.decode(MembersSnapshot.tree(stored.state())));
  }

  /** What is wrong with a block by itself. */
  Optional<String> objection(ChainBlock said) {
    return objectionToEpoch(said.block())
        .or(() -> objectionToProof(said.block(), said.proof()))
        .or(() -> objectionToPayload(epochs, said.kept()));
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

  /** If an end has more closing leaves than a proof can hold, its blocks have only the highest. */
  private static boolean isTopOfAnEnd(CommitProof proof) {
    return proof.quorumCertificate().isPresent()
        && proof.path().size() == CommitProof.MAX_PATH
        && proof.subject().header().equals(CLOSING);
  }

  /** The block that a proof stands for. A closing leaf never comes, so it proves nothing. */
  private Leaf subjectOf(CommitProof proof) {
    return epochs
        .end(proof.childQc().epoch())
        .filter(end -> isTopOfAnEnd(proof))
        .map(end -> end.block().leaf())
        .orElse(proof.subject());
  }

  /** What is wrong with the payload of a block. */
  static Optional<String> objectionToPayload(EpochHistory epochs, StoredRecords.Kept kept) {
    Membership membership = epochs.at(kept.block().height());
    Optional<Bytes> payload = kept.payload();
    if (payload.isEmpty()) {
      return membership.genesis().availability().isDispersed()
          ? Optional.empty()
          : Optional.of("its payload is missing");
    }
    PayloadVerifier payloads =
        new PayloadVerifier(
            membership.genesis(),
            bytes -> VidScheme.of(membership.committee()).commitment(bytes, NamespaceRanges.NONE));
    return payloads.payload(kept.block().header(), payload.get()).isPresent()
        ? Optional.empty()
        : Optional.of("its payload does not match the commitment in its header");
  }

  /** What is wrong with a block as the next one. */
  Optional<String> follow(ChainBlock next) {
    Block block = next.block();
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
    BlockTree below = tree;
    Snapshot expected = snapshot;
    if (isExecuted) {
      if (block.header().payloadLength() == 0 && parent != null && !repeatsState(block)) {
        return Optional.of("it is empty, but changes the state commitment");
      }
    } else if (below != null && !hasRoot(block, below)) {
      return Optional.of("its block Merkle root is not " + below.root());
    }
    if (expected != null && block.height().equals(expected.block().height())) {
      if (!expected.isOf(block)) {
        return Optional.of("the snapshot at this height belongs to another chain");
      }
      below = expected.below();
      snapshot = null;
    }
    Leaf subject = subjectOf(next.proof());
    if (awaited == null || subject.height().isAfter(awaited.height())) {
      proven = subject;
    }
    last = block.leaf();
    lastState = block.header().stateCommitment();
    tree = below == null ? null : below.append(block.commitment());
    return Optional.empty();
  }

  /** In an empty block the engine may repeat the root of the one below. */
  private boolean hasRoot(Block block, BlockTree below) {
    return block.header().stateCommitment().equals(below.root()) || repeatsState(block);
  }

  private boolean repeatsState(Block block) {
    return block.header().payloadLength() == 0
        && block.header().stateCommitment().equals(lastState);
  }

  /** Whether every block so far is final: the last ones may be so by one that is still to come. */
  boolean isProven() {
    Leaf awaited = proven;
    Leaf latest = last;
    return awaited == null || latest == null || !awaited.height().isAfter(latest.height());
  }

  /** Whether the snapshot, if there is one, was of a block that has come. */
  boolean hasMetSnapshot() {
    return snapshot == null;
  }
}
