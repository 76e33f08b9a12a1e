package io.hotshot4j.core;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.TraceEvent.EntryReason;
import io.hotshot4j.core.internal.BlockPacing;
import io.hotshot4j.core.internal.MessageEpochLookup;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.pacemaker.Presence;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.Optional;

/**
 * The HotShot protocol as a pure state machine: propose ({@link Leader}), vote ({@link Voter}),
 * certify and lock ({@link QuorumCertificateHandler}), decide ({@link Committer}), time out ({@link
 * TimeoutVoteHandler}). {@code doc/spec/protocol.md} is the specification. A replica runs one
 * epoch, and stops once it has decided the block that ends it.
 *
 * <p>Not thread-safe.
 */
public final class Replica {

  private final ReplicaState state;
  private final CatchUp catchUp;
  private final BlockSynchronizer synchronizer;
  private final Committer committer;
  private final RejoinObserverBlockFetcher observerBlockFetcher;
  private final Leader leader;
  private final Voter voter;
  private final QuorumCertificateHandler certifier;
  private final CommitVoteHandler commitVotes;
  private final TimeoutVoteHandler timeouts;
  private final Presence presence;
  private final ViewTimeoutSchedule schedule;
  private final ProposalDueTime proposalTime;
  private final VoteCollectorSelector routing;
  private final ProposalRemindersAndHeartbeats reminders;
  private final SlowLeaderSelfSkipPolicy turns;
  private final TimeoutRouting timeoutRouting;
  private final LaggingPeerUpdater peerUpdater;
  private final Retransmitter retransmitter;
  private final ProposalTracker proposals;
  private final DataAvailability availability;
  private final SafetyRecordRecovery recordRecovery;

  /**
   * Creates a replica that resumes from the stored state {@linkplain Recovered#in in} its epoch.
   */
  public Replica(ReplicaConfig config, Recovered recovered) {
    state = new ReplicaState(config, recovered);
    presence = new Presence(state.committee, state.memberIndex, config.rules());
    PeersToAskForBlocks suppliers = new PeersToAskForBlocks(state, presence);
    catchUp = new CatchUp(state, suppliers);
    long maximumNanos = config.timing().viewTimeout().toNanos() * Timing.MAX_BACKOFF;
    AdaptiveTimeoutRule rule =
        new AdaptiveTimeoutRule(state.committee, state.leaders, maximumNanos);
    BlockPacing pacing =
        new BlockPacing(config.tuning().blockSpacing(), config.tuning().trailingBlock());
    proposalTime = new ProposalDueTime(state, rule, pacing);
    routing = new VoteCollectorSelector(state, presence, rule);
    schedule = new ViewTimeoutSchedule(state, presence, rule, proposalTime);
    synchronizer = new BlockSynchronizer(state, suppliers, catchUp, schedule);
    MisbehaviourReporter misbehaviour = new MisbehaviourReporter(state);
    certifier =
        new QuorumCertificateHandler(
            state, synchronizer, schedule, routing, misbehaviour, this::enter);
    commitVotes = new CommitVoteHandler(state, misbehaviour);
    committer = new Committer(state, synchronizer, catchUp, commitVotes, certifier);
    observerBlockFetcher = new RejoinObserverBlockFetcher(state, suppliers, certifier);
    reminders = new ProposalRemindersAndHeartbeats(state, schedule, proposalTime, synchronizer);
    turns = new SlowLeaderSelfSkipPolicy(state, rule);
    leader = new Leader(state, synchronizer, proposalTime);
    proposals = new ProposalTracker(state, misbehaviour);
    availability = new DataAvailability(state, synchronizer, misbehaviour);
    voter = new Voter(state, synchronizer, schedule, availability, misbehaviour);
    timeoutRouting = new TimeoutRouting(state, presence, rule);
    peerUpdater = new LaggingPeerUpdater(state, schedule, routing);
    retransmitter =
        new Retransmitter(
            state, availability, schedule, timeoutRouting, peerUpdater, recovered.record());
    timeouts =
        new TimeoutVoteHandler(
            state,
            schedule,
            timeoutRouting,
            peerUpdater,
            certifier,
            retransmitter,
            misbehaviour,
            this::enter);
    recordRecovery = new SafetyRecordRecovery(state, timeoutRouting, recovered.wayBack());
    for (Recovered.Undecided stored : recovered.undecided()) {
      state.restore(stored);
    }
    state.tree.certify(state.record.highQc());
  }

