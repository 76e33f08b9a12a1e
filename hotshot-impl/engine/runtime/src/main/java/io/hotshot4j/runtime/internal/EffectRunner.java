package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.StepListener.Step;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.runtime.internal.application.ApplicationLane;
import io.hotshot4j.runtime.internal.application.EmptyBlocksAfterDaFailure;
import io.hotshot4j.runtime.internal.application.LargePayloadSendBackoff;
import io.hotshot4j.runtime.internal.application.PendingBuild;
import io.hotshot4j.runtime.internal.blocklog.BlockLogWriter;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.epoch.EpochSettings.Checkpoint;
import io.hotshot4j.runtime.internal.event.StepTimer;
import io.hotshot4j.runtime.internal.forwarding.TransactionForwarder;
import io.hotshot4j.runtime.internal.health.SkippedLeaderTurnMonitor;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.loop.Timers;
import io.hotshot4j.runtime.internal.loop.VoteBackpressure;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.repair.SnapshotSync;
import io.hotshot4j.runtime.internal.signing.AttestationSender;
import io.hotshot4j.runtime.internal.start.SafetyRollbackDetector;
import io.hotshot4j.runtime.internal.verify.ReplicaConsensusPosition;
import io.hotshot4j.runtime.internal.verify.ReplicaWorkItem;
import io.hotshot4j.support.internal.time.Backoff;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Executes the replica's effects. On the replica thread. */
final class EffectRunner {

  private static final long FIRST_RETRY_NANOS = 1_000_000_000L;
  private static final long MAX_RETRY_NANOS = 32 * FIRST_RETRY_NANOS;

  /**
   * How long the decision of an empty block waits to be written, so that it shares one disk sync
   * with the next decision.
   */
  private static final long MAX_DEFERRAL_NANOS = 50_000_000L;

  /**
   * The minimum time from the start of a build to the proposal, if the application has failed to
   * build a block and the parent is empty. It keeps failing leaders from racing through views.
   */
  private static final long FAILED_DRAFT_NANOS = 250_000_000L;

  private final NodeContext node;
  private final ReplicaLoop loop;
  private final PayloadAndShareCache memory;
  private final ApplicationLane application;
  private final VoteBackpressure votes;
  private final BlockLogWriter logWriter;
  private final TransactionForwarder forwarder;
  private final SkippedLeaderTurnMonitor slownessMonitor;
  private final BiConsumer<View, Payload> disseminator;
  private final AttestationSender attestationSender;
  private final SnapshotSync snapshotSync;
  private final EmptyBlocksAfterDaFailure attempts;
  private final LargePayloadSendBackoff dispersals;

  private View currentView;
  private StepTimer.Span viewSpan = StepTimer.Span.NONE;
  private Timers.@Nullable Timer flush;

  /** The build in progress, if any. */
  private @Nullable Building building;

  private record Building(
      Effect.Build effect, PendingBuild work, long beganNanos, Timers.Timer timer) {}

  /** The last payload whose sending this leader has delayed. It is kept until its view ends. */
  private @Nullable Held held;

  private record Held(View view, Timers.Timer timer) {}

  EffectRunner(
      NodeContext node,
      ReplicaLoop loop,
      PayloadAndShareCache memory,
      ApplicationLane application,
      VoteBackpressure votes,
      BlockLogWriter logWriter,
      TransactionForwarder forwarder,
      SkippedLeaderTurnMonitor slownessMonitor,
      BiConsumer<View, Payload> disseminator,
      AttestationSender attestationSender,
      SnapshotSync snapshotSync) {
    this.node = node;
    this.loop = loop;
    this.memory = memory;
    this.application = application;
    this.votes = votes;
    this.logWriter = logWriter;
    this.forwarder = forwarder;
    this.slownessMonitor = slownessMonitor;
    this.disseminator = disseminator;
    this.attestationSender = attestationSender;
    this.snapshotSync = snapshotSync;
    this.currentView = node.epochs().current().membership().root().view();
    this.attempts =
        new EmptyBlocksAfterDaFailure(
            node.components().options().timing().viewTimeout(), node::nanoTime);
    this.dispersals = new LargePayloadSendBackoff(node::nanoTime);
  }

