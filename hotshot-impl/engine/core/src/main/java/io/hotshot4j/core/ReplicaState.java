package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DaCommittee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.ResponderSubsetSelector;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.pacemaker.Pacemaker;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.tree.Entry;
import io.hotshot4j.core.tree.LeafTree;
import io.hotshot4j.core.tree.PayloadKey;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** The state that the parts of a replica share, and the effects of the current step. */
final class ReplicaState {
  final ReplicaConfig config;
  final Membership membership;
  final Committee committee;

  /** Index of this node in the epoch's committee. */
  final OptionalInt memberIndex;

  final LeaderSchedule leaders;
  final Pacemaker pacemaker;
  final LeafTree tree;
  final ForkDetector forkDetector = new ForkDetector(this);
  final OwnDoubleSignDetector own = new OwnDoubleSignDetector(this);
  final EpochEndTracker ending = new EpochEndTracker(this);
  private final List<PeerId> peers;
  private final DaCommittee daCommittee;
  private final PayloadKey.Kind kept;

  /** Whether this member broadcasts its own votes. Other members may be configured differently. */
  final boolean broadcastsVotes;

  /** The index of this node if it may sign, and otherwise empty. */
  OptionalInt self;

  /**
   * Present while the host keeps the replica from signing. Contains the value that {@link #self}
   * would have otherwise.
   */
  Optional<OptionalInt> signingHold = Optional.empty();

  /**
   * The safety record after all signing requests ({@code Effect.Attest}) emitted so far, with the
   * latest known certificates.
   */
  SafetyRecord record;

  /**
   * The highest view in which this member may have cast a commit vote, including before a restart
   * (C2).
   */
  View lastCommitView;

  /** Whether this member gives up its turns as leader; see {@link SlowLeaderSelfSkipPolicy}. */
  boolean standsBack;

  /**
   * The time from the start of the view to the last decision, if commit votes made that decision,
   * and otherwise {@code Long.MAX_VALUE}.
   */
  long commitNanos = Long.MAX_VALUE;

  long now;
  private BlockHeight highest = BlockHeight.GENESIS;
  private final Map<TimerKind, Long> timers = new EnumMap<>(TimerKind.class);
  private List<Effect> effects = new ArrayList<>();

  ReplicaState(ReplicaConfig config, Recovered recovered) {
    this.config = config;
    this.membership = config.membership();
    this.committee = membership.committee();
    this.memberIndex = committee.indexOf(config.self());
    this.broadcastsVotes =
        votesGoToEveryone() || committee.size() <= config.tuning().voteBroadcastLimit();
    this.self = config.votes() ? memberIndex : OptionalInt.empty();
    this.leaders = config.leaders();
    this.pacemaker = new Pacemaker(config.timing());
    this.daCommittee = membership.daCommittee();
    this.kept = kept();
    this.tree =
        new LeafTree(recovered.decided(), recovered.settled(), Limits.DETACHED_BLOCKS, kept);
    this.record = recovered.learnt();
    this.lastCommitView = recovered.record().highQc().view();
    this.peers = committee.members().stream().map(member -> member.key().toPeerId()).toList();
  }

  ReplicaStatus status(Optional<Homecoming> rejoining) {
    return new ReplicaStatus(
        view(),
        leader(),
        record,
        tree.decided(),
        certifiedHeight(),
        pacemaker.failedViews(),
        self.isPresent() && hasGivenUp(),
        maySign(),
        rejoining);
  }

  View view() {
    return pacemaker.view();
  }

  Epoch epoch() {
    return membership.epoch();
  }

  int leader() {
    return leaders.leader(view());
  }

  boolean leads(View view) {
    return self.isPresent() && self.getAsInt() == leaders.leader(view);
  }

  /** Whether this member leads the current view and has not proposed in it. */
  boolean hasYetToPropose() {
    return leads(view()) && view().isAfter(record.lastProposedView());
  }

  /**
   * Returns whether the last decided block is at most one leader rotation (one view per member)
   * old, not counting the view that has just ended.
   */
  boolean hasDecidedInLastRound() {
    return view().value() - tree.decided().view().value() <= committee.size() + 1;
  }

  /** Whether anything may be signed in this view. */
  boolean maySign() {
    View entered = View.max(view(), record.highQc().view().next()); // Valid before the start too.
    boolean above = entered.isAfter(record.silentUpTo());
    return self.isPresent() && (above || record.isFoundersTimeout(entered));
  }

  boolean isInEveryQuorum() {
    return memberIndex.isPresent() && committee.isInEveryQuorum(memberIndex.getAsInt());
  }

  /**
   * Returns whether every quorum needs this member, and its lock (highest QC) dates from before it
   * lost its safety record. Having been forced to rejoin without the others' help, it may then
   * still learn of certified blocks above the QC that its timeout reports (L7c).
   */
  boolean isRegainingLock() {
    return record.floor().isAfter(record.highQc().view().next()) && isInEveryQuorum();
  }

  /** Stops signing until {@link #endHold}. */
  void beginHold() {
    signingHold = Optional.of(self);
    self = OptionalInt.empty();
  }