  /**
   * The single entry point: handles an input, takes every protocol step that it allows, and returns
   * the effects to execute, in order.
   *
   * @param nowNanos the time on a monotonic clock; only differences matter
   */
  public List<Effect> step(long nowNanos, Input input) {
    if (state.ending.isComplete()) {
      return state.takeEffects();
    }
    state.now = nowNanos;
    switch (input) {
      case Input.Started _ -> onStarted();
      case Input.Received received -> onReceived(received);
      case Input.Stale(var from, var view) -> onStale(from, view);
      case Input.Attested(var message) -> onAttested(message);
      case Input.TimerFired(var timer) -> onTimerFired(timer);
      case Input.Built(var view, var parent, var header) -> leader.onBuilt(view, parent, header);
      case Input.Validated(var leaf, var accepted) ->
          state.tree.find(leaf).ifPresent(entry -> entry.judged(accepted));
      case Input.PayloadAvailable payload -> state.markAvailable(payload);
      case Input.ShareAvailable share -> state.markAvailable(share);
      case Input.PayloadDropped(var header) -> state.tree.payloadDropped(header);
      case Input.PayloadLost(var leaf) -> state.tree.payloadLost(leaf);
      case Input.PoolChanged(var transactions) -> schedule.onPoolChanged(transactions);
      case Input.PeerChanged(var peer, var present) -> onPeerChanged(peer, present);
      case Input.RoundTrip(var nanos) -> schedule.onRoundTrip(nanos);
      case Input.SnapshotRestored(var block, var proof) -> onSnapshotRestored(block, proof);
      case Input.MembersNamed(var peers) -> recordRecovery.onNamed(peers);
      case Input.EndReceived(var end, var latest, var present) -> {
        state.ending.learn(end);
        catchUp.alsoAsk(latest, present);
      }
      case Input.EpochBegun(var previous) -> schedule.inherit(previous.schedule);
      case Input.Returned _ -> onReturned();
      case Input.RecordAdopted(var record) -> recordRecovery.adopt(record);
      case Input.SkippedTo(var view) -> timeouts.join(view);
      case Input.HoldReleased _ -> onHoldReleased();
      // These two may come before the start, and allow no step.
      case Input.Held _ -> {
        state.beginHold();
        return List.of();
      }
      case Input.OwnDelay delay -> {
        onOwnDelay(delay);
        return List.of();
      }
    }
    commitVotes.consider();
    committer.decideWhatCanBe();
    proposals.of(state.view()).ifPresent(availability::vouch);
    observerBlockFetcher.consider();
    if (!observerBlockFetcher.delaysVote() && voter.consider()) {
      catchUp.onVoted();
    }
    leader.consider();
    // Broadcasts a certificate that this member has collected, unless its proposal carries it.
    // A member that has missed its turn as leader, and still cannot propose, does not: the others
    // would conclude that it can, and wait for it. They also send their votes to a later leader.
    if (certifier.takeCollected() && !leader.isProposing() && !reminders.hasMissedTurn()) {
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
    return state.status(recordRecovery.progress());
  }

  /**
   * Returns the epoch's last block with its proof, once known. Even if the replica has found it by
   * itself, the caller must then pass {@link Input.EndReceived}, which tells the replica the later
   * committee that it can ask for missing blocks.
   */
  public Optional<EpochEnd> end() {
    return state.ending.end();
  }

  /** Returns the undecided blocks from the highest certificate down, or none if one is missing. */
  public List<Block> lockedBlocks() {
    return state.lockedBlocks();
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
        certifier.size() + commitVotes.size(),
        timeouts.size(),
        availability.votes(),
        availability.certificates(),
        synchronizer.fetches(),
        peerUpdater.size(),
        catchUp.earlyBytes());
  }

  // ---------------------------------------------------------------- a view

  private void onProposal(Proposal proposal) {
    certifier.learn(proposal.justify(), proposal.timeoutCertificate());
    if (proposal.view().isAfter(state.view())) {
      return;
    }
    schedule.onProposal(proposal.view(), proposal.block().header().payloadLength());
    if (proposals.add(proposal)) {
      state.insert(proposal.block(), proposal.justify());
      if (proposal.view().equals(state.view())) {
        voter.onProposal(proposal);
        leader.onProposal(proposal.block());
      }
    }
  }

  private void enter(View view, EntryReason reason) {
    state.pacemaker.enter(view, state.now);
    voter.onViewEntered();
    forgetBefore(view);
    schedule.onViewEntered();
    reminders.onViewEntered();
    timeoutRouting.onViewEntered();
    peerUpdater.onViewEntered();
    retransmitter.onViewEntered();
    state.emit(new Effect.EnterView(view, reason == EntryReason.QC));
    state.trace(new TraceEvent.ViewEntered(view, state.leader(), reason));
    if (turns.onViewEntered()) {
      state.emit(new Effect.StandBack());
      timeouts.giveUp();
    }
    leader.onViewEntered(reason);
    recordRecovery.giveUpToFloor();
  }

  /** Evicts the data of old views, so that memory is bounded even if nothing is decided. */
  private void forgetBefore(View view) {
    View oldest = new View(Math.max(0, view.value() - Limits.VIEW_MEMORY));
    certifier.forgetUpTo(View.max(state.record.highQc().view(), oldest));
    commitVotes.forgetUpTo(View.max(state.tree.decided().view(), oldest));
    timeouts.forgetBelow(view);
    availability.forgetBelow(view);
    proposals.forgetUpTo(View.max(state.tree.decided().view(), oldest));
    state.tree.forgetPayloads(view, Limits.PAYLOAD_MEMORY);
    state.tree.forgetUncertifiedBefore(oldest);
  }

