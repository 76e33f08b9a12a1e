package io.hotshot4j.core;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.TraceEvent.EntryReason;
import io.hotshot4j.core.internal.CommitVote;
import io.hotshot4j.core.internal.InternalEffect;
import io.hotshot4j.core.internal.MessageEpoch;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.pacemaker.Presence;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The HotShot protocol as a pure state machine: propose ({@link Leader}), vote ({@link Voter}),
 * certify and lock, decide ({@link Committer}), time out. {@code doc/spec/protocol.md} is the
 * specification. A replica runs one epoch, and stops once it has decided the block that ends it.
 *
 * <p>Not thread-safe.
 */
public final class Replica implements Input.Visitor {
  private final ReplicaState state;
  private final CatchUp catchUp;
  private final Synchronizer synchronizer;
  private final Committer committer;
  private final Leader leader;
  private final Voter voter;
  private final Votes votes;
  private final CommitVotes commitVotes;
  private final Timeouts timeouts;
  private final Presence presence;
  private final ViewSchedule schedule;
  private final Reminders reminders;
  private final Retransmitter retransmitter;
  private final Proposals proposals;
  private final MisbehaviourReporter misbehaviour;
  private final DataAvailability availability;
  private final SafetyRecovery safetyRecovery;
  private boolean certified;

  /** Creates a replica for the first epoch that resumes from stored state. */
  public Replica(ReplicaConfig config, Recovered recovered) {
    this(config, recovered, Limits.VOTE_TO_EVERYONE_MEMBERS);
  }

  /** Creates a replica that also broadcasts its votes in larger committees, up to this size. */
  public Replica(ReplicaConfig config, Recovered recovered, int voteBroadcastLimit) {
    this(config, Membership.of(config.genesis()), recovered, voteBroadcastLimit);
  }

  /** Creates a replica for any epoch, from the stored state {@linkplain Recovered#in in} it. */
  public Replica(
      ReplicaConfig config, Membership membership, Recovered recovered, int voteBroadcastLimit) {
    state = new ReplicaState(config, membership, recovered, voteBroadcastLimit);
    presence = new Presence(state.committee, state.memberIndex, config.rules());
    Suppliers suppliers = new Suppliers(state, presence);
    catchUp = new CatchUp(state, suppliers);
    schedule = new ViewSchedule(state, presence);
    synchronizer = new Synchronizer(state, suppliers, catchUp, schedule);
    misbehaviour = new MisbehaviourReporter(state);
    commitVotes = new CommitVotes(state, misbehaviour);
    committer = new Committer(state, synchronizer, catchUp, commitVotes, this::learn);
    reminders = new Reminders(state, schedule, synchronizer);
    leader = new Leader(state, synchronizer, schedule);
    votes = new Votes(state, misbehaviour);
    proposals = new Proposals(state, misbehaviour);
    availability = new DataAvailability(state, synchronizer, misbehaviour);
    voter = new Voter(state, synchronizer, schedule, availability, misbehaviour);
    retransmitter = new Retransmitter(state, availability, schedule, recovered.record());
    timeouts = new Timeouts(state, schedule, retransmitter, misbehaviour);
    safetyRecovery = new SafetyRecovery(state, recovered.wayBack());
    for (Recovered.Undecided stored : recovered.undecided()) {
      state.restore(stored);
    }
    state.tree.certify(state.record.highQc());
  }

  /**
   * Processes one input and returns the effects to execute, in order.
   *
   * @param nowNanos the time on a monotonic clock; only differences matter
   */
  public List<Effect> step(long nowNanos, Input input) {
    return run(nowNanos, input, Input::accept);
  }

  /**
   * Processes the verified end of this epoch, like {@link #step}, even before the start.
   *
   * @param latest the committee of the latest known epoch, which is asked for missing blocks too
   * @param present the peers that are reachable now
   */
  public List<Effect> onEnd(long nowNanos, EpochEnd end, Committee latest, Set<PeerId> present) {
    return run(nowNanos, end, (it, self) -> committer.onEnd(it, latest, present));
  }

  /** Processes the members of the committee that is due, or none, like {@link #step}. */
  public List<Effect> onNamed(long nowNanos, Set<PeerId> named) {
    return run(nowNanos, named, (it, self) -> safetyRecovery.onNamed(it));
  }