  /**
   * Lifts the host's temporary ban on signing, and returns whether this member may now sign because
   * nothing else prevented it.
   */
  boolean endHold() {
    boolean signs = signingHold.filter(OptionalInt::isPresent).isPresent() && !ending.isKnown();
    signingHold = Optional.empty();
    return signs;
  }

  List<Block> lockedBlocks() {
    List<Block> locked = new ArrayList<>();
    Optional<Block> next = tree.block(record.highQc().leaf());
    while (next.isPresent() && !next.get().equals(tree.decided())) {
      locked.add(next.get());
      next = tree.block(next.get().leaf().parent());
    }
    return next.isPresent() ? locked : List.of();
  }

  /**
   * Returns whether this node has no evidence that the network has started. Checks the decided
   * height as well as the safety record, because a block can be decided without a QC in the record
   * (C5).
   */
  boolean knowsNoStart() {
    return record.knowsNoStart() && tree.decided().height().equals(BlockHeight.GENESIS);
  }

  /** Whether this member has timed out in this view, or may have before it lost its record. */
  boolean hasGivenUp() {
    return !view().isAfter(record.lastTimeoutView()) || !view().isAfter(record.floor());
  }

  private PayloadKey.Kind kept() {
    if (!dispersed()) {
      return PayloadKey.Kind.PAYLOAD;
    }
    return storesPayloads() ? PayloadKey.Kind.DISPERSED_PAYLOAD : PayloadKey.Kind.SHARE;
  }

  /** Whether payloads are dispersed, so that blocks are validated and decided without them. */
  boolean dispersed() {
    return config.genesis().availability().isDispersed();
  }

  /** Whether this node stores whole payloads. */
  boolean storesPayloads() {
    return daCommittee.contains(memberIndex.orElse(-1));
  }

  /** Whether a peer stores whole payloads. */
  boolean storesPayloads(PeerId peer) {
    return daCommittee.contains(member(peer).orElse(-1));
  }

  /** Whether the leader of a view stores whole payloads. */
  boolean leaderStoresPayloads(View of) {
    return daCommittee.contains(leaders.leader(of));
  }

  /** Whether this node keeps its share of a payload and not the payload. */
  boolean keepsShares() {
    return kept == PayloadKey.Kind.SHARE;
  }

  /** The recipients of this member's vote in a view. They always include the next leader. */
  Recipients votesGoTo(View view) {
    return broadcastsVotes
        ? Recipients.EVERYONE
        : Recipients.only(peer(leaders.leader(view.next())));
  }

  /** The recipients of this member's DA vote in a view. They always include the view's leader. */
  Recipients daVotesGoTo(View view) {
    return broadcastsVotes ? Recipients.EVERYONE : Recipients.only(peer(leaders.leader(view)));
  }

  boolean collectsDaVotes(View view) {
    return broadcastsVotes && self.isPresent() || leads(view);
  }

  boolean isForgotten(View view) {
    return view().value() - view.value() >= Limits.VIEW_MEMORY;
  }

  boolean isBeyondWindow(View view) {
    return view.value() - view().value() > config.rules().viewWindow();
  }

  /** Whether all members broadcast their votes, so that no certificate has to be passed on. */
  boolean votesGoToEveryone() {
    return committee.size() <= Limits.VOTE_TO_EVERYONE_MEMBERS;
  }

  /**
   * Whether this node is among the few that {@link ResponderSubsetSelector} picks for this attempt
   * at a task that any member could do, such as answering a lagging peer.
   */
  boolean isResponder(long task, int attempt) {
    return ResponderSubsetSelector.include(committee.size(), memberIndex.orElse(-1), task, attempt);
  }

  /** Checks a verified certificate for a fork, and for an unrecorded signature of this member. */
  void witness(QuorumCertificate qc) {
    forkDetector.onCertificate(qc);
    own.check(qc);
  }

  /**
   * Checks a verified timeout certificate for an unrecorded signature of this member, and records
   * it as possible evidence of a fork.
   */
  void witness(TimeoutCertificate tc) {
    forkDetector.onCertificate(tc);
    own.check(tc);
  }

  PeerId peer(int member) {
    return peers.get(member);
  }

  OptionalInt member(PeerId peer) {
    int index = indexOf(peer);
    return index < 0 ? OptionalInt.empty() : OptionalInt.of(index);
  }

  /** Returns a peer's index in the committee, like {@link #member}, but -1 for a non-member. */
  int indexOf(PeerId peer) {
    return peers.indexOf(peer);
  }

  boolean isSelf(PeerId peer) {
    return peer.equals(config.self().toPeerId());
  }

  /** Returns a lower bound on the network's height. A block may arrive after its certificate. */
  BlockHeight certifiedHeight() {
    BlockHeight decided = tree.decided().height();
    Optional<BlockHeight> certified = tree.block(record.highQc().leaf()).map(Block::height);
    highest = certified.filter(height -> height.isAfter(highest)).orElse(highest);
    if (ending.isKnown() && ending.end().orElseThrow().block().height().isAfter(highest)) {
      highest = ending.end().orElseThrow().block().height();
    }
    return decided.isAfter(highest) ? decided : highest;
  }

