package io.hotshot4j.sim.mutant;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.rules.CommitRule;
import io.hotshot4j.core.safety.SafetyRecord;
import java.util.Optional;
import java.util.function.Function;

/** Rule C1 without the condition that the mutant leaves out. */
record MutantCommitRule(Mutant mutant, CommitRule chains) implements CommitRule {
  @Override
  public boolean decides(Leaf parent, Leaf child) {
    return chains.decides(parent, child);
  }

  @Override
  public Optional<Block> commitVote(
      SafetyRecord record, Function<Hash, Optional<Block>> undecided) {
    Optional<Hash> leaf =
        mutant == Mutant.COMMIT_VOTE_WITHOUT_CERTIFICATE
            ? record.lastVote().map(SafetyRecord.LeafChoice::leaf)
            : Optional.of(record.highQc().leaf());
    return leaf.flatMap(undecided).filter(block -> allows(record, block));
  }

  private boolean allows(SafetyRecord record, Block block) {
    View view = block.view();
    View timeout = record.lastTimeoutView();
    return (!timeout.equals(view) || mutant == Mutant.COMMIT_VOTE_AFTER_TIMEOUT)
        && (!timeout.isAfter(view) || mutant == Mutant.COMMIT_VOTE_AFTER_LATER_TIMEOUT)
        && (view.isAfter(record.floor()) || mutant == Mutant.COMMIT_VOTE_BELOW_FLOOR)
        && (block.header().end().isEmpty() || mutant == Mutant.COMMIT_VOTE_FOR_ENDING_BLOCK)
        && !block.header().isClosing();
  }
}