  /** Takes over the previous epoch's measurements of the members, like {@link #step}. */
  public List<Effect> inherit(long nowNanos, Replica previous) {
    return run(nowNanos, previous, (it, self) -> schedule.inherit(it.schedule));
  }

  /** Returns the epoch's end once it is known. The caller must pass it to {@link #onEnd} too. */
  public Optional<EpochEnd> end() {
    return state.ending.end();
  }

  private <T> List<Effect> run(long nowNanos, T input, BiConsumer<T, Replica> handler) {
    if (state.ending.isComplete()) {
      return state.takeEffects();
    }
    state.now = nowNanos;
    certified = false;
    handler.accept(input, this);
    commitVotes.consider();
    committer.decideWhatCanBe();
    proposals.of(state.view()).ifPresent(availability::vouch);
    voter.consider();
    leader.consider();
    // After a missed turn, the others have a second collector and would take this for a heartbeat.
    if (certified
        && !state.votesGoToEveryone()
        && !leader.isProposing()
        && !reminders.hasMissedTurn()) {
      state.send(Recipients.EVERYONE, state.certificates());
    }
    schedule.setValidating(voter.isValidating() || leader.isValidating());
    schedule.arm();
    reminders.consider(leader.isBuilding());
    synchronizer.flush();
    return state.takeEffects();
  }

  /** Returns the current status. */
  public ReplicaStatus status() {
    return state.status(safetyRecovery.progress());
  }

  /** Returns whether the replica has the block of its highest quorum certificate. */
  public boolean knowsCertifiedBlock() {
    return knows(state.record.highQc().leaf());
  }

  /** Returns whether the replica has this block as its last decided one or above that. */
  public boolean knows(Hash leaf) {
    return state.tree.block(leaf).isPresent();
  }

  /** Returns the current sizes of the replica's collections. */
  public Footprint footprint() {
    return new Footprint(
        state.tree.size(),
        state.tree.payloads(),
        proposals.size(),
        votes.size() + commitVotes.size(),
        timeouts.size(),
        availability.votes(),
        availability.certificates(),
        synchronizer.fetches(),
        retransmitter.laggards(),
        catchUp.earlyBytes());
  }

  // ---------------------------------------------------------------- Leader proposes, Voter votes

  private void onProposal(Proposal proposal) {
    learn(proposal.justify());
    proposal.timeoutCertificate().ifPresent(this::learn);
    if (proposal.view().isAfter(state.view())) {
      return;
    }
    schedule.onProposal(proposal.view());
    if (proposals.add(proposal)) {
      state.insert(proposal.block(), proposal.justify());
      if (proposal.view().equals(state.view())) {
        voter.onProposal(proposal);
        leader.onProposal(proposal.block());
      }
    }
  }

  // ---------------------------------------------------------------- certify

  private void onVote(Vote vote) {
    votes
        .add(vote)
        .ifPresent(
            qc -> {
              certified = schedule.collects(qc.view());
              learn(qc);
            });
  }

  /**
   * A verified quorum certificate always advances what this replica knows, whatever its view. The
   * highest one is the lock, which {@link io.hotshot4j.core.rules.VoteRule V4} makes good.
   */
  private void learn(QuorumCertificate qc) {
    if (qc.view().equals(state.membership.root().view())) {
      return;
    }
    state.witness(qc);
    state.record = state.record.learning(qc);
    state.tree.certify(qc);
    synchronizer.expect(qc);
    schedule.onBlock(qc.leaf());
    if (!state.view().isAfter(qc.view())) {
      schedule.onCertified(qc.view());
      enter(qc.view().next(), EntryReason.QC);
    }
  }

  /** The same for a timeout certificate. */
  private void learn(TimeoutCertificate tc) {
    learn(tc.highQc());
    state.witness(tc);
    state.record = state.record.learning(tc);
    schedule.onSkipped(tc.highQc().view(), tc.view().next());
    if (!state.view().isAfter(tc.view())) {
      state.pacemaker.failed();
      schedule.onTimedOut(tc.view());
      enter(tc.view().next(), EntryReason.TC);
    }
  }

  // ---------------------------------------------------------------- views and timeouts

