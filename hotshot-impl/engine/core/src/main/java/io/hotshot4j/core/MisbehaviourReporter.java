package io.hotshot4j.core;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;

/**
 * Reports misbehaviour at most once for each member, kind of statement and view. However many
 * conflicting votes a member signs in a view, only the first conflicting pair is reported.
 */
final class MisbehaviourReporter {
  /** The kinds of statement. A member may sign one of each in a view. */
  enum Kind {
    PROPOSAL,
    VOTE,
    COMMIT_VOTE,
    DA_VOTE,
    TIMEOUT
  }

  private final ReplicaState state;
  private final Map<Kind, View[]> told = new EnumMap<>(Kind.class);
  private View notVoted = View.GENESIS;

  MisbehaviourReporter(ReplicaState state) {
    this.state = state;
    for (Kind kind : Kind.values()) {
      View[] views = new View[state.committee.size()];
      Arrays.fill(views, View.GENESIS);
      told.put(kind, views);
    }
  }

  /**
   * Reports that a member has signed two conflicting statements of a kind in one view, unless that
   * view or a later one has been reported for this member and kind.
   */
  void equivocation(Kind kind, int member, View view, Message first, Message second) {
    View[] views = told.get(kind);
    if (views != null && view.isAfter(views[member])) {
      views[member] = view;
      state.trace(new TraceEvent.Equivocation(member, first, second));
    }
  }

  /** Reports that a proposal gets no vote because it breaks a rule, at most once per view. */
  void notVoted(Proposal proposal, String why) {
    if (proposal.view().isAfter(notVoted)) {
      notVoted = proposal.view();
      state.trace(new TraceEvent.NotVoted(proposal.view(), proposal.block().commitment(), why));
    }
  }
}
