package io.hotshot4j.core;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.pacemaker.Patience;
import io.hotshot4j.core.pacemaker.Presence;
import io.hotshot4j.core.pacemaker.ProposeTiming;
import java.util.OptionalLong;

/**
 * When the leader of the current view proposes, and how long the others wait for it. An idle leader
 * may take as long as the configured timeout allows; one that has something to do gets {@link
 * Patience}.
 */
final class ViewSchedule {
  /** A leader that is told that others have lost patience proposes so much later. */
  private static final long HURRY_NANOS = 250_000_000L;

  private final ReplicaState state;
  private final Presence presence;
  private final ProposeTiming timing;
  private final Patience patience;

  /** Transactions that wait here, as far as they count towards the minimum. */
  private int pending;

  private long pendingSinceNanos;
  private OptionalLong hurriedSinceNanos = OptionalLong.empty();

  /** Since when the leader of this view has had something to do, as it was seen last. */
  private OptionalLong busySinceNanos = OptionalLong.empty();

  /** Until when an observer waits for the later leader that it has turned to in this view. */
  private OptionalLong passedOverUntilNanos = OptionalLong.empty();

  /** Whether this member has yet to show the others that it leads again. */
  private boolean restarted;

  /**
   * Whether the timer counts on undecided transactions, which a late payload or block may decide.
   */
  private boolean hadUndecided;

  private boolean changed;

  ViewSchedule(ReplicaState state, Presence presence) {
    this.state = state;
    this.presence = presence;
    this.timing = new ProposeTiming(state.config.timing());
    this.patience = new Patience(state.committee.size());
    this.restarted = state.record.highQc().view().isAfter(View.GENESIS);
  }

  // ---------------------------------------------------------------- what happened

  void onViewEntered() {
    passedOverUntilNanos = OptionalLong.empty();
    hurriedSinceNanos = OptionalLong.empty();
    changed = true;
  }

  void onPoolChanged(int transactions) {
    if (!hasEnough()) {
      pendingSinceNanos = state.now;
    }
    pending = transactions;
    changed = true;
  }

  /** Somebody has given the current view up: it has something to do, or nobody leads. */
  void onImpatience() {
    if (hurriedSinceNanos.isEmpty()) {
      hurriedSinceNanos = OptionalLong.of(state.now);
      changed = true;
    }
  }

  /** An observer cannot give a view up. It has turned to the next leader, who gets as long. */
  void onPassedOver() {
    long until = state.now + patienceNanos();
    passedOverUntilNanos = OptionalLong.of(until);
    state.setTimer(TimerKind.VIEW, until);
  }

  /** A view was certified, the current one or a later one. */
  void onCertified(View view) {
    int leader = state.leaders.leader(view);
    restarted &= !state.leads(view);
    patience.succeeded(leader);
    if (view.equals(state.view())
        && busySinceNanos.isPresent()
        && state.now > busySinceNanos.getAsLong()) {
      patience.measured(
          leader, state.now - busySinceNanos.getAsLong(), state.pacemaker.failedViews());
    }
  }

  /** A view ended by a timeout certificate. */
  void onFailed(View view) {
    patience.failed(state.leaders.leader(view));
  }

  /** The transport reports a member as there or gone. One that has come back leads anew. */
  void onPresence(int member, boolean present) {
    presence.report(member, present, state.now);
    if (present) {
      patience.trust(member);
    }
    changed = true;
  }

  /** The own vote of a view is out: it goes to whoever can be relied on to collect, too. */
  void onVoted(Vote vote) {
    int collector = collector(vote.view());
    if (!state.votesGoToEveryone() && collector != state.leaders.leader(vote.view().next())) {
      state.send(Recipients.only(state.peer(collector)), vote);
    }
  }

  // ---------------------------------------------------------------- when

  int pending() {
    return pending;
  }

  /** When the leader of the current view, this member, proposes; may be past. */
  long proposeNanos() {
    long entered = state.pacemaker.enteredNanos();
    if (restarted || patience.hasFailed(state.leader())) {
      return entered; // The others do not wait long, and a certified block gains their trust.
    }
    if (hasEnough() && !state.view().follows(state.record.highQc().view())) {
      return entered; // The view before has failed: transactions have waited long enough.
    }
    long due = timing.dueNanos(entered, pending, hasUndecidedTransactions());
    return hurriedSinceNanos.isPresent()
        ? Math.min(due, hurriedSinceNanos.getAsLong() + HURRY_NANOS)
        : due;
  }

