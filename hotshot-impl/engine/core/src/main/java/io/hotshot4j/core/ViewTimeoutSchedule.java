package io.hotshot4j.core;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import io.hotshot4j.core.pacemaker.Presence;
import io.hotshot4j.core.tree.Entry;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Determines when the current view times out. An idle leader may use the configured view timeout.
 * Once its {@linkplain ProposalDueTime proposal is due}, {@link ExtendableViewTimer} runs and
 * {@link AdaptiveTimeoutRule} applies.
 */
final class ViewTimeoutSchedule {
  /**
   * The most that validation adds to the maximum view duration, in configured view timeouts: one
   * for the block and one for its parent.
   */
  private static final int VIEW_TIMEOUTS_FOR_VALIDATION = 2;

  private static final int MAX_DOUBLINGS = 16;

  private final ReplicaState state;
  private final Presence presence;
  private final ProposalDueTime proposal;
  private final AdaptiveTimeoutRule rule;
  private final ExtendableViewTimer clock = new ExtendableViewTimer();

  /** The validation time of the previous view's block, which the leader may still be validating. */
  private long parentValidationNanos;

  /** Whether the leader of this view has sent a heartbeat, or a block that was not rejected. */
  private boolean leaderIsActive;

  /** Whether the leader has timed out in this view without having voted. */
  private boolean leaderHasGivenUp;

  private long heartbeats;
  private long heartbeatNanos;

  /** The length of the proposed payload, and the least timeout for it. */
  private int payloadBytes;

  private long payloadTimeoutNanos;

  /**
   * The view timeout in force when the proposal arrived. Empty before then, or if failed views had
   * shortened the timeout, or this member had already timed out.
   */
  private OptionalLong grantedNanos = OptionalLong.empty();

  /** The block of this view, if the application has rejected it. */
  private Optional<Hash> rejected = Optional.empty();

  /**
   * The time until which an observer waits for a later leader to propose its transactions, after it
   * has given up on the leader that it first forwarded them to in this view.
   */
  private OptionalLong passedOverUntilNanos = OptionalLong.empty();

  /**
   * Whether the chain had undecided transactions when the timers were last set. A late payload or
   * block may decide them, and the timers must then be set again.
   */
  private boolean hadUndecided;

  /**
   * Whether, when the timers were last set, the last decided block had transactions and the
   * configuration required a further block after it.
   */
  private boolean neededTrailing;

  private boolean changed;

  ViewTimeoutSchedule(
      ReplicaState state, Presence presence, AdaptiveTimeoutRule rule, ProposalDueTime proposal) {
    this.state = state;
    this.presence = presence;
    this.rule = rule;
    this.proposal = proposal;
  }

  // ---------------------------------------------------------------- events

  void onRoundTrip(long nanos) {
    rule.setRoundTrip(nanos);
    changed = true;
  }

  void onViewEntered() {
    long validated = clock.reset(state.now);
    parentValidationNanos = state.view().follows(state.record.highQc().view()) ? validated : 0;
    leaderIsActive = false;
    leaderHasGivenUp = false;
    heartbeats = 0;
    payloadBytes = 0;
    payloadTimeoutNanos = 0;
    grantedNanos = OptionalLong.empty();
    passedOverUntilNanos = OptionalLong.empty();
    proposal.onViewEntered();
    changed = true;
    if (rejected.isPresent() && rejected.get().equals(state.record.highQc().leaf())) {
      // A quorum certified a block that this member rejected, so it expects a proposal now. If its
      // clock is wrong, it learns the time from further proposals. If its state is wrong, it finds
      // out when the block is decided.
      onDemand();
    }
    rejected = Optional.empty();
  }

  void onPoolChanged(int transactions) {
    proposal.onPoolChanged(transactions);
    changed = true;
  }

  /**
   * Makes the proposal due now. Called when a member has timed out in the current view, or has sent
   * this leader a reminder.
   */
  void onDemand() {
    changed |= proposal.demand(state.now);
  }

