package io.hotshot4j.core;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.TraceEvent.EntryReason;
import io.hotshot4j.core.internal.BlockPacing;
import io.hotshot4j.core.internal.InternalEffect;
import io.hotshot4j.core.internal.MessageEpochLookup;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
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
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.transport.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The HotShot protocol as a pure state machine: propose ({@link Leader}), vote ({@link Voter}),
 * certify and lock ({@link QuorumCertificateHandler}), decide ({@link Committer}), time out ({@link
 * TimeoutVoteHandler}). {@code doc/spec/protocol.md} is the specification. A replica runs one
 * epoch, and stops once it has decided the block that ends it.
 *
 * <p>Not thread-safe.
 */
public final class Replica implements Input.Visitor {
  /**
   * Any input of a step. {@link Input} is sealed and released, so it cannot get more subtypes. See
   * doc/design/packaging.md#internal-effects.
   */
  private sealed interface StepInput {}

  private record PublicInput(Input input) implements StepInput {}

  private record EndReceived(EpochEnd end, Committee latest, Set<PeerId> present)
      implements StepInput {}

  private record MembersNamed(Set<PeerId> peers) implements StepInput {}

  private record EpochBegun(ViewTimeoutSchedule previous) implements StepInput {}

  private record HoldReleased() implements StepInput {}

  private record RoundTrip(long nanos) implements StepInput {}

  private record RecordAdopted(SafetyRecord record) implements StepInput {}