  /** The timeout certificate that opened this view, if one did. */
  Optional<TimeoutCertificate> openingTc() {
    return record.highTc().filter(tc -> view().follows(tc.view()));
  }

  /**
   * Restores a block that was stored before this start. Its payload is only in the log, so another
   * block with the same payload must obtain it again.
   */
  void restore(Recovered.Undecided stored) {
    tree.insert(stored.block(), stored.justify())
        .ifPresent(entry -> {
          entry.stored();
          if (stored.available()) {
            entry.holdPayload();
          }
        });
  }

  /** Remembers a block, and hands it to the log if its payload is held already. */
  Optional<Entry> insert(Block block, QuorumCertificate justify) {
    Optional<Entry> added = tree.insert(block, justify);
    // Apply the highest QC to the tree again: it may have arrived before its block, and in an idle
    // network no child block will carry it.
    tree.certify(record.highQc());
    added.filter(Entry::payloadHeld).ifPresent(this::store);
    return added;
  }

  /** Records that a block's payload, or this node's share of it, is held. */
  void markAvailable(View view, BlockHeader header) {
    markAvailable(view, kept.of(header));
  }

  /** Asks the application to build a block on this parent. */
  void build(View view, Block parent) {
    emit(new Effect.Build(view, parent, buildNanos()));
  }

  /** The time that an application has to build a block. */
  long buildNanos() {
    return pacemaker.timeoutNanos() / 4;
  }

  /** Returns the highest quorum certificate, and the highest timeout certificate if it is later. */
  Certificates certificates() {
    QuorumCertificate highQc = record.highQc();
    return new Certificates(highQc, record.highTc().filter(tc -> tc.view().isAfter(highQc.view())));
  }

  /**
   * Returns a certificates message with the epoch's root certificate in place of the highest QC.
   * That keeps the message short, because the root certificate has no signatures.
   */
  Certificates rootCertificateAnd(Optional<TimeoutCertificate> tc) {
    return new Certificates(membership.rootCertificate(), tc);
  }

  /** Records the payload of this member's block as held, and sends it. */
  void disseminate(View view, BlockHeader header) {
    markAvailable(view, header);
    emit(new Effect.Disseminate(view, header.payloadCommitment()));
  }

  void markAvailable(Input.PayloadAvailable payload) {
    PayloadKey key =
        new PayloadKey(
            payload.commitment(), payload.vid(), payload.length(), payload.transactions());
    markAvailable(
        payload.view(), dispersed() ? key : PayloadKey.ofAnySize(payload.commitment(), Hash.ZERO));
  }

  void markAvailable(Input.ShareAvailable share) {
    markAvailable(share.view(), PayloadKey.ofAnySize(Hash.ZERO, share.vid()));
  }

  /** Records that a payload or share is held, and stores the blocks that waited for it. */
  private void markAvailable(View view, PayloadKey key) {
    tree.payloadHeld(view, key).forEach(this::store);
  }

  /**
   * With dispersal, stores certified blocks even without their payloads. Peers request these
   * blocks, which must survive the loss of the few nodes that hold payloads.
   */
  void storeCertified() {
    if (dispersed()) {
      for (Entry entry : tree.entries()) {
        if (!entry.isStored() && entry.certificate().isPresent()) {
          store(entry);
        }
      }
    }
  }

  /** Passes a block to the log, with its payload or share if that is held. */
  void store(Entry entry) {
    entry.stored();
    boolean complete = !dispersed() || entry.payloadHeld();
    emit(new Effect.StoreBlock(entry.block(), Optional.of(entry.justify()), complete));
  }

  void attest(SafetyRecord after, Unsigned statement, Recipients to) {
    record = after;
    emit(new Effect.Attest(after, statement, to));
  }

  void send(Recipients to, Message message) {
    emit(new Effect.Send(to, message));
  }

  /** Sets a timer. Emits no effect if its time is unchanged. */
  void setTimer(TimerKind timer, long atNanos) {
    Long armed = timers.put(timer, atNanos);
    if (armed == null || armed != atNanos) {
      emit(new Effect.SetTimer(timer, atNanos));
    }
  }

  void cancelTimer(TimerKind timer) {
    if (timers.remove(timer) != null) {
      emit(new Effect.CancelTimer(timer));
    }
  }

  /** Returns whether a fired timer is still set and has expired, and clears it if so. */
  boolean isDue(TimerKind timer) {
    Long armed = timers.get(timer);
    if (armed != null && armed > now) {
      emit(new Effect.SetTimer(timer, armed));
      return false;
    }
    return timers.remove(timer) != null;
  }

  void trace(TraceEvent event) {
    emit(new Effect.Trace(event));
  }

  void emit(Effect effect) {
    effects.add(effect);
  }

  List<Effect> takeEffects() {
    List<Effect> taken = effects;
    effects = new ArrayList<>();
    return taken;
  }
}