  /**
   * Handles a member's {@code Certificates} message, which shows that the member is not silent.
   * From the leader it is a heartbeat, and to the leader it is a reminder to propose, unless it
   * arrives just after the view began.
   */
  void onCertificates(int sender) {
    boolean late = !hasJustBegun();
    if (sender != state.leader()) {
      rule.setSilent(sender, false);
      if (late && state.leads(state.view())) {
        onDemand();
      }
    } else if (!clock.hasProposal()) {
      setLeaderActive(true);
      heartbeatNanos = state.now;
      // Requires a second heartbeat unless views have failed: a single message may only be the
      // reply to a late message, and must not wake an idle network.
      if (late && (++heartbeats > 1 || state.pacemaker.failedViews() > 0)) {
        changed |= proposal.demand(state.now - ExtendableViewTimer.HEARTBEAT_NANOS);
      }
    }
  }

  /** Whether messages that belong to the start of this view are still arriving. */
  boolean hasJustBegun() {
    return state.now - state.pacemaker.enteredNanos() < ExtendableViewTimer.HEARTBEAT_NANOS / 4;
  }

  /**
   * Records the arrival of a proposal with a payload of this length. It shows that its leader is
   * not silent even if its view has ended.
   */
  void onProposal(View view, int bytes) {
    if (state.view().isAfter(view)) {
      rule.setSilent(state.leaders.leader(view), false);
      changed = true;
      if (state.view().follows(view)) {
        proposal.onProposal(0); // Its certificate has overtaken it.
      }
    } else if (!clock.hasProposal()) {
      setClock();
      clock.onProposal(state.now);
      long built = heartbeats * ExtendableViewTimer.HEARTBEAT_NANOS;
      proposal.onProposal(heartbeats == 0 ? 0 : built + state.now - heartbeatNanos);
      setLeaderActive(true);
      payloadBytes = bytes;
      payloadTimeoutNanos = rule.payloadTimeoutNanos(bytes, state.now);
      if (!state.hasGivenUp() && !rule.isShortened(state.leader(), state.pacemaker.failedViews())) {
        grantedNanos = OptionalLong.of(timeoutNanos());
      }
    }
  }

  /** Records that the application has rejected the proposal, and treats the leader as silent. */
  void onRejected(Hash leaf) {
    rejected = Optional.of(leaf);
    clock.onRejected();
    payloadBytes = 0;
    payloadTimeoutNanos = 0;
    setLeaderActive(false);
  }

  private void setLeaderActive(boolean active) {
    leaderIsActive = active;
    rule.setSilent(state.leader(), !active);
    changed = true;
  }

  /**
   * Records that this leader has begun to build its block. If it still took itself for silent, it
   * would leave a view in which the others wait for it.
   */
  void onBuilding() {
    changed |= rule.isSilent(state.leader());
    rule.setSilent(state.leader(), false);
    arm();
  }

  /** Records whether this member's vote or proposal waits for a validation. */
  void setValidating(boolean validating) {
    changed |= clock.setValidating(validating, state.now);
  }

  /** The leader has timed out in the current view without a vote, so it will not propose. */
  void onLeaderGivenUp() {
    leaderHasGivenUp = true;
    changed = true;
  }

  /** This replica stops waiting for the current view. */
  void onGivenUp() {
    presence.waitedInVain(state.leader(), state.view());
  }

  /**
   * Restarts the view timer when an observer, which cannot time out, gives up on a leader and
   * forwards its transactions to the next one. That leader gets the same timeout.
   */
  void onPassedOver() {
    long until = state.now + timeoutNanos();
    passedOverUntilNanos = OptionalLong.of(until);
    state.setTimer(TimerKind.VIEW, until);
  }

  /** A view was certified, the current one or a later one. */
  void onCertified(View view) {
    proposal.onCertified(view);
    onEnded(view, false);
    rule.certifiedAfter(
        state.leaders.leader(view), view.equals(state.view()) ? clock.wholeNanos(state.now) : -1);
    if (view.equals(state.view())) {
      // Subtracts the parent's validation time, because a faulty leader can make another member
      // validate the parent in this view.
      long nanos = Math.max(0, clock.elapsedNanos(state.now) - parentValidationNanos);
      long build = isBuilding() ? heartbeats * ExtendableViewTimer.HEARTBEAT_NANOS : 0;
      rule.payloadEnded(state.leader(), payloadBytes, Math.min(nanos, timeoutNanos()), state.now);
      rule.certified(view, nanos, build, Math.min(nanos, clock.votingNanos(state.now)));
    } else {
      rule.certified(view, 0, 0, -1);
    }
  }

