package io.hotshot4j.core;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.pacemaker.Presence;

/** Chooses the member that collects a view's votes, if they are not broadcast. */
final class VoteCollectorSelector {
  private final ReplicaState state;
  private final Presence presence;
  private final AdaptiveTimeoutRule rule;

  VoteCollectorSelector(ReplicaState state, Presence presence, AdaptiveTimeoutRule rule) {
    this.state = state;
    this.presence = presence;
    this.rule = rule;
  }

  /**
   * Returns the next leader that is online and whose last view did not fail. If the very next
   * leader always collected, the whole network would wait whenever that one is down.
   */
  private int collector(View view) {
    View next = view.next();
    for (int i = 0; i < state.committee.size(); i++) {
      int leader = state.leaders.leader(next);
      if (presence.isPresent(leader) && !rule.hasFailed(leader)) {
        return leader;
      }
      next = next.next();
    }
    return state.leaders.leader(view.next());
  }

  /** Whether this node receives a view's votes without retransmission. */
  boolean collects(View view) {
    return state.votesGoToEveryone()
        || state.leads(view.next())
        || state.self.isPresent() && state.self.getAsInt() == collector(view);
  }

  /**
   * Sends this member's vote to the collector, if that is not the next leader, which has already
   * been sent it.
   */
  void onVoted(Vote vote) {
    int collector = collector(vote.view());
    if (!state.votesGoTo(vote.view()).equals(Recipients.EVERYONE)
        && collector != state.leaders.leader(vote.view().next())) {
      state.send(Recipients.only(state.peer(collector)), vote);
    }
  }
}
