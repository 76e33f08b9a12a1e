package io.hotshot4j.core;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Keeps the leader and the other members in agreement about a proposal that is late. Both
 * directions use the sender's highest certificates, which also bring the recipient into the view:
 *
 * <ul>
 *   <li>A member that expects a proposal sends the leader <em>reminders</em>, so that the leader
 *       never idles while others count its time.
 *   <li>A leader broadcasts <em>heartbeats</em> while its application builds the block. After a
 *       missed turn, it broadcasts one as soon as it could propose again.
 * </ul>
 */
final class ProposalRemindersAndHeartbeats {
  private final ReplicaState state;
  private final ViewTimeoutSchedule schedule;
  private final ProposalDueTime proposalTime;
  private final BlockSynchronizer synchronizer;
  private final int self;
  private View view = View.GENESIS;
  private int remindersSent;
  private int doublings;
  private boolean hasShownItself;
  private int heartbeatsSent;
  private OptionalLong nextHeartbeatNanos = OptionalLong.empty();

  /** The turns that this member has missed since it last announced that it can lead, up to 2. */
  private int missedTurns;

  private boolean canBuild = true;

  /**
   * Whether this member announces that it can lead again after it failed to propose in its view,
   * even though it cannot build a block yet, so that the others wait for it once more.
   */
  private boolean isCatchingUp;

  ProposalRemindersAndHeartbeats(
      ReplicaState state,
      ViewTimeoutSchedule schedule,
      ProposalDueTime proposalTime,
      BlockSynchronizer synchronizer) {
    this.state = state;
    this.schedule = schedule;
    this.proposalTime = proposalTime;
    this.synchronizer = synchronizer;
    this.self = state.memberIndex.orElse(-1);
  }

  /**
   * Resets the reminders and heartbeats for a new view, and records whether this member has failed
   * to propose as the leader of one of the views that it has left or skipped.
   */
  void onViewEntered() {
    long oldest = Math.max(view.value(), state.view().value() - state.committee.size());
    for (long left = state.view().value() - 1; left >= oldest && view.value() > 0; left--) {
      View turn = new View(left);
      if (state.leaders.leader(turn) == self && turn.isAfter(state.record.lastProposedView())) {
        missedTurns = Math.min(2, missedTurns + 1);
        proposalTime.onMissedTurn();
      }
    }
    view = state.view();
    remindersSent = 0;
    doublings = 0;
    hasShownItself = false;
    heartbeatsSent = 0;
    nextHeartbeatNanos = OptionalLong.empty();
  }

  /**
   * Records whether the application can build a block now, and whether transactions wait that only
   * this member can propose. The application may be unable to build because commit votes can decide
   * a block that it has yet to validate or apply.
   */
  void setCanBuild(boolean can, boolean needsTurn) {
    canBuild = can;
    isCatchingUp = !can && (isCatchingUp || needsTurn);
  }

  /**
   * Whether this member failed to propose in a view that it led, and has not yet announced that it
   * can lead again.
   */
  boolean hasMissedTurn() {
    return missedTurns > 0;
  }

  /**
   * Sends what is due: heartbeats, which show that this member is building a block or can lead
   * again, or reminders to a leader whose proposal is late. Called at the end of each step.
   */
  void consider(boolean building) {
    if (state.self.isEmpty() || state.standsBack) {
      return; // A heartbeat or reminder would tell the others that this member can lead.
    }
    if (hasMissedTurn()
        && (canBuild ? synchronizer.judged(state.record.highQc()).isPresent() : isCatchingUp)) {
      isCatchingUp = false;
      missedTurns = 0;
      sendHeartbeat(false);
    }
    if (state.hasGivenUp()) {
      return;
    }
    if (building) {
      beat();
    } else if (!state.leads(view) && (canBuild || missedTurns < 2)) {
      // A hung member sends no reminder, which a leader would take for the heartbeat after a missed
      // turn. If builds are slow, all leaders would get one, and would then wait for it in vain.
      OptionalLong due = schedule.awaitsProposalSince();
      if (due.isPresent()) {
        remind(due.getAsLong());
      }
    }
  }

  private void beat() {
    if (nextHeartbeatNanos.isEmpty() && canBuild) {
      schedule.onBuilding();
    }
    if (nextHeartbeatNanos.isEmpty() || state.now >= nextHeartbeatNanos.getAsLong()) {
      if (nextHeartbeatNanos.isPresent() && canBuild) {
        sendHeartbeat(heartbeatsSent++ == 0);
      } else if (canBuild
          && !hasShownItself
          && !state.votesGoToEveryone()
          && state.pacemaker.failedViews() > 0) {
        sendHeartbeat(false); // A backlog may take longer to arrive than the halved timeout.
      }
      nextHeartbeatNanos = OptionalLong.of(state.now + ExtendableViewTimer.HEARTBEAT_NANOS);
      state.setTimer(TimerKind.PROPOSE, nextHeartbeatNanos.getAsLong());
    }
  }

  /**
   * Returns the certificates for a heartbeat or reminder. In a large committee, unless {@code
   * areNeeded}, that is only the epoch's initial certificate, which is short and has no signatures,
   * because the recipients probably have the highest ones.
   */
  private Certificates certificates(boolean areNeeded) {
    return areNeeded || state.votesGoToEveryone()
        ? state.certificates()
        : state.rootCertificateAnd(Optional.empty());
  }

  /**
   * Broadcasts a heartbeat and also applies it locally, so that this member does not time out
   * before the others.
   */
  private void sendHeartbeat(boolean opensView) {
    hasShownItself = true;
    state.send(Recipients.EVERYONE, certificates(opensView));
    schedule.onCertificates(self);
    schedule.arm();
  }

  /**
   * Sends the leader a reminder 1, 2, 4 ... intervals after its proposal became due. In a large
   * committee, most members include their highest certificates only in the second reminder, because
   * those of a few members are enough.
   */
  private void remind(long dueNanos) {
    if (state.now >= nextReminderNanos(dueNanos)) {
      boolean areNeeded = ++remindersSent == 2 || state.isResponder(view.value(), 0);
      state.send(Recipients.only(state.peer(state.leader())), certificates(areNeeded));
      while (state.now >= nextReminderNanos(dueNanos)) {
        doublings++;
      }
    }
    state.setTimer(TimerKind.PROPOSE, nextReminderNanos(dueNanos));
  }

  private long nextReminderNanos(long dueNanos) {
    long halfTimeout = Math.max(schedule.timeoutNanos(), AdaptiveTimeoutRule.SHORTEST_NANOS) / 2;
    long interval =
        state.votesGoToEveryone() ? ExtendableViewTimer.HEARTBEAT_NANOS : schedule.overdueNanos();
    long most = state.isResponder(view.value(), 0) ? halfTimeout : interval;
    return dueNanos + (Math.min(interval, most) << doublings);
  }
}