  /** A timeout certificate has ended a view, the current one or a later one. */
  void onTimedOut(View view) {
    onEnded(view, true);
    if (view.equals(state.view()) && !leaderIsActive && !clock.hasProposal()) {
      rule.stayedSilent(state.leader());
    }
    if (!view.equals(state.view()) || !leaderIsActive) {
      rule.setSilent(state.leaders.leader(view), true);
    } else if (grantedNanos.isPresent()) {
      rule.payloadEnded(state.leader(), payloadBytes, grantedNanos.getAsLong(), state.now);
    }
  }

  private void onEnded(View view, boolean failed) {
    boolean current = view.equals(state.view());
    long excess = current ? Math.max(0, state.now - clock.deadlineNanos(state.now)) : 0;
    boolean overran = current && isBuilding() && (failed || excess > 0);
    rule.ended(state.leaders.leader(view), overran, excess);
    boolean builtLong =
        current && isBuilding() && 3 * clock.awaitedNanos(state.now) > state.buildNanos();
    if ((overran || builtLong) && payloadBytes == 0) {
      state.emit(new Effect.Overrun());
    }
  }

  /**
   * Returns whether the leader's heartbeats show that it is building a block. That takes three,
   * because a heartbeat is just a {@code Certificates} message, which an honest leader may send
   * twice for other reasons.
   */
  private boolean isBuilding() {
    return heartbeats >= 3;
  }

  /**
   * Handles the arrival of a block or its certificate. If the block is certified, records the views
   * between it and its parent as failed.
   */
  void onBlock(Hash leaf) {
    Entry entry = state.tree.find(leaf).orElse(null);
    if (entry != null && entry.certificate().isPresent()) {
      onSkipped(entry.justify().view(), entry.block().view());
    }
  }

  /**
   * Records the views strictly between these two as failed. The caller has a certificate that
   * proves that each of them has a timeout certificate.
   */
  void onSkipped(View before, View after) {
    // Records no failures in a committee of one, where each failed view doubles the timeout anyway.
    if (!after.follows(before) && state.committee.size() > 1) {
      boolean isWaived = after.follows(state.view()) && !leaderIsActive && isWaitWaived();
      changed |= rule.failedBetween(before, after, state.pacemaker.failedViews());
      if (isWaived) {
        rule.waived(state.leader());
      }
    }
  }

  /** The transport reports a member as online or offline. A reconnection clears its failure. */
  void onPresence(int member, boolean present) {
    presence.report(member, present, state.now);
    if (present) {
      rule.reconnected(member);
    }
    changed = true;
  }

  /** Takes over what the previous epoch's schedule knows about members of both epochs. */
  void inherit(ViewTimeoutSchedule previous) {
    for (int member = 0; member < state.committee.size(); member++) {
      OptionalInt before = previous.state.committee.indexOf(state.committee.member(member).key());
      if (before.isPresent()) {
        presence.inherit(member, previous.presence, before.getAsInt());
      }
    }
    rule.inherit(previous.rule);
    changed = true;
  }

  // ---------------------------------------------------------------- deadlines

  /** Sets the timers that end the view. Called once a step has done all else. */
  void arm() {
    changed |= neededTrailing != proposal.needsTrailingBlock();
    if (!changed && (!hadUndecided || proposal.hasUndecidedTransactions())) {
      return;
    }
    changed = false;
    neededTrailing = proposal.needsTrailingBlock();
    hadUndecided = proposal.hasUndecidedTransactions();
    OptionalLong gone = giveUpNanos();
    if (gone.isPresent()) {
      state.setTimer(TimerKind.LEADER_GONE, gone.getAsLong());
    } else {
      state.cancelTimer(TimerKind.LEADER_GONE);
    }
    setClock();
    if (state.self.isPresent() && state.hasGivenUp()) {
      return;
    }
    long limit = state.pacemaker.enteredNanos() + longestViewNanos();
    boolean awaitsBuild = isBuilding() && rejected.isEmpty();
    long extension = awaitsBuild ? rule.extensionNanos(state.leader(), state.buildNanos()) : 0;
    if (clock.hasProposal()) {
      // Once the proposal has arrived, limits the extra time granted for building it to twice what
      // it took. More would only prolong a view that some members have left.
      extension = Math.min(extension, 2 * clock.awaitedNanos(state.now));
    }
    long at = Math.min(limit, clock.deadlineNanos(limit) + extension);
    state.setTimer(TimerKind.VIEW, Math.max(at, passedOverUntilNanos.orElse(at)));
  }

