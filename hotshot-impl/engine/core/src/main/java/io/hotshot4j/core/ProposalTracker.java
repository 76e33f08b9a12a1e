package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.MisbehaviourReporter.Kind;
import io.hotshot4j.core.message.Proposal;
import java.util.Optional;
import java.util.TreeMap;

/** Keeps one proposal for each undecided view, and reports leaders that sign a second one. */
final class ProposalTracker {
  private final ReplicaState state;
  private final MisbehaviourReporter misbehaviour;
  private final TreeMap<View, Proposal> byView = new TreeMap<>();

  ProposalTracker(ReplicaState state, MisbehaviourReporter misbehaviour) {
    this.state = state;
    this.misbehaviour = misbehaviour;
  }

  /**
   * Keeps a proposal for the current view or an earlier one, and returns whether it was kept as
   * new.
   */
  boolean add(Proposal proposal) {
    View view = proposal.view();
    Block block = proposal.block();
    if (state.isForgotten(view) || !view.isAfter(state.tree.decided().view())) {
      return false;
    }
    if (block.view().isAfter(view) || !block.leaf().parent().equals(proposal.justify().leaf())) {
      misbehaviour.notVoted(
          proposal, "V3: the leaf is from a later view, or its parent is not the certified leaf");
      return false;
    }
    Proposal known = byView.get(view);
    if (known != null && !known.block().commitment().equals(block.commitment())) {
      misbehaviour.equivocation(Kind.PROPOSAL, state.leaders.leader(view), view, known, proposal);
      return false;
    }
    if (known != null && !known.leastJustification().isAfter(proposal.leastJustification())) {
      return false; // A copy is new only with a better certificate, which anyone can swap in.
    }
    byView.put(view, proposal);
    return true;
  }

  Optional<Proposal> of(View view) {
    return Optional.ofNullable(byView.get(view));
  }

  void forgetUpTo(View view) {
    byView.headMap(view, true).clear();
  }

  int size() {
    return byView.size();
  }
}
