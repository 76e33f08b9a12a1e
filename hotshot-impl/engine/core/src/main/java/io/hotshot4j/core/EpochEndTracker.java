package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.tree.Entry;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Tracks the end of the replica's epoch. The epoch's last block, the ending block, is followed only
 * by closing blocks, which make it final and are never decided themselves. A replica that knows the
 * end signs nothing more, and its work is complete when it has decided the ending block.
 */
final class EpochEndTracker {
  private static final Hash CLOSING = BlockHeader.closing().commitment();

  private final ReplicaState state;
  private Optional<EpochEnd> end = Optional.empty();

  EpochEndTracker(ReplicaState state) {
    this.state = state;
  }

  Optional<EpochEnd> end() {
    return end;
  }

  boolean isKnown() {
    return end.isPresent();
  }

  /** Returns whether the epoch's last block is decided. */
  boolean isComplete() {
    return state.membership.isEndedBy(state.tree.decided());
  }

  /** Returns whether the end of the epoch is known and this is the leaf of its last block. */
  boolean isAt(Hash leaf) {
    return end.isPresent() && end.get().block().commitment().equals(leaf);
  }

  /**
   * Returns whether a child of this block must be a closing block: an empty block that only serves
   * to make the epoch's last block final.
   */
  boolean closesAfter(Block parent) {
    return state.membership.isEndedBy(parent) || parent.header().isClosing();
  }

  /**
   * Returns whether the next proposal, which extends the highest certificate, must be a closing
   * block: an empty block that only serves to make the epoch's last block final.
   */
  boolean isClosing() {
    Entry parent = state.tree.find(state.record.highQc().leaf()).orElse(null);
    return parent != null && closesAfter(parent.block());
  }

  /**
   * Returns why the rules for ending an epoch forbid a vote for this header, or empty if they allow
   * it. Checks that the empty closing blocks, and only they, follow the epoch's last block, that
   * the next committee and version are permissible (both V5), and that the last block has no
   * payload where W1 forbids one.
   */
  Optional<String> objectionToVote(BlockHeader header, Block parent) {
    if (header.isClosing() != closesAfter(parent)) {
      return Optional.of(
          header.isClosing()
              ? "V5: a closing block must extend an ending or a closing block"
              : "V5: only a closing block may extend an ending or a closing block");
    }
    if (header.end().isPresent()
        && header.payloadLength() > 0
        && state.membership.hasSettlementTree()) {
      return Optional.of("W1: an ending block must have no payload");
    }
    return header.end().flatMap(state.membership::objectionTo).map(why -> "V5: " + why);
  }

  /**
   * Returns whether a final chain reaches the end of the epoch: it contains the epoch's last block
   * or one of the empty closing blocks after it, or the child that makes it final is a closing
   * block.
   */
  boolean isReachedBy(List<Block> chain, Leaf child) {
    for (Block block : chain) {
      if (closesAfter(block)) {
        return true;
      }
    }
    return child.header().equals(CLOSING);
  }

  /**
   * Records the epoch's last block and its proof of finality, from a final chain that {@linkplain
   * #isReachedBy reaches} that block.
   */
  void learn(List<Block> chain, Leaf child, QuorumCertificate childQc) {
    List<Block> fromEnd = chain.stream().dropWhile(block -> !closesAfter(block)).toList();
    if (fromEnd.isEmpty() || fromEnd.getFirst().header().isClosing()) {
      throw state.forkDetector.fork("a closing block is certified without an ending block");
    }
    learn(
        new EpochEnd(
            fromEnd.getFirst(),
            Stream.concat(fromEnd.stream().skip(1).map(Block::leaf), Stream.of(child)).toList(),
            childQc));
  }

  /** Records the end of the epoch if this final block is the epoch's last one. */
  void onFinal(Block block, CommitProof proof) {
    if (state.membership.isEndedBy(block)) {
      EpochEnd.of(block, proof).ifPresent(this::learn);
    }
  }

  /**
   * Records the verified end of the epoch and stops this replica's signing, unless the end is known
   * already.
   */
  void learn(EpochEnd learnt) {
    if (end.isPresent()) {
      return;
    }
    Block decided = state.tree.decided();
    if (!learnt.isLinked()) {
      throw state.forkDetector.fork("a block with content is certified above " + learnt.block());
    }
    if (!learnt.block().height().isAfter(decided.height())
        || !learnt.block().view().isAfter(decided.view())) {
      throw state.forkDetector.fork(
          learnt.block() + " ends the epoch but cannot descend from " + decided);
    }
    state.witness(learnt.certificate());
    end = Optional.of(learnt);
    state.own.onRetired();
    state.self = OptionalInt.empty();
    state.emit(new Effect.EndEpoch(learnt));
  }

  /**
   * Returns whether a range contains a block that conflicts with the known end of the epoch or lies
   * beyond it. A committee can still sign such blocks after its epoch, when its members no longer
   * have to be honest.
   */
  boolean excludes(RangeResponse range) {
    return end.isPresent()
        && range.blocks().stream().map(RangeResponse.Entry::block).anyMatch(this::excludes);
  }

  private boolean excludes(Block block) {
    return !isAt(block.commitment())
        && (closesAfter(block) || !end.orElseThrow().block().height().isAfter(block.height()));
  }
}