  private void enter(View view, EntryReason reason) {
    state.pacemaker.enter(view, state.now);
    voter.onViewEntered();
    forgetBefore(view);
    schedule.onViewEntered();
    reminders.onViewEntered();
    retransmitter.onViewEntered();
    state.emit(new InternalEffect.EnterView(view, reason == EntryReason.QC));
    state.trace(new TraceEvent.ViewEntered(view, state.leader(), reason));
    leader.onViewEntered(reason);
    safetyRecovery.giveUpToFloor();
  }

  /** However long nothing is decided or certified, a failed view leaves nothing behind for ever. */
  private void forgetBefore(View view) {
    View oldest = new View(Math.max(0, view.value() - Limits.VIEW_MEMORY));
    votes.forgetUpTo(View.max(state.record.highQc().view(), oldest));
    commitVotes.forgetUpTo(View.max(state.tree.decided().view(), oldest));
    timeouts.forgetBelow(view);
    availability.forgetBelow(view);
    proposals.forgetUpTo(View.max(state.tree.decided().view(), oldest));
    state.tree.forgetPayloads(view, Limits.PAYLOAD_MEMORY);
    state.tree.forgetUncertifiedBefore(oldest);
  }

  private void onTimeout(PeerId from, Timeout timeout) {
    state.own.check(timeout);
    learn(timeout.highQc());
    timeout.timeoutCertificate().ifPresent(this::learn);
    timeout.vote().ifPresent(this::onVote);
    if (state.view().isAfter(timeout.view())) {
      retransmitter.answerLaggard(from);
      return;
    }
    if (timeout.view().isAfter(state.view()) && state.committee.isInEveryQuorum(timeout.signer())) {
      join(timeout.view()); // No earlier view can end without that member (L7c).
    }
    if (state.isBeyondWindow(timeout.view())) {
      return;
    }
    Optional<TimeoutCertificate> tc = timeouts.add(timeout);
    if (tc.isPresent()) {
      boolean told = schedule.timeoutsGoToCollector(); // And to nobody else.
      state.trace(new TraceEvent.TcFormed(tc.get()));
      learn(tc.get());
      PeerId next = state.peer(state.leader());
      if (told) {
        state.send(Recipients.EVERYONE, state.certificates());
      } else if (!state.isSelf(next)) {
        state.send(Recipients.only(next), state.certificates());
      }
    } else {
      schedule.onDemand();
      join(timeouts.joinable());
    }
  }

  /**
   * Times out together with members of whom one is honest, in their view. A replica that is
   * validating votes first: the others may have timed out only because they were faster.
   */
  private void join(View view) {
    if (view.isAfter(state.view())) {
      state.pacemaker.failed();
      enter(view, EntryReason.JOIN);
    }
    if (view.equals(state.view()) && !schedule.isValidating()) {
      timeouts.giveUp();
    }
  }

  // ---------------------------------------------------------------- inputs

  @Override
  public void onStarted(Input.Started input) {
    presence.start(state.now);
    enter(state.config.rules().restart().resume(state.record), EntryReason.RESTART);
    retransmitter.restate();
    safetyRecovery.ask();
    catchUp.begin();
  }

  @Override
  public void onReceived(Input.Received input) {
    Message message = input.message().message();
    if (!MessageEpoch.of(message, state.epoch()).equals(state.epoch())) {
      return; // It was verified for another epoch, whose certificates do not count here.
    }
    presence.hear(message, state.leaders, state.view());
    if (message instanceof RangeResponse response) {
      committer.onRange(input, response);
    } else {
      hear(input.message().from(), message);
    }
  }

  private void hear(PeerId from, Message message) {
    if (message instanceof Proposal proposal) {
      onProposal(proposal);
      retransmitter.answerIfOld(from, proposal.view());
    } else if (message instanceof Vote vote) {
      onVote(vote);
      retransmitter.answerIfOld(from, vote.view());
    } else if (message instanceof CommitVote vote) {
      commitVotes.add(vote);
    } else if (message instanceof Timeout timeout) {
      onTimeout(from, timeout);
    } else if (message instanceof DaVote vote) {
      availability.onVote(vote);
    } else if (message instanceof DaCertified news) {
      availability.learn(news.certificate(), proposals.of(news.certificate().view()).orElse(null));
    } else if (message instanceof Certificates pair) {
      onCertificates(from, pair);
    } else if (message instanceof BlockResponse response) {
      if (synchronizer.onBlock(from, response)) {
        learn(response.justify());
        schedule.onBlock(response.block().commitment());
      }
    } else if (message instanceof ReportRequest request) {
      safetyRecovery.answer(from, request.nonce());
    } else if (message instanceof Report report) {
      learn(report.highQc());
      report.highTc().ifPresent(this::learn);
      safetyRecovery.onReport(report);
    }
  }