  /** Begins another epoch, and drops the build of the previous one. */
  void begin(View root) {
    currentView = root;
    attempts.reset();
    dispersals.reset();
    dropHeldPayload();
    abandonBuild();
  }

  /** Executes one effect. */
  void execute(Effect effect) {
    switch (effect) {
      case Effect.Attest attest -> attestationSender.lane().attest(attest);
      case Effect.Return back -> attestationSender.lane().rejoin(back);
      case Effect.Send send -> onSend(send);
      case Effect.Disseminate payload -> onDisseminate(payload);
      case Effect.StoreBlock store -> onStoreBlock(store);
      case Effect.Build wanted -> onBuild(wanted);
      case Effect.Validate validate -> onValidate(validate);
      case Effect.Decide decide -> onDecide(decide);
      case Effect.SeekSnapshot seek -> snapshotSync.seek(seek.decided());
      case Effect.Redeliver again -> onRedeliver(again);
      case Effect.SetTimer set -> onSetTimer(set);
      case Effect.CancelTimer cancel -> loop.timers().cancel(cancel.timer());
      case Effect.NextProposer next -> onNextProposer(next);
      case Effect.Trace trace ->
          node.reporter().trace(trace.event(), node.epochs().current().membership().domain());
      case Effect.TrustQc trust -> node.epochs().current().certificates().trust(trust.qc());
      case Effect.EnterView entered -> onEnterView(entered);
      case Effect.StandBack _ -> slownessMonitor.onStoodBack();
      case Effect.Overdue _ -> node.net().roundTrips().onOverdue();
      case Effect.Overrun _ -> application.onOverrun();
      case Effect.Halt halt ->
          node.fail(SafetyRollbackDetector.found(halt.statement(), halt.view(), halt.recorded()));
      case Effect.EndEpoch ending -> node.epochs().addDecided(ending.end());
    }
  }

  private void onSend(Effect.Send effect) {
    switch (effect.message()) {
      case RangeRequest range when effect.to() instanceof Recipients.Only to ->
          logWriter.whenWritten(to, () -> node.net().askForRange(to.peer(), range));
      case ReportRequest _ when !hasReachedCheckpoint() -> {}
      case ViewMessage _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ ->
          node.net().outbound().send(effect.to(), effect.message());
    }
  }

  /**
   * Returns whether the decided height has reached the trusted checkpoint, if there is one. Until
   * then, a node without a safety record must not ask the members for their highest views: they may
   * be former members, who could mislead it about the views in which it may sign.
   */
  private boolean hasReachedCheckpoint() {
    BlockHeight decided = loop.status().decided().height();
    return node.components()
        .epochSettings()
        .checkpoint()
        .filter(each -> each.height().isAfter(decided))
        .isEmpty();
  }

  private void onDisseminate(Effect.Disseminate effect) {
    Payload payload =
        memory
            .find(effect.payload())
            .orElseThrow(() -> new IllegalStateException("No payload is in memory for " + effect));
    int bytes = payload.encoded().length();
    forwarder.window().onSent(effect.view(), bytes);
    if (memory.assignment().isDispersed()) {
      attempts.onSent(effect.view(), bytes);
    }
    long delay = dispersals.nanos(bytes);
    Runnable disperse =
        () -> {
          disseminator.accept(effect.view(), payload);
          dispersals.onSent(effect.view(), bytes, delay);
        };
    if (delay == 0) {
      disperse.run();
    } else {
      dropHeldPayload();
      held = new Held(effect.view(), loop.timers().set(node.nanoTime() + delay, disperse));
    }
  }

  private void dropHeldPayload() {
    if (held != null) {
      loop.timers().cancel(held.timer());
      held = null;
    }
  }

