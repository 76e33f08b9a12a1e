package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.runtime.internal.blocklog.BlockLogWriter;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.context.ViewsAbandonedByRecovery;
import io.hotshot4j.runtime.internal.loop.ComponentNotification;
import io.hotshot4j.runtime.internal.loop.InboxBackpressureGate;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.verify.EpochContext;
import io.hotshot4j.runtime.internal.verify.VerifyingInbox;
import io.hotshot4j.support.internal.text.FailureText;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Starts the components that {@link CompositionRoot} has created, and connects the replica's loop
 * to them.
 */
final class EngineCoordinator implements ReplicaLoop.Handler {
  private final NodeContext node;
  private final CompositionRoot.Base base;
  private final CompositionRoot.Applying applying;
  private final CompositionRoot.Consensus consensus;
  private final ReplicaLoop loop;
  private final InboxBackpressureGate backpressure;

  EngineCoordinator(
      NodeContext node,
      CompositionRoot.Base base,
      CompositionRoot.Applying applying,
      CompositionRoot.Consensus consensus) {
    this.node = node;
    this.base = base;
    this.applying = applying;
    this.consensus = consensus;
    this.loop = base.loop;
    this.backpressure = new InboxBackpressureGate(this::tooMuchWork, node.reporter()::trouble);
  }

  /**
   * Replays what the application has missed, then joins the network. It joins earlier if the replay
   * needs a block from other members.
   */
  void start() {
    CompletableFuture<Void> replayed = applying.applied.replayed();
    Block last = base.log.last();
    if (replayed.isDone()) {
      applying.cursor.onStateAfter(last);
    } else {
      base.applicationLane.execute(() -> applying.cursor.resume(last.height()));
      awaitReplay(CompletableFuture.anyOf(replayed, base.repairRequests.needed()));
    }
    base.startup
        .listener()
        .listen(
            new InboundFrameAdmission(
                node.net(), consensus.snapshotSync, verifyingInbox(), loop, applying.readiness));
    node.onClose(loop::close);
    node.onClose(node.net().outbound()::close);
    loop.start(this);
    awaitReplay(replayed);
    base.recentDecisions.fetchUnreadable(base.repairRequests);
    applying.mode.start().run();
    applying.history.start();
    base.repairRequests.watch(base.log, node::nanoTime, applying.mode.scanner());
    if (!node.lifecycle().running()) {
      throw node.lifecycle().startFailure();
    }
  }

  private void awaitReplay(CompletableFuture<?> step) {
    try {
      node.scheduling().await(CompletableFuture.anyOf(step, node.lifecycle().failure()));
    } catch (CompletionException e) {
      throw FailureText.explained(
          "The application failed while replaying the blocks it had missed", e.getCause());
    }
  }

  @Override
  public void onEffect(Effect effect) {
    consensus.effects.execute(effect);
  }

  @Override
  public VerifyingInbox verifyingInbox() {
    return consensus.verifyingInbox;
  }

  @Override
  public void onStart() {
    consensus.epochSwitch.start();
    base.handover.update();
  }

  @Override
  public void onEvent(ComponentNotification event) {
    switch (event) {
      case ComponentNotification.ForwardsRepeated _ -> applying.application.onForwardsRepeated();
      case ComponentNotification.EpochEntered entered -> onEpoch(entered.epoch());
      case ComponentNotification.StateDiscarded discarded ->
          consensus.effects.validateAgain(discarded.block());
      case ComponentNotification.PayloadRetrieved retrieved ->
          consensus.logWriter.supplement(retrieved.whole(), retrieved.then());
      case ComponentNotification.PayloadStored stored ->
          base.applicationLane.execute(
              () -> applying.cursor.onLate(stored.block(), stored.payload()));
      case ComponentNotification.BlockUnreadable unreadable -> consensus.repair.begin(unreadable);
    }
  }

  private void onEpoch(EpochContext next) {
    Membership membership = next.membership();
    node.reporter().setCommittee(membership.committee());
    base.memory.begin(next.assignment(), membership.limits());
    applying.application.begin(membership, next.assignment().self());
    base.forwarder.onEpoch(next);
    base.slowMember.clear();
    base.attestations.begin(membership);
    consensus.effects.begin(membership.root().view());
    base.startup.listener().subscribe();
  }