  /** Certificates with which a leader opens its own view do not show that it can propose. */
  private void onCertificates(PeerId from, Certificates pair) {
    View before = state.view();
    learn(pair.highQc());
    pair.highTc().ifPresent(this::learn);
    if (state.view().equals(before) || !from.equals(state.peer(state.leader()))) {
      state.member(from).ifPresent(schedule::onCertificates);
    }
  }

  @Override
  public void onSnapshotRestored(Input.SnapshotRestored input) {
    committer.goOnFrom(input.block(), input.proof());
    input.proof().quorumCertificate().ifPresent(this::learn);
    catchUp.begin();
  }

  @Override
  public void onStale(Input.Stale input) {
    if (input.view().equals(View.GENESIS)) {
      state.member(input.from()).ifPresent(schedule::onCertificates);
    } else {
      retransmitter.answerIfOld(input.from(), input.view());
    }
  }

  @Override
  public void onAttested(Input.Attested input) {
    retransmitter.remember(input.message());
    if (input.message() instanceof Vote vote) {
      schedule.onVoted(vote);
    }
    hear(state.config.self().toPeerId(), input.message());
  }

  /** Resumes signing, starting with the first view above the signing floor. */
  @Override
  public void onReturned(Input.Returned input) {
    if (state.ending.isKnown() || state.memberIndex.isEmpty()) {
      return; // The record is for a later epoch.
    }
    state.self = state.memberIndex;
    state.trace(new TraceEvent.Returned(state.record.floor()));
    state.pacemaker.enter(state.view(), state.now);
    schedule.onViewEntered();
    leader.onViewEntered(EntryReason.RESTART);
    safetyRecovery.giveUpToFloor();
  }

  @Override
  public void onTimerFired(Input.TimerFired input) {
    if (!state.isDue(input.timer())) {
      return;
    }
    switch (input.timer()) {
      case VIEW -> {
        timeouts.giveUp();
        if (state.self.isEmpty() && schedule.pending() > 0) {
          leader.passOver();
          schedule.onPassedOver();
        }
      }
      case RESEND -> {
        retransmitter.repeat();
        if (state.self.isEmpty()) {
          catchUp.begin();
        }
      }
      case LEADER_GONE -> {
        if (schedule.isLeaderGone() && !schedule.isValidating()) {
          timeouts.giveUp();
        }
      }
      case REPORTS -> safetyRecovery.ask();
      case CATCH_UP -> catchUp.onTimer();
      case PROPOSE, FETCH -> {} // Both are looked at after every input.
    }
  }

  @Override
  public void onPayloadAvailable(Input.PayloadAvailable input) {
    state.hold(input);
  }

  @Override
  public void onShareAvailable(Input.ShareAvailable input) {
    state.hold(input);
  }

  @Override
  public void onPayloadDropped(Input.PayloadDropped input) {
    state.tree.payloadDropped(input.header());
  }

  @Override
  public void onPayloadLost(Input.PayloadLost input) {
    state.tree.payloadLost(input.leaf());
  }

  @Override
  public void onBuilt(Input.Built input) {
    leader.onBuilt(input.view(), input.parent(), input.header());
  }

  @Override
  public void onValidated(Input.Validated input) {
    state.tree.find(input.leaf()).ifPresent(entry -> entry.judged(input.accepted()));
  }

  @Override
  public void onPoolChanged(Input.PoolChanged input) {
    schedule.onPoolChanged(input.transactions());
  }

  @Override
  public void onPeerChanged(Input.PeerChanged input) {
    state.member(input.peer()).ifPresent(member -> schedule.onPresence(member, input.present()));
    catchUp.onPeer(input.peer(), input.present());
    if (input.present()) {
      retransmitter.greet(input.peer());
      safetyRecovery.ask(input.peer());
    }
  }
}
