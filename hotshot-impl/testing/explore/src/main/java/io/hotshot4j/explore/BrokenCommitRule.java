package io.hotshot4j.explore;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.rules.CommitRule;
import io.hotshot4j.core.safety.SafetyRecord;
import java.util.Optional;
import java.util.function.Function;

/** Rule C1 without the condition that a mutant leaves out. */
record BrokenCommitRule(Mutant mutant, CommitRule real) implements CommitRule {
  @Override
  public boolean decides(Leaf parent, Leaf child) {
    return real.decides(parent, child);
  }

  @Override
  public Optional<Block> commitVote(
      SafetyRecord record, Function<Hash, Optional<Block>> undecided) {
    View lock = record.highQc().view();
    View timeout = record.lastTimeoutView();
    View barred = View.max(timeout, record.floor());
    SafetyRecord noTimeout = record.withTimeout(View.GENESIS);
    return switch (mutant) {
      case COMMIT_VOTE_AFTER_TIMEOUT ->
          real.commitVote(timeout.equals(lock) ? noTimeout : record, undecided);
      case COMMIT_VOTE_AFTER_LATER_TIMEOUT ->
          real.commitVote(timeout.isAfter(lock) ? noTimeout : record, undecided);
      case COMMIT_VOTE_BELOW_THE_FLOOR ->
          real.commitVote(record.withFloor(View.GENESIS), undecided);
      case COMMIT_VOTE_WITHOUT_CERTIFICATE ->
          record
              .lastVote()
              .filter(vote -> vote.view().isAfter(barred))
              .flatMap(vote -> undecided.apply(vote.leaf()))
              .or(() -> real.commitVote(record, undecided));
      case COMMIT_VOTE_FOR_THE_END ->
          undecided
              .apply(record.highQc().leaf())
              .filter(block -> lock.isAfter(barred) && !block.header().isClosing());
      default -> real.commitVote(record, undecided);
    };
  }
}