  /**
   * Returns the maximum duration of the current view. It is extended for validation, because a
   * member may have to validate both the parent and the block. The timeout backoff cannot provide
   * that time, because faulty leaders could keep resetting it by having their own blocks decided.
   */
  private long longestViewNanos() {
    long configured = state.config.timing().viewTimeout().toNanos();
    long most = VIEW_TIMEOUTS_FOR_VALIDATION * configured;
    long validated = clock.validatedNanos() + parentValidationNanos;
    long extension =
        clock.isValidating() ? most : Math.min(most, AdaptiveTimeoutRule.FACTOR * validated);
    return Math.min(state.pacemaker.timeoutNanos() + extension, Timing.MAX_BACKOFF * configured);
  }

  private void setClock() {
    long forParent =
        rule.isSilent(state.leader()) ? 0 : AdaptiveTimeoutRule.FACTOR * parentValidationNanos;
    Optional<Duration> spread = state.config.tuning().validationSpread();
    if (spread.isPresent()) {
      long most = spread.get().toNanos() << Math.min(state.pacemaker.failedViews(), MAX_DOUBLINGS);
      forParent = Math.min(forParent, most);
      clock.limitSpread(most - forParent);
    }
    long forHeartbeats = heartbeats > 0 ? ExtendableViewTimer.HEARTBEAT_NANOS * 7 / 2 : 0;
    clock.set(state.now, proposal.dueNanos(), Math.max(timeoutNanos(), forHeartbeats) + forParent);
  }

  /**
   * Returns whether to time out without waiting for the leader: it has been silent for several
   * views or has itself timed out, and the other leaders keep the chain deciding without it.
   */
  private boolean isWaitWaived() {
    return (rule.staysSilent(state.leader()) || leaderHasGivenUp && !clock.hasProposal())
        && state.hasDecidedInLastRound()
        && rule.othersAreCertifiedWithin(state.leader(), Long.MAX_VALUE);
  }

  private OptionalLong giveUpNanos() {
    return isWaitWaived()
        ? OptionalLong.of(state.pacemaker.enteredNanos())
        : presence.giveUpNanos(state.leader());
  }

  /** Whether the current view must time out because no proposal can be expected. */
  boolean isLeaderGone() {
    OptionalLong gone = giveUpNanos();
    return gone.isPresent() && gone.getAsLong() <= state.now;
  }

  /** Whether this member's vote or proposal waits for a validation. */
  boolean isValidating() {
    return clock.isValidating();
  }

  /** The timeout of the current view, without extensions. */
  long timeoutNanos() {
    // The backoff does not apply to a rejected block, which no wait can save. After an outage of
    // the application, the last such view would otherwise last about as long as the outage.
    int failedViews = rejected.isPresent() ? 0 : state.pacemaker.failedViews();
    long nanos = rule.timeoutNanos(state.leader(), failedViews);
    if (leaderIsActive && !state.votesGoToEveryone()) {
      nanos = Math.max(nanos, rule.timeoutNanos(state.leader(), 0));
    }
    return Math.min(Math.max(nanos, payloadTimeoutNanos), state.pacemaker.timeoutNanos());
  }

  /** How long to wait before this member's proposal or vote is first retransmitted. */
  long retransmitNanos() {
    int halvings = state.votesGoToEveryone() ? state.pacemaker.failedViews() : 0;
    return Math.min(rule.retransmitNanos(halvings), state.pacemaker.timeoutNanos() / 2);
  }

  /** How long something that a view needs may be in transit. */
  long overdueNanos() {
    return rule.overdueNanos();
  }

  /**
   * Returns the extra time to wait for a proposal's payload before requesting it. A second copy
   * would queue behind the first, so on links that have proved slow it is requested as late as
   * still lets it arrive within the view.
   */
  long transitNanos(Block proposed) {
    long timeout = proposed.view().equals(state.view()) ? payloadTimeoutNanos : 0;
    return Math.max(
        SlowLinkTransitTime.nanos(proposed.header().payloadLength()),
        timeout - timeout / AdaptiveTimeoutRule.FACTOR);
  }

  /** When the clock of the current view starts, or empty while its leader may be idle. */
  OptionalLong startNanos() {
    return clock.startNanos();
  }

  /** When the proposal became or becomes due, or empty if it has arrived or is not expected. */
  OptionalLong awaitsProposalSince() {
    return clock.hasProposal() ? OptionalLong.empty() : clock.startNanos();
  }
}