  @Override
  public void onPeer(Input.PeerChanged change) {
    consensus.epochSwitch.onPeer(change.peer(), change.present());
  }

  /**
   * Returns whether the loop may take messages. They wait under backpressure, and during an epoch
   * switch until the next epoch's replica runs.
   */
  @Override
  public boolean isOpen() {
    boolean switching = consensus.epochSwitch.isSwitching();
    node.epochs().setSwitching(switching);
    return !switching && backpressure.isOpen();
  }

  private Optional<String> tooMuchWork() {
    BlockLogWriter logWriter = consensus.logWriter;
    if (consensus.repair.isOverdue()
        && logWriter.waitsAtOrBelow(loop.status().decided().height())) {
      // Stops taking messages, because decided blocks pile up in memory until a snapshot replaces
      // an unreadable block below them.
      return Optional.of("decided blocks are waiting for a snapshot");
    }
    return InboxBackpressureGate.objection(
        logWriter.isFull(), base.attestations.lane().size(), base.applicationLane.size());
  }

  @Override
  public boolean intercepts(Input input) {
    if (!(input instanceof Input.Received received)) {
      return false;
    }
    Message message = received.message().message();
    switch (message) {
      case Proposal proposal -> base.period.onProposal(proposal);
      case Certificates _ -> {
        View view = loop.status().view();
        Membership epoch = node.epochs().current().membership();
        if (epoch.leader(view).key().toPeerId().equals(received.message().from())) {
          applying.application.onHeartbeat(view);
        }
      }
      case ViewMessage _, PayloadMessage _, RequestMessage _, ResponseMessage _ -> {}
    }
    return isForRecovery(message);
  }

  private boolean isForRecovery(Message message) {
    ReplicaStatus status = loop.status();
    if (message instanceof RangeResponse range) {
      return range
          .proof()
          .filter(proof ->
              !status.decided().height().isAfter(proof.subject().height())
                  && ViewsAbandonedByRecovery.isGivenUp(proof.childQc().view(), node, status))
          .isPresent();
    }
    Optional<ViewsAbandonedByRecovery> lost =
        ViewsAbandonedByRecovery.of(status.record(), status.decided(), node.start().recovery());
    return lost.isPresent()
        && (lost.get().appearIn(message)
            || consensus.recovery.filter(it -> it.takes(message)).isPresent());
  }

  /**
   * Returns how many blocks a member that is far behind lets pass before it asks for a wait again:
   * none while commit votes decide the blocks, and otherwise ten rounds, which costs as much as the
   * wait for a silent leader in each.
   */
  private int farBlocks() {
    return loop.status().certifiedHeight().isAfter(loop.status().decided().height())
        ? 10 * node.epochs().current().membership().committee().size()
        : 0;
  }

  @Override
  public void afterTurn() {
    base.forwarder.onDecided(loop.status().decided().height());
    boolean lacksState = applying.lacksStateAt(loop.status().decided().height());
    boolean isStuck = base.attestations.isStuck();
    loop.setOwnDelay(
        node.steps().delays().longest().nanos(),
        !isStuck && !lacksState,
        !isStuck
            && (lacksState
                ? applying.votes.asksForWait(farBlocks())
                : base.slowMember.needsTurn()));
    SafetyRecord record = loop.status().record();
    node.net().roundTrips().onProgress(record.lastVotedView(), record.highQc().view());
    node.net()
        .roundTrips()
        .flush(
            at -> loop.timers().set(at, () -> {}), nanos -> loop.step(new Input.RoundTrip(nanos)));
    base.forwarder.setAbility(!lacksState, !(lacksState && applying.votes.staysBehind()));
    base.forwarder.flush(loop::step, loop.timers());
    applying.readiness.onReplica(loop.status(), loop.knowsCertifiedBlock());
    if (!loop.status().signs()) {
      applying.readiness.takeAdvice().ifPresent(node.reporter()::info);
    }
  }
}
