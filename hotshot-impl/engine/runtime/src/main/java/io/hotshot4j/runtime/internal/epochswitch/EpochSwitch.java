package io.hotshot4j.runtime.internal.epochswitch;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.Recovered;
import io.hotshot4j.core.Replica;
import io.hotshot4j.core.ReplicaConfig;
import io.hotshot4j.core.Tuning;
import io.hotshot4j.core.internal.ResponderSubsetSelector;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.runtime.internal.application.PayloadValidationPolicy;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.handover.DataHandoverAckCollector;
import io.hotshot4j.runtime.internal.handover.PastPayloadTakeover;
import io.hotshot4j.runtime.internal.loop.ComponentNotification;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.start.SecondBootstrapDetector;
import io.hotshot4j.runtime.internal.verify.EpochChangeMessageSink;
import io.hotshot4j.runtime.internal.verify.EpochContext;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.runtime.internal.wire.PayloadStorageReceipt;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Replaces the replica when the durable chain has reached another epoch, and dispatches the peers'
 * messages about epochs. On the replica thread unless stated otherwise.
 */
public final class EpochSwitch implements EpochChangeMessageSink {
  private static final long FIRST_REPEAT_NANOS = 250_000_000L;
  private static final long MAX_REPEAT_NANOS = 8_000_000_000L;
  private static final String EARLIER_EPOCH = "it has not caught up with the latest epoch";
  private static final String NOT_CONNECTED = "it is not connected to a quorum of the members";

  private final NodeContext node;
  private final EpochTable epochs;
  private final ReplicaLoop loop;
  private final SafetyGuard guard;
  private final PendingEpochChangeTracker change;
  private final SecondBootstrapDetector bootstrapDetector;
  private final NonMemberFreshnessCheck freshness;
  private final DataHandoverAckCollector handover;
  private final PastPayloadTakeover takeover;

  /**
   * The height of a snapshot from a later epoch that the chain is about to restart at. Empty once
   * that epoch has begun.
   */
  private Optional<BlockHeight> jump = Optional.empty();

  private boolean endsAdded;

  public EpochSwitch(
      NodeContext node,
      ReplicaLoop loop,
      SafetyGuard guard,
      PendingEpochChangeTracker change,
      DataHandoverAckCollector handover,
      PastPayloadTakeover takeover) {
    this.node = node;
    this.epochs = node.epochs();
    this.loop = loop;
    this.guard = guard;
    this.change = change;
    this.bootstrapDetector = new SecondBootstrapDetector(node, guard, loop.timers());
    this.freshness = new NonMemberFreshnessCheck(node, loop, change);
    this.handover = handover;
    this.takeover = takeover;
    epochs.onEnd(_ -> onEndAdded());
  }

  /**
   * Creates the replica of the current epoch. {@code SafetyGuard.enter} must have been called for
   * that epoch.
   */
  public static Replica newReplica(NodeContext node, SafetyGuard guard, Recovered stored) {
    NodeComponents components = node.components();
    EpochContext current = node.epochs().current();
    Membership membership = current.membership();
    Recovered recovered = stored.in(membership, guard, node.scheduling()::nonce);
    current.certificates().trust(recovered.record().highQc());
    ReplicaConfig config =
        ReplicaConfig.of(
            membership,
            components.self(),
            current.isSupported() && guard.maySignIn(membership.epoch()),
            components.options().timing(),
            components.crypto().quorums());
    Tuning tuning =
        new Tuning(
            components.voting().broadcastLimit(),
            components.pacing().spacing(),
            components.pacing().trailingBlock(),
            components.application().validationSpread(),
            new PayloadValidationPolicy(components.application(), node.epochs().history()));
    return new Replica(
        (components.voting().commitVotes() ? config.withCommitVotes() : config).withTuning(tuning),
        recovered);
  }