  private void onStoreBlock(Effect.StoreBlock effect) {
    node.parents().add(effect.block().leaf());
    node.steps().delays().onStored(effect.block().header().payloadLength());
    logWriter.store(effect);
    if (effect.block().header().transactionCount() == 0) {
      forwarder.onEmptyBlock(effect.block().view());
    } else if (memory.assignment().isDispersed()) {
      memory
          .find(effect.block().header())
          .ifPresent(payload -> application.onPayload(effect.block(), payload));
    }
  }

  private void onBuild(Effect.Build effect) {
    abandonBuild();
    slownessMonitor.clear();
    long now = node.nanoTime();
    PendingBuild work =
        application.build(
            effect, loop.highQc(), attempts, built -> loop.execute(() -> onBuilt(effect, built)));
    Timers.Timer deadline =
        loop.timers().set(now + effect.budgetNanos(), () -> onLate(effect, work));
    building = new Building(effect, work, now, deadline);
  }

  private void onLate(Effect.Build effect, PendingBuild work) {
    node.reporter()
        .trouble(
            "the block for view "
                + effect.view()
                + " was not built in time, so this leader proposes an empty one. If this is frequent,"
                + " use a faster machine");
    work.onLate();
  }

  private void onBuilt(Effect.Build effect, ReplicaWorkItem built) {
    Building current = building;
    if (current == null || !current.effect().equals(effect)) {
      return;
    }
    abandonBuild();
    // Delays the empty block that is proposed when the application's build has failed. The
    // transactions are still pending, so the next view would otherwise follow at once.
    long due = current.beganNanos() + Math.min(FAILED_DRAFT_NANOS, effect.budgetNanos());
    if (current.work().hasFailed()
        && effect.parent().header().payloadLength() == 0
        && node.nanoTime() < due) {
      Timers.Timer pause = loop.timers().set(due, () -> onBuilt(effect, built));
      building = new Building(effect, current.work(), current.beganNanos(), pause);
    } else {
      loop.take(built);
    }
  }

  private void abandonBuild() {
    if (building != null) {
      loop.timers().cancel(building.timer());
      building = null;
    }
  }

  private void onValidate(Effect.Validate effect) {
    if (effect.checkClock() && effect.block().view().equals(currentView)) {
      votes.onProposal(effect.block());
    }
    validate(effect, new Backoff(FIRST_RETRY_NANOS, MAX_RETRY_NANOS));
  }

  /** Recomputes the state after an accepted block, unless decisions have reached its view. */
  void validateAgain(Block block) {
    if (block.view().isAfter(loop.progress().decided())) {
      onValidate(new Effect.Validate(block, false));
    }
  }

  /**
   * Asks the application to validate a block. If the application fails on a certified block,
   * retries with backoff, because no descendant can be voted for without it. If it fails on an
   * uncertified proposal, reports that as rejected so that the view can end; the replica asks again
   * if the block is certified.
   */
  private void validate(Effect.Validate effect, Backoff pauses) {
    Runnable again =
        () -> {
          if (effect.block().view().isAfter(loop.progress().decided())) {
            validate(effect, pauses);
          }
        };
    Runnable giveUp = () -> loop.step(new Input.Validated(effect.block().commitment(), false));
    Runnable retry = () -> loop.after(pauses.next(), again);
    Runnable failed = () -> loop.execute(effect.checkClock() ? giveUp : retry);
    // Looks up the payload now, because a decision may evict the payload before the application
    // runs.
    logWriter
        .payload(effect.block())
        .or(() -> Optional.of(Payload.EMPTY).filter(_ -> memory.assignment().isDispersed()))
        .ifPresentOrElse(
            payload -> application.validate(effect, payload, () -> isAbandoned(effect), failed),
            () -> payloadLost(effect.block()));
  }