  private record SkippedTo(View view) implements StepInput {}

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
    this(config, membership, recovered, voteBroadcastLimit, Duration.ZERO, false);
  }

  /**
   * Creates a replica that also paces the blocks that it proposes.
   *
   * @param blockSpacing the average time between blocks that are not large; zero for no limit
   * @param trailingBlock whether another block is decided after each one with transactions
   */
  public Replica(
      ReplicaConfig config,
      Membership membership,
      Recovered recovered,
      int voteBroadcastLimit,
      Duration blockSpacing,
      boolean trailingBlock) {
    state = new ReplicaState(config, membership, recovered, voteBroadcastLimit);
    presence = new Presence(state.committee, state.memberIndex, config.rules());
    PeersToAskForBlocks suppliers = new PeersToAskForBlocks(state, presence);
    catchUp = new CatchUp(state, suppliers);
    long maximumNanos = config.timing().viewTimeout().toNanos() * Timing.MAX_BACKOFF;
    AdaptiveTimeoutRule rule =
        new AdaptiveTimeoutRule(state.committee, state.leaders, maximumNanos);
    proposalTime = new ProposalDueTime(state, rule, new BlockPacing(blockSpacing, trailingBlock));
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
   * Limits how long a view waits for members that validate more slowly than this one. The limit
   * doubles with each failed view. Call this before the first step.
   *
   * @throws IllegalArgumentException unless the limit is from 0 to 1 hour
   */
  public void limitValidationSpread(Duration limit) {
    if (limit.isNegative() || limit.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException("the validation spread must be from 0 to 1 h: " + limit);
    }
    schedule.limitSpread(limit.toNanos());
  }

  /**
   * Sets how long this member's disk or signer delays each message that it signs, whatever the
   * block contains. A member that is far slower than a quorum gives up its turns as leader.
   *
   * @param canBuild false while the application lacks the parent's state, or messages are stuck
   *     waiting to be signed
   * @param needsTurn whether transactions wait that only this member can propose
   */
  public void setOwnDelay(long delayNanos, boolean canBuild, boolean needsTurn) {
    reminders.setCanBuild(canBuild, needsTurn);
    turns.setDelay(delayNanos);
    if (needsTurn) {
      turns.requestTurn();
    }
  }

  /**
   * Updates the recently measured round-trip time to honest members, and returns the effects as
   * {@link #step} does. The view's timeouts allow for this time, so faulty members must be unable
   * to raise it.
   */
  public List<Effect> onRoundTrip(long nowNanos, long nanos) {
    return step(nowNanos, new RoundTrip(nanos));
  }

  /**
   * Sets which proposals, if payloads are dispersed as shares, need their whole payload and not
   * only their header to be validated (rule W2).
   */
  public void requirePayloads(Predicate<Block> needed) {
    synchronizer.requirePayloads(needed);
  }

  /**
   * Processes one input and returns the effects to execute, in order.
   *
   * @param nowNanos the time on a monotonic clock; only differences matter
   */
  public List<Effect> step(long nowNanos, Input input) {
    return step(nowNanos, new PublicInput(input));
  }

  /**
   * Processes the verified end of this epoch, like {@link #step}, even before the start.
   *
   * @param latest the committee of the latest known epoch, which is asked for missing blocks too
   * @param present the peers that are reachable now
   */
  public List<Effect> onEnd(long nowNanos, EpochEnd end, Committee latest, Set<PeerId> present) {
    return step(nowNanos, new EndReceived(end, latest, present));
  }

  /**
   * Sets the members that the application has named for the next committee, or an empty set if no
   * change is due. Returns the effects as {@link #step} does.
   */
  public List<Effect> onNamed(long nowNanos, Set<PeerId> named) {
    return step(nowNanos, new MembersNamed(named));
  }

  /**
   * Copies the timing measurements of the members from the previous epoch's replica, and returns
   * the effects as {@link #step} does.
   */
  public List<Effect> inherit(long nowNanos, Replica previous) {
    return step(nowNanos, new EpochBegun(previous.schedule));
  }

  /** Makes the replica sign nothing until {@link #release}. Call this before the first step. */
  public void hold() {
    state.signingHold = Optional.of(state.self);
    state.self = OptionalInt.empty();
  }

  /**
   * Ends a {@link #hold}, so that the replica may sign, and returns the effects as {@link #step}
   * does.
   */
  public List<Effect> release(long nowNanos) {
    return step(nowNanos, new HoldReleased());
  }

  /** Returns the undecided blocks from the highest certificate down, or none if one is missing. */
  public List<Block> lockedBlocks() {
    return state.lockedBlocks();
  }

  /**
   * Replaces the safety record with one derived from it by a joint recovery, the procedure that
   * continues the chain when the members that still have records are not a quorum. Returns the
   * effects as {@link #step} does. The caller stores the record, and then passes {@link
   * Input.Returned} if the member had none.
   */
  public List<Effect> adopt(long nowNanos, SafetyRecord record) {
    return step(nowNanos, new RecordAdopted(record));
  }

  /**
   * Enters a later view and times out in it, and returns the effects as {@link #step} does. This is
   * safe only during a joint recovery, in which the members agree on a view to continue from after
   * too many have lost their safety records (rule R6).
   */
  public List<Effect> skipTo(long nowNanos, View view) {
    return step(nowNanos, new SkippedTo(view));
  }

  /**
   * Returns the epoch's last block with its proof, once known. Even if the replica has found it by
   * itself, the caller must then call {@link #onEnd}, which tells the replica the later committee
   * that it can ask for missing blocks.
   */
  public Optional<EpochEnd> end() {
    return state.ending.end();
  }

  /**
   * The single entry point: handles an input, and then takes every protocol step that it allows.
   */
  private List<Effect> step(long nowNanos, StepInput input) {
    if (state.ending.isComplete()) {
      return state.takeEffects();
    }
    state.now = nowNanos;
    if (input instanceof PublicInput wrapped) {
      wrapped.input().accept(this);
    } else if (input instanceof EndReceived received) {
      state.ending.learn(received.end());
      catchUp.alsoAsk(received.latest(), received.present());
    } else if (input instanceof MembersNamed named) {
      recordRecovery.onNamed(named.peers());
    } else if (input instanceof HoldReleased) {
      if (state.endHold()) {
        onReturned(new Input.Returned());
        timeouts.afterHold();
      }
    } else if (input instanceof RoundTrip measured) {
      schedule.onRoundTrip(measured.nanos());
    } else if (input instanceof RecordAdopted adopted) {
      recordRecovery.adopt(adopted.record());
    } else if (input instanceof SkippedTo skipped) {
      timeouts.join(skipped.view());
    } else {
      schedule.inherit(((EpochBegun) input).previous());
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
    state.emit(new InternalEffect.EnterView(view, reason == EntryReason.QC));
    state.trace(new TraceEvent.ViewEntered(view, state.leader(), reason));
    if (turns.onViewEntered()) {
      state.emit(new InternalEffect.StandBack());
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

  @Override
  public void onStarted(Input.Started input) {
    presence.start(state.now);
    observerBlockFetcher.onStarted();
    enter(state.config.rules().restart().resume(state.record), EntryReason.RESTART);
    retransmitter.restate();
    recordRecovery.ask();
    catchUp.begin();
  }

  @Override
  public void onReceived(Input.Received input) {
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
    if (message instanceof Proposal proposal) {
      onProposal(proposal);
      peerUpdater.answerIfOld(from, proposal.view());
    } else if (message instanceof Vote vote) {
      certifier.onVote(vote);
      peerUpdater.onVote(from, vote.view());
    } else if (message instanceof CommitVote vote) {
      commitVotes.add(vote);
    } else if (message instanceof Timeout timeout) {
      timeouts.onTimeout(from, timeout);
    } else if (message instanceof DaVote vote) {
      availability.onVote(vote);
    } else if (message instanceof DaCertified news) {
      availability.learn(news.certificate(), proposals.of(news.certificate().view()).orElse(null));
    } else if (message instanceof Certificates pair) {
      certifier.onCertificates(from, pair);
      observerBlockFetcher.onPeer(from, true);
    } else if (message instanceof BlockResponse response) {
      if (synchronizer.onBlock(from, response)) {
        certifier.learn(response.justify());
        schedule.onBlock(response.block().commitment());
      }
    } else if (message instanceof ReportRequest request) {
      recordRecovery.answer(from, request.nonce());
    } else if (message instanceof Report report) {
      certifier.learn(report.highQc(), report.highTc());
      recordRecovery.onReport(report);
    }
  }

  @Override
  public void onSnapshotRestored(Input.SnapshotRestored input) {
    committer.goOnFrom(input.block(), input.proof());
    input.proof().quorumCertificate().ifPresent(certifier::learn);
    catchUp.begin();
  }

  @Override
  public void onStale(Input.Stale input) {
    if (input.view().equals(View.GENESIS)) {
      state.member(input.from()).ifPresent(schedule::onCertificates);
    } else {
      peerUpdater.answerIfOld(input.from(), input.view());
    }
  }

  @Override
  public void onAttested(Input.Attested input) {
    retransmitter.remember(input.message());
    if (input.message() instanceof Vote vote) {
      routing.onVoted(vote);
      peerUpdater.onVoted(vote);
    }
    hear(state.config.self().toPeerId(), input.message());
  }

  /**
   * Resumes signing once a rejoining member's new safety record is durable, starting above the
   * highest view in which it may have signed before.
   */
  @Override
  public void onReturned(Input.Returned input) {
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

  @Override
  public void onTimerFired(Input.TimerFired input) {
    if (!state.isDue(input.timer())) {
      return;
    }
    switch (input.timer()) {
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

  @Override
  public void onPayloadAvailable(Input.PayloadAvailable input) {
    state.markAvailable(input);
  }

  @Override
  public void onShareAvailable(Input.ShareAvailable input) {
    state.markAvailable(input);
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
    observerBlockFetcher.onPeer(input.peer(), input.present());
    if (input.present()) {
      retransmitter.greet(input.peer());
      recordRecovery.ask(input.peer());
    }
  }
}