  /** Gives the current replica its first inputs. */
  public void start() {
    EpochContext current = epochs.current();
    if (!current.isSupported()) {
      loop.retire();
      node.reporter().versionUnknown(current.membership());
    } else {
      reportVoting(current.membership());
      passOnEnd();
    }
    // Send the previous epoch's end before starting the replica, so that no peer gets a message
    // of an epoch that it cannot know yet.
    repeatEnd(current.membership(), new Backoff(FIRST_REPEAT_NANOS, MAX_REPEAT_NANOS), 0);
    loop.step(new Input.Started());
    handover.onEpochBegun();
    takeover.onEpochBegun();
    freshness.onEpochBegun();
  }

  private void reportVoting(Membership membership) {
    NodeComponents own = node.components();
    if (membership.domain().hasCommitVotes()) {
      Committee committee = membership.committee();
      committee
          .indexOf(own.self())
          .ifPresent(self -> node.reporter().info(own.voting().describe(committee, self)));
    }
  }

  /**
   * Schedules the switch to a new replica if the block after {@code last}, the last durable one,
   * belongs to another epoch.
   */
  public void onDurable(Block last, CommitProof proof) {
    if (!EpochTable.after(last).equals(epochs.current().epoch())) {
      loop.execute(() -> begin(last, proof));
    }
  }

  /** Retires the replica, because the chain is about to restart at this block of a later epoch. */
  public void jumpTo(Block block) {
    jump = Optional.of(block.height());
    loop.retire();
  }

  /** Returns whether the replica is done and the next one has not begun. */
  public boolean isSwitching() {
    return jump.isPresent() || epochs.current().membership().isEndedBy(loop.status().decided());
  }

  private void begin(Block last, CommitProof proof) {
    if (jump.filter(height -> height.isAfter(last.height())).isPresent()) {
      return;
    }
    jump = Optional.empty();
    EpochEnd.of(last, proof).ifPresent(epochs::addDecided);
    Committee before = epochs.current().membership().committee();
    epochs.enter(EpochTable.after(last));
    EpochContext current = epochs.current();
    before.members().stream()
        .map(Member::key)
        .filter(key -> current.membership().committee().indexOf(key).isEmpty())
        .forEach(node.components().crypto().verifier()::forget);
    guard.enter(current.membership(), epochs::endView);
    var stored =
        new Recovered(guard.record(), last, Optional.of(proof), List.of(), Optional.empty());
    Replica previous = loop.replace(newReplica(node, guard, stored));
    node.net().members().update();
    node.reporter().epochBegun(current.membership(), node.isMember());
    loop.dispatch(new ComponentNotification.EpochEntered(current));
    start();
    for (PeerId member : current.peers()) {
      if (node.net().peers().isPresent(member)) {
        loop.step(new Input.PeerChanged(member, true));
      }
    }
    loop.step(new Input.EpochBegun(previous));
    change.onEpochBegun();
  }

  /**
   * Retransmits the end of the previous epoch to the old and the new committee until a block of
   * this epoch is certified.
   */
  private void repeatEnd(Membership membership, Backoff pauses, int attempt) {
    Epoch ended = membership.root().leaf().epoch();
    if (ended.equals(membership.epoch())
        || !epochs.latest().equals(membership.epoch())
        || hasCertified()) {
      return;
    }
    PublicKey self = node.components().self();
    if (node.isMember() || epochs.parts(ended).membership().committee().indexOf(self).isPresent()) {
      if (isResponder(membership, ended.value(), attempt)) {
        node.net().ends().broadcast(ended);
      }
      loop.after(pauses.next(), () -> repeatEnd(membership, pauses, attempt + 1));
    }
  }

  /**
   * Returns whether this node is among the few members chosen to send the proof of an epoch's end.
   * {@code task} and {@code attempt} seed the choice. A member that has just left uses its index in
   * the previous committee, because it may be the only one that knows the epoch's end.
   */
  private boolean isResponder(Membership membership, long task, int attempt) {
    PublicKey self = node.components().self();
    Committee members =
        membership.committee().indexOf(self).isPresent()
            ? membership.committee()
            : epochs.parts(membership.root().leaf().epoch()).membership().committee();
    return ResponderSubsetSelector.include(
        members.size(), members.indexOf(self).orElse(-1), task, attempt);
  }