  /** When the delay before the proposal is over, which becomes due now. */
  long delayedUntilNanos() {
    return timing.delayedUntilNanos(state.pacemaker.enteredNanos(), state.now);
  }

  /** Sees to it that the view is given up in time. Called once a step has done all else. */
  void arm() {
    if (!changed && (!hadUndecided || hasUndecidedTransactions())) {
      return;
    }
    changed = false;
    hadUndecided = hasUndecidedTransactions();
    presence
        .giveUpNanos(state.leader())
        .ifPresentOrElse(
            at -> state.setTimer(TimerKind.LEADER_GONE, at),
            () -> state.cancelTimer(TimerKind.LEADER_GONE));
    busySinceNanos = busySince();
    if (state.self.isPresent() && state.hasGivenUp()) {
      return;
    }
    long at = state.pacemaker.enteredNanos() + state.pacemaker.timeoutNanos();
    if (busySinceNanos.isPresent()) {
      at = Math.min(at, busySinceNanos.getAsLong() + patienceNanos());
    }
    state.setTimer(TimerKind.VIEW, Math.max(at, passedOverUntilNanos.orElse(at)));
  }

  /** Whether the current view is to be given up because its leader cannot be reached. */
  boolean isLeaderGone() {
    OptionalLong gone = presence.giveUpNanos(state.leader());
    return gone.isPresent() && gone.getAsLong() <= state.now;
  }

  /** How long the leader of the current view is waited for. */
  long patienceNanos() {
    long nanos = patience.nanos(state.leader(), state.pacemaker.failedViews());
    return Math.min(nanos, state.pacemaker.timeoutNanos());
  }

  /**
   * When the proposal of the current view is due, if its leader has something to do: it has failed
   * and is to show itself, transactions wait here, or somebody has given the view up. The last
   * counts only for those who know of nothing else, or whoever gives up at once could make them
   * fail good leaders.
   */
  private OptionalLong busySince() {
    long entered = state.pacemaker.enteredNanos();
    long due;
    if (patience.hasFailed(state.leader())) {
      due = entered;
    } else if (hasUndecidedTransactions()) {
      due = timing.dueNanos(entered, pending, true);
    } else if (hasEnough()) {
      due = Math.max(timing.dueNanos(entered, pending, false), pendingSinceNanos);
    } else if (hurriedSinceNanos.isPresent()) {
      due = hurriedSinceNanos.getAsLong() + HURRY_NANOS;
    } else {
      return OptionalLong.empty();
    }
    return OptionalLong.of(Math.max(due, timing.delayedUntilNanos(entered, due)));
  }

  private boolean hasEnough() {
    return pending >= state.config.timing().minTransactions();
  }

  private boolean hasUndecidedTransactions() {
    return state.tree.hasUndecidedTransactions(state.record.highQc().leaf());
  }

  // ---------------------------------------------------------------- who collects

  /** Whether a member is there and its last view did not fail. */
  private boolean isReliable(int member) {
    return presence.isPresent(member) && !patience.hasFailed(member);
  }

  /**
   * Who collects what is said in a view if not everybody does: the next leader that can be relied
   * on. The next one of all would keep a whole network waiting if it is dead.
   */
  int collector(View view) {
    View next = view.next();
    for (int i = 0; i < state.committee.size(); i++) {
      int leader = state.leaders.leader(next);
      if (isReliable(leader)) {
        return leader;
      }
      next = next.next();
    }
    return state.leaders.leader(view.next());
  }

  /** Whether the votes of a view come here first. */
  boolean collects(View view) {
    return state.votesGoToEveryone()
        || state.leads(view.next())
        || state.self.isPresent() && state.self.getAsInt() == collector(view);
  }

  /**
   * Whether timeouts of the current view go to its collector alone. With a leader known to fail
   * everybody gives up at the same time, so nobody has to be told.
   */
  boolean timeoutsGoToCollector() {
    return !state.votesGoToEveryone() && patience.hasFailed(state.leader());
  }
}