  // ---------------------------------------------------------------- inputs

  private void onStarted() {
    presence.start(state.now);
    observerBlockFetcher.onStarted();
    enter(state.config.rules().restart().resume(state.record), EntryReason.RESTART);
    retransmitter.restate();
    recordRecovery.ask();
    catchUp.begin();
  }

  private void onReceived(Input.Received input) {
    Message message = input.message().message();
    if (!MessageEpochLookup.of(message, state.epoch()).equals(state.epoch())) {
      return; // It was verified for another epoch, whose certificates do not count here.
    }
    presence.hear(message, state.leaders, state.view());
    if (observerBlockFetcher.takes(input.message().from(), message)) {
      return;
    }
    if (message instanceof RangeResponse response) {
      committer.onRange(input, response);
    } else {
      hear(input.message().from(), message);
    }
  }

  private void hear(PeerId from, Message message) {
    switch (message) {
      case Proposal proposal -> {
        onProposal(proposal);
        peerUpdater.answerIfOld(from, proposal.view());
      }
      case Vote vote -> {
        certifier.onVote(vote);
        peerUpdater.onVote(from, vote.view());
      }
      case CommitVote vote -> commitVotes.add(vote);
      case Timeout timeout -> timeouts.onTimeout(from, timeout);
      case DaVote vote -> availability.onVote(vote);
      case DaCertified news ->
          availability.learn(
              news.certificate(), proposals.of(news.certificate().view()).orElse(null));
      case Certificates pair -> {
        certifier.onCertificates(from, pair);
        observerBlockFetcher.onPeer(from, true);
      }
      case BlockResponse response -> {
        if (synchronizer.onBlock(from, response)) {
          certifier.learn(response.justify());
          schedule.onBlock(response.block().commitment());
        }
      }
      case ReportRequest request -> recordRecovery.answer(from, request.nonce());
      case Report report -> {
        certifier.learn(report.highQc(), report.highTc());
        recordRecovery.onReport(report);
      }
      case DaProposal _,
          VidShare _,
          TransactionForward _,
          BlockRequest _,
          RangeRequest _,
          ShareRequest _,
          SnapshotRequest _,
          RangeResponse _,
          SnapshotResponse _ -> {}
    }
  }

  private void onSnapshotRestored(Block block, CommitProof proof) {
    committer.goOnFrom(block, proof);
    proof.quorumCertificate().ifPresent(certifier::learn);
    catchUp.begin();
  }

  private void onStale(PeerId from, View view) {
    if (view.equals(View.GENESIS)) {
      state.member(from).ifPresent(schedule::onCertificates);
    } else {
      peerUpdater.answerIfOld(from, view);
    }
  }

  private void onAttested(Message message) {
    retransmitter.remember(message);
    if (message instanceof Vote vote) {
      routing.onVoted(vote);
      peerUpdater.onVoted(vote);
    }
    hear(state.config.self().toPeerId(), message);
  }

  /**
   * Resumes signing once a rejoining member's new safety record is durable, starting above the
   * highest view in which it may have signed before.
   */
  private void onReturned() {
    if (state.ending.isKnown() || state.memberIndex.isEmpty()) {
      return; // The record is for a later epoch.
    }
    if (state.signingHold.isPresent()) {
      state.signingHold = Optional.of(state.memberIndex);
      return;
    }
    state.self = state.memberIndex;
    state.trace(new TraceEvent.Returned(state.record.floor()));
    state.pacemaker.enter(state.view(), state.now);
    schedule.onViewEntered();
    leader.onViewEntered(EntryReason.RESTART);
    recordRecovery.giveUpToFloor();
  }

  private void onTimerFired(TimerKind timer) {
    if (!state.isDue(timer)) {
      return;
    }
    switch (timer) {
      case VIEW -> {
        timeouts.giveUp();
        if (state.self.isEmpty() && proposalTime.pending() > 0) {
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
      case REPORTS -> recordRecovery.ask();
      case CATCH_UP -> catchUp.onTimer();
      case PROPOSE, FETCH -> {} // Both timers are checked after every input anyway.
    }
  }

  private void onPeerChanged(PeerId peer, boolean present) {
    state.member(peer).ifPresent(member -> schedule.onPresence(member, present));
    catchUp.onPeer(peer, present);
    observerBlockFetcher.onPeer(peer, present);
    if (present) {
      retransmitter.greet(peer);
      recordRecovery.ask(peer);
    }
  }

  private void onHoldReleased() {
    if (state.endHold()) {
      onReturned();
      timeouts.afterHold();
    }
  }

  private void onOwnDelay(Input.OwnDelay delay) {
    reminders.setCanBuild(delay.canBuild(), delay.needsTurn());
    turns.setDelay(delay.delayNanos());
    if (delay.needsTurn()) {
      turns.requestTurn();
    }
  }
}