  /** Returns whether the committee of the replica's epoch has certified a block. Any thread. */
  private boolean hasCertified() {
    return loop.status().record().highQc().signers().size() > 0;
  }

  /**
   * Schedules one task that passes the epoch's end to the replica. The task is deferred because the
   * replica may be in the middle of a step, and more ends may be added at once.
   */
  private void onEndAdded() {
    if (!endsAdded) {
      endsAdded = true;
      loop.execute(() -> {
        endsAdded = false;
        passOnEnd();
      });
    }
  }

  private void passOnEnd() {
    Committee latest = epochs.history().latest().committee();
    epochs
        .history()
        .end(epochs.current().epoch())
        .filter(_ -> loop.takesInputs())
        .ifPresent(end -> {
          bootstrapDetector.requireEndInChain(end, loop::knows);
          loop.step(new Input.EndReceived(end, latest, node.net().peers().present()));
        });
  }

  @Override
  public void onEpochSeen(PeerId from, Epoch epoch) {
    // A lagging peer's message of an old epoch may reach every member. So that not all of them
    // answer, only a few do, chosen anew each second.
    long task = from.hashCode() + node.nanoTime() / 1_000_000_000L;
    if (epoch.compareTo(epochs.latest()) > 0
        || isResponder(epochs.current().membership(), task, 0)) {
      node.net().ends().onEpochSeen(from, epoch);
    }
  }

  @Override
  public void onEpochMessage(PeerId from, EpochChangeMessage message) {
    switch (message) {
      case EpochChangeMessage.Ends ends -> {
        bootstrapDetector.compareFirstEnds(from, ends);
        freshness.onEnds(from, ends);
        if (ends.pieces().isEmpty()) {
          node.net().roundTrips().onPeer(from);
        }
        node.net().ends().onEnds(from, ends);
      }
      case EpochChangeMessage.EndsRequest request ->
          node.net().ends().answer(from, request).ifPresent(answer -> send(from, request, answer));
      case EpochChangeMessage.Ready ready when PayloadStorageReceipt.isIn(ready) ->
          PayloadStorageReceipt.of(ready).ifPresent(receipt -> onReceipt(from, receipt));
      case EpochChangeMessage.Ready ready -> {
        onEpochSeen(from, new Epoch(Math.max(0, ready.next().value() - 1)));
        change.onReady(from, ready);
      }
    }
  }

  /**
   * Sends the answer to a request for epoch ends. A peer that already knows all ends first gets the
   * highest certificate. From that, a genesis member that has lost its storage learns that the
   * network exists, and an observer learns how far to catch up. A member that may be out of date
   * itself does not confirm that there are no more ends.
   */
  private void send(
      PeerId to, EpochChangeMessage.EndsRequest request, EpochChangeMessage.Ends answer) {
    if (request.from().equals(epochs.latest()) && hasCertified()) {
      QuorumCertificate highQc = loop.status().record().highQc();
      node.net().outbound().send(to, new Certificates(highQc, Optional.empty()));
    }
    node.net()
        .outbound()
        .send(Recipients.only(to), freshness.mayConfirm() ? answer : answer.unconfirmed());
  }

  private void onReceipt(PeerId from, PayloadStorageReceipt receipt) {
    if (receipt.isRequest()) {
      takeover.onRequest(from, receipt);
    } else {
      handover.onReceipt(from, receipt);
    }
  }

  @Override
  public void onReportRequest(PeerId from) {
    change.onReportRequest(from);
    freshness.onReportRequest(from);
  }

  /** Handles the transport's report that a peer has connected or disconnected. */
  public void onPeer(PeerId peer, boolean present) {
    change.onPeer(peer, present);
    node.net().roundTrips().onPeer(peer);
    bootstrapDetector.onPeer(peer, present);
    freshness.onPeer(peer, present);
    if (present) {
      handover.onPresent(peer);
    }
    if (present && !hasCertified()) {
      node.probe(peer); // In the other case, the replica has sent the peer a certificate.
    }
  }

