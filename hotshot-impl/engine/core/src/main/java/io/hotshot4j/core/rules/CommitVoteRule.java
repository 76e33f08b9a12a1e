package io.hotshot4j.core.rules;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyRecord;
import java.util.Optional;
import java.util.function.Function;

/**
 * Rule C1: a member casts a commit vote for the block of its lock, unless it may have timed out in
 * that view or a later one. Once a quorum has done so, the view can have no timeout certificate, so
 * every later block extends this one. An epoch's last block, and the empty blocks that make it
 * final, get no commit votes: the last block is decided only by the {@code chains} rule (E3).
 */
record CommitVoteRule(CommitRule chains) implements CommitRule {
  @Override
  public Optional<Block> commitVote(
      SafetyRecord record, Function<Hash, Optional<Block>> undecided) {
    View view = record.highQc().view();
    if (!view.isAfter(record.lastTimeoutView()) || !view.isAfter(record.floor())) {
      return Optional.empty();
    }
    return undecided
        .apply(record.highQc().leaf())
        .filter(block -> block.header().end().isEmpty() && !block.header().isClosing());
  }

  @Override
  public boolean decides(Leaf parent, Leaf child) {
    return chains.decides(parent, child);
  }
}