  /** Whether the view of a proposal has ended without its certificate, as far as is known. */
  private boolean isAbandoned(Effect.Validate effect) {
    ReplicaConsensusPosition progress = loop.progress();
    View view = effect.block().view();
    return effect.checkClock() && progress.view().isAfter(view) && !progress.highQc().equals(view);
  }

  private void payloadLost(Block block) {
    node.reporter()
        .trouble(
            "cannot read the payload of "
                + block
                + "; requesting it again. If this is frequent, check the disk");
    loop.step(new Input.PayloadLost(block.commitment()));
    readAgain(block, new Backoff(FIRST_RETRY_NANOS, MAX_RETRY_NANOS));
  }

  /**
   * Retries reading an undecided block's payload, with backoff. The error may be transient, and
   * this node may be the only one that has the payload.
   */
  private void readAgain(Block block, Backoff pauses) {
    Runnable read =
        () -> {
          if (block.leaf().epoch().equals(node.epochs().current().epoch())
              && block.view().isAfter(loop.progress().decided())) {
            logWriter
                .payload(block)
                .ifPresentOrElse(
                    payload -> onReadAgain(block, payload), () -> readAgain(block, pauses));
          }
        };
    loop.after(pauses.next(), read);
  }

  private void onReadAgain(Block block, Payload payload) {
    BlockHeader header = block.header();
    var known =
        new PayloadAndShareCache.Known(header.payloadCommitment(), header.vidCommitment(), payload);
    loop.take(
        new ReplicaWorkItem(
            known.news(block.view()), () -> memory.keepAnswers(Map.of(block.view(), known))));
  }

  private void onDecide(Effect.Decide effect) {
    Checkpoint checkpoint = node.components().epochSettings().checkpoint().orElse(null);
    if (checkpoint != null) {
      effect.blocks().forEach(each -> checkpoint.require(each.block()));
    }
    if (memory.assignment().isDispersed()
        && effect.blocks().stream().anyMatch(each -> isOwnAndEmpty(each.block()))) {
      attempts.onEmptyBlockDecided();
    }
    if (logWriter.decide(effect)) {
      if (flush != null) {
        loop.timers().cancel(flush);
      }
      flush = loop.timers().set(node.nanoTime() + MAX_DEFERRAL_NANOS, logWriter::flush);
    }
  }

  private boolean isOwnAndEmpty(Block block) {
    return block.header().payloadLength() == 0
        && node.epochs().current().membership().leader(block.view()).index()
            == memory.assignment().self();
  }

  private void onSetTimer(Effect.SetTimer effect) {
    loop.timers()
        .set(
            effect.timer(),
            effect.atNanos(),
            () -> loop.step(new Input.TimerFired(effect.timer())));
  }

  private void onRedeliver(Effect.Redeliver effect) {
    logWriter.whenWritten(
        Effect.Redeliver.class, () -> loop.execute(() -> loop.take(again(effect.input()))));
  }

  private ReplicaWorkItem again(Input.Received input) {
    return input.message().message() instanceof RangeResponse range
        ? new ReplicaWorkItem(input, () -> memory.keepAgain(range))
        : new ReplicaWorkItem(input);
  }

  private void onNextProposer(Effect.NextProposer effect) {
    PublicKey leader =
        node.epochs().current().membership().committee().member(effect.member()).key();
    forwarder.onNextProposer(effect.view(), leader.toPeerId());
  }

  private void onEnterView(Effect.EnterView effect) {
    boolean opensEpoch = effect.view().follows(node.epochs().current().membership().root().view());
    if (!effect.byQc() && !opensEpoch) {
      forwarder.onViewsFailed(currentView, effect.view());
    }
    currentView = effect.view();
    votes.onViewEntered();
    viewSpan.end();
    viewSpan = node.steps().begin(Step.VIEW);
    attempts.onViewEntered(currentView, effect.byQc());
    dispersals.onViewEntered(currentView, effect.byQc());
    if (held != null && currentView.isAfter(held.view())) {
      dropHeldPayload();
    }
    forwarder.window().onViewEntered(currentView, effect.byQc());
  }
}