  /**
   * Returns why this node's epoch and applied state may be older than the network's, or empty if it
   * has caught up. Any thread.
   */
  public Optional<String> staleReason(NodeReadiness compared) {
    if (!epochs.current().epoch().equals(epochs.latest())) {
      return Optional.of(EARLIER_EPOCH);
    }
    if (!epochs.current().isSupported()) {
      return Optional.of("its release does not implement the network's protocol version");
    }
    return switch (compared.reason()) {
      case NOT_RUNNING, CATCHING_UP -> lag(compared);
      case REJOINING ->
          Optional.of("it is rejoining, as after a restore or the loss of its safety record");
      case NOT_CONNECTED -> Optional.of(NOT_CONNECTED);
      case PROGRESS_UNKNOWN -> Optional.of("it has not learned how far the network is yet");
      default -> freshness.doubt();
    };
  }

  private static Optional<String> lag(NodeReadiness compared) {
    return switch (compared.reason()) {
      case NOT_RUNNING -> Optional.of("it is not running");
      case CATCHING_UP -> Optional.of("it is catching up");
      default -> Optional.empty();
    };
  }

  /**
   * Returns the status. Any thread.
   *
   * @param compared gives the node's readiness from comparing it with the other nodes
   */
  public EpochStatus status(Supplier<NodeReadiness> compared) {
    // Read first the epoch that a quorum has confirmed as the latest, so that the other values are
    // at least as recent.
    Optional<Epoch> confirmed = freshness.confirmedEpoch();
    QuorumCertificate highQc = loop.status().record().highQc();
    EpochContext current = epochs.parts(highQc.epoch());
    Optional<EpochStatus.Change> due = change.status();
    return new Status(
        current.membership(),
        due,
        neededFor(current.membership(), highQc, due, confirmed)
            .or(() -> lag(compared.get()))
            .or(node.components().epochSettings().reasonToStay()),
        unreachable(current.membership().committee(), due),
        current.isSupported(),
        node.reporter().decidedByCommitVotes());
  }

  private List<PublicKey> unreachable(Committee current, Optional<EpochStatus.Change> due) {
    Set<PeerId> present = node.net().peers().present();
    return Stream.concat(Stream.of(current), due.map(EpochStatus.Change::committee).stream())
        .flatMap(committee -> committee.members().stream())
        .map(Member::key)
        .filter(key -> !present.contains(key.toPeerId()) && !key.equals(node.components().self()))
        .distinct()
        .toList();
  }

  private Optional<String> neededFor(
      Membership current,
      QuorumCertificate highQc,
      Optional<EpochStatus.Change> due,
      Optional<Epoch> confirmed) {
    PublicKey self = node.components().self();
    if (current.committee().indexOf(self).isPresent()) {
      return Optional.of("it is a member");
    }
    if (due.filter(each -> each.committee().indexOf(self).isPresent()).isPresent()) {
      return Optional.of("the change that is due names it");
    }
    if (!current.epoch().equals(epochs.latest())) {
      return Optional.of(EARLIER_EPOCH);
    }
    if (!epochs.current().isSupported()) {
      return Optional.of(
          "it cannot verify that the new members have taken over, because its release lacks their protocol version; upgrade it");
    }
    if (highQc.signers().size() == 0) {
      return Optional.of("the current members have not certified a block yet");
    }
    if (!node.net().connection().isConnected()) {
      return Optional.of(NOT_CONNECTED);
    }
    if (!confirmed.equals(Optional.of(current.epoch()))) {
      return Optional.of(NonMemberFreshnessCheck.UNCONFIRMED);
    }
    return handover.obstacle(current.epoch());
  }

  private record Status(
      Membership membership,
      Optional<Change> change,
      Optional<String> neededFor,
      List<PublicKey> unreachable,
      boolean isSupported,
      long decidedByCommitVotes)
      implements EpochStatus {
    @Override
    public boolean mayLeave() {
      return neededFor.isEmpty();
    }
  }
}
