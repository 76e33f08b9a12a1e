package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.runtime.internal.apply.ApplicationContext;
import io.hotshot4j.runtime.internal.apply.ApplicationLane;
import io.hotshot4j.runtime.internal.apply.ApplyCursor;
import io.hotshot4j.runtime.internal.apply.DivergenceCheck;
import io.hotshot4j.runtime.internal.apply.States;
import io.hotshot4j.runtime.internal.apply.WholeBlocks;
import io.hotshot4j.runtime.internal.attest.AttestLane;
import io.hotshot4j.runtime.internal.boundary.DueChange;
import io.hotshot4j.runtime.internal.boundary.EpochSwitch;
import io.hotshot4j.runtime.internal.commit.DecidedBefore;
import io.hotshot4j.runtime.internal.commit.Decisions;
import io.hotshot4j.runtime.internal.commit.PeerRepair;
import io.hotshot4j.runtime.internal.commit.SnapshotSync;
import io.hotshot4j.runtime.internal.context.Closers;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.context.PeerPositions;
import io.hotshot4j.runtime.internal.context.ReadinessTracker;
import io.hotshot4j.runtime.internal.custody.PayloadMemory;
import io.hotshot4j.runtime.internal.epoch.EndingBlocks;
import io.hotshot4j.runtime.internal.epoch.NamedCommittee;
import io.hotshot4j.runtime.internal.epoch.ReadyBook;
import io.hotshot4j.runtime.internal.health.Callbacks;
import io.hotshot4j.runtime.internal.health.Progress;
import io.hotshot4j.runtime.internal.health.Watchdog;
import io.hotshot4j.runtime.internal.health.WatchedApplication;
import io.hotshot4j.runtime.internal.inbox.InboxLimits;
import io.hotshot4j.runtime.internal.inbox.MessageInbox;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.loop.Backpressure;
import io.hotshot4j.runtime.internal.loop.Forwarder;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.net.Answers;
import io.hotshot4j.runtime.internal.net.ForwardAdmission;
import io.hotshot4j.runtime.internal.net.Serving;
import io.hotshot4j.runtime.internal.pool.Receipts;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.runtime.internal.record.BlockLog;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.snapshot.Snapshots;
import io.hotshot4j.runtime.internal.start.Recovery;
import io.hotshot4j.runtime.internal.start.Startup;
import io.hotshot4j.runtime.internal.start.StartupCheck;
import io.hotshot4j.runtime.internal.verify.Arrivals;
import io.hotshot4j.runtime.internal.verify.EpochParts;
import io.hotshot4j.runtime.internal.verify.FrameReader;
import io.hotshot4j.runtime.internal.verify.InlineArrivals;
import io.hotshot4j.runtime.internal.verify.LaneArrivals;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.IntFunction;

/** The composition root: recovers, puts the parts of a node together, starts and ends them. */
final class Engine implements DispersedMode.LatePayloads {
  final NodeContext node;
  final TransactionPool pool;
  final Receipts receipts = new Receipts();
  final BlockLog log;
  final DueChange change;
  final EpochSwitch epochSwitch;
  final ReplicaLoop loop;
  final ReadinessTracker readiness;
  final Watchdog watchdog;
  final Progress progress;

  private final NodeComponents components;
  private final Lifecycle lifecycle;
  private final Lane lane;
  private final Startup startup;
  private final DecidedBefore decidedBefore;
  private final Forwarder forwarder;
  private final Snapshots snapshots;
  private final AvailabilityMode mode;
  private final ApplicationLane application;
  private final PeerRepair repair;
  private final ApplyCursor cursor;
  private final Decisions decisions;
  private final EffectRunner effects;
  private final SnapshotSync snapshotSync;
  private final PeerPositions positions;
  private final Arrivals arrivals;
  private final PayloadMemory memory;
  private final SafetyGuard guard;

  private final CompletableFuture<Void> replayed = new CompletableFuture<>();
  private final BlockHeight replayTo;
  private volatile BlockHeight applied;

  /** Recovers; what has to be closed is in {@code closers} even if this fails. */
  Engine(NodeComponents given, Scheduling scheduling, Lifecycle lifecycle, Closers closers) {
    Callbacks callbacks = new Callbacks(scheduling);
    components = given.withApplication(WatchedApplication.of(given.application(), callbacks));
    this.lifecycle = lifecycle;
    node = new NodeContext(components, scheduling, closers, this::fail);
    closers.add(callbacks::close); // After all loops, and before the storage.
    closers.add(receipts::close);
    watchdog = new Watchdog(node, callbacks);

    Application app = components.application();
    app.setProposerSchedule(node.epochs.history());
    app.setEpochHistory(node.epochs.history());
    Lane io = node.lane("io");
    lane = node.lane("app");

    // What is stored, and the replica that resumes from it.
    startup = new Startup(node, lane, this::fail);
    Recovery.Resume resume = new Recovery(node, startup).resume();
    EpochParts epoch = node.epochs.current();
    guard = resume.guard();
    log = resume.log();
    replayTo = log.lastDecided();
    loop =
        new ReplicaLoop(
            scheduling,
            EpochSwitch.newReplica(node, guard, resume.stored()),
            node.peers,
            this::fail);
    memory = new PayloadMemory(app, epoch.custody(), node.codec.limits().payloadBytes());
    // The pool calls these for every transaction, and their defaults cannot block.
    boolean filters =
        WatchedApplication.overrides(given.application(), "quotaKey", "sharer", "objectionTo");
    pool = (filters ? components : given).newPool(epoch);
    pool.onEpoch(epoch.membership(), epoch.custody().storesPayloads());
    node.members.follow(pool::setMembers);
    decidedBefore = new DecidedBefore(pool, ApplicationLane.effective(app));
    decidedBefore.read(log, node.reports);

    // The application.
    snapshots = startup.snapshots(io);
    snapshots.load();
    applied = startup.startApplication(log, snapshots);
    States states = new States(log.last(), applied);
    mode =
        components.custody().isDispersed()
            ? new DispersedMode(node, log, lane, this).assemble()
            : AvailabilityMode.replicated(
                node.outbound, new WholeBlocks(app, snapshots, states, lane));
    var setting = new StartupCheck(node, log).run(applied, lane);
    var execution = new DivergenceCheck(mode.execution(), states, lane, setting);
    positions = new PeerPositions(epoch.membership().committee(), components.self());
    readiness =
        new ReadinessTracker(positions, this::applied, execution::doubt, scheduling::nanoTime);
    components.epochSettings().checkpoint().ifPresent(each -> readiness.require(each.height()));
    onLatestEpoch();
    node.epochs.onEnd(end -> onLatestEpoch());
    var named = new NamedCommittee(app, components.crypto().verifier(), node.reports::trouble);
    var endings =
        new EndingBlocks(
            node.epochs.history(),
            named,
            this::book,
            message -> node.outbound.send(Recipients.EVERYONE, message));
    var context =
        new ApplicationContext(
            app, lane, pool, receipts, node.reports::trouble, this::onPoolChanged);
    application =
        new ApplicationLane(
            context,
            execution,
            epoch.membership(),
            endings,
            scheduling,
            memory,
            states,
            loop::post);
    repair = new PeerRepair(node, loop, log);
    cursor =
        new ApplyCursor(
            execution, log, repair, lane, applied, this::onApplied, this::onApplyFailed);

    // What carries out the replica's effects, and what feeds it.
    forwarder = newForwarder();
    decisions = new Decisions(node, log, memory, application, cursor, repair, loop, this::keptFrom);
    effects =
        new EffectRunner(
            node, loop, memory, application, decisions, forwarder, mode.disseminator());
    effects.begin(newAttestLane(epoch), epoch.membership().root().view());
    change = new DueChange(node, loop, forwarder, guard, effects::attestLane, named);
    epochSwitch = new EpochSwitch(node, loop, guard, change, this::onEpoch);
    if (startup.replacesLostSnapshot()) {
      cursor.repairPrunedBlocks();
    }
    progress =
        new Progress(node, change::status, due -> book().proposal(due.committee()).isPresent());
    cursor.watch(
        block -> {
          progress.onApplied(block);
          change.onApplied(block);
        });
    decisions.watch(epochSwitch::onDurable);
    snapshotSync =
        new SnapshotSync(
            node,
            startup,
            snapshots,
            application,
            effects::validateAgain,
            cursor,
            decisions,
            loop,
            epochSwitch::jumpTo);
    closers.add(snapshotSync::close);
    effects.seekWith(snapshotSync::seek);
    repair.use(snapshotSync, decisions::rewrite);
    loop.holdWhile(this::isSwitching);
    loop.watchPeers(peer -> epochSwitch.onPeer(peer.peer(), peer.present()));
    loop.divert(repair::takes);
    arrivals = newArrivals();
  }

  /** Moves the parts into the epoch of a replica that is about to start. */
  private void onEpoch(EpochParts next) {
    node.reports.setCommittee(next.membership().committee());
    memory.begin(next.custody());
    application.begin(next.membership(), next.custody().self());
    forwarder.onEpoch(next);
    effects.begin(newAttestLane(next), next.membership().root().view());
    startup.subscribe();
  }

  private void onLatestEpoch() {
    Membership latest = node.epochs.history().latest();
    positions.setCommittee(latest.committee());
    readiness.onDecidedElsewhere(latest.root().height());
  }

  /** Messages wait for the next replica, unless this one needs them to repair its last blocks. */
  private boolean isSwitching() {
    boolean switching = epochSwitch.isSwitching() && !decisions.isWaiting();
    node.epochs.setSwitching(switching);
    return switching;
  }

  private ReadyBook book() {
    return change.book();
  }

  private Forwarder newForwarder() {
    return new Forwarder(
        node.epochs.current().membership(),
        pool,
        (to, forward) -> node.outbound.send(Recipients.only(to), forward),
        components.self().toPeerId(),
        components.options().timing().minTransactions(),
        node.scheduling::nanoTime,
        application::onForwardsRepeated);
  }

  /** The only part that signs. */
  private AttestLane newAttestLane(EpochParts epoch) {
    return new AttestLane(
        epoch.membership(),
        guard,
        components.storage(),
        components.crypto().signer(),
        loop,
        effects);
  }

  private Arrivals newArrivals() {
    FrameReader.Shared shared =
        new FrameReader.Shared(
            node.epochs,
            node.codec,
            components.application(),
            components.crypto().verifier(),
            memory,
            mode.wanted(),
            node.pendingRequests,
            node.rejections,
            loop::progress,
            newRequests(),
            epochSwitch);
    int threads = components.options().verifyThreads();
    if (threads == 0) {
      return new InlineArrivals(newInbox(), shared, loop::wake);
    }
    var lanes =
        new LaneArrivals(node.scheduling, threads, this::newInbox, shared, loop::wake, this::fail);
    node.closers.add(lanes::close);
    return lanes;
  }

  private MessageInbox newInbox() {
    IntFunction<InboxLimits> limits =
        members -> InboxLimits.of(members + 1, node.codec.limits().frameBytes());
    MessageInbox inbox = new MessageInbox(List.of(), limits.apply(0), node.strangers::account);
    node.members.follow(peers -> inbox.setMembers(peers, limits.apply(peers.size())));
    return inbox;
  }

  /** What peers want that the replica need not know of. */
  private Network.Requests newRequests() {
    Answers answers =
        new Answers(
            log, epoch -> node.epochs.parts(epoch).custody(), node.epochs::rootIfEnded, snapshots);
    Serving serving =
        new Serving(answers, node.outbound, node.strangers, node.scheduling, this::fail);
    node.closers.add(serving::close);
    ForwardAdmission admission =
        new ForwardAdmission(
            node.strangers, () -> loop.progress().view(), node.scheduling::nanoTime);
    return new Network.Requests(serving, admission, pool, this::onPoolChanged, positions);
  }

  /**
   * Replays what the application has missed, then joins the network. It joins earlier if the replay
   * needs a block from other members.
   */
  void start() {
    if (replayTo.isAfter(applied)) {
      lane.execute(() -> cursor.resume(replayTo));
      awaitReplay(CompletableFuture.anyOf(replayed, repair.needed()));
    } else {
      cursor.onStateAfter(log.last());
      replayed.complete(null);
    }
    startup.listen(new Network(node, snapshotSync, arrivals, loop, readiness));
    node.closers.add(loop::close);
    node.closers.add(node.outbound::close);
    Backpressure backpressure = new Backpressure(this::tooMuchWork, node.reports::trouble);
    loop.start(epochSwitch::start, arrivals, effects, backpressure, this::afterTurn);
    awaitReplay(replayed);
    decidedBefore.fetchUnreadable(repair);
    mode.start().run();
    if (!lifecycle.running()) {
      throw new HotShotException("The node stopped during startup");
    }
  }

  private void awaitReplay(CompletableFuture<?> step) {
    try {
      node.scheduling.await(step);
    } catch (CompletionException e) {
      throw e.getCause() instanceof HotShotException explained
          ? explained
          : new HotShotException(
              "The application failed while replaying the blocks it had missed: " + e.getCause(),
              e);
    }
  }

  private void afterTurn() {
    forwarder.onDecided(loop.status().decided().height());
    forwarder.flush(loop::step, loop.timers());
    readiness.onReplica(loop.status(), loop.knowsCertifiedBlock());
  }

  private Optional<String> tooMuchWork() {
    if (repair.isOverdue() && decisions.waitsAtOrBelow(loop.status().decided().height())) {
      return Optional.of("decided blocks are waiting for a snapshot"); // They wait in memory.
    }
    return Backpressure.objection(decisions.isFull(), effects.unsent(), lane.size());
  }

  /** The lowest height that the log keeps: what is retained, and what others still need. */
  private long keptFrom() {
    long retained = applied.value() - components.options().retainedBlocks();
    return Math.min(
        Math.max(0, retained), Math.min(snapshots.neededFrom(), node.epochs.neededFrom()));
  }

  @Override
  public void store(BlockRecord whole, Runnable then) {
    loop.execute(() -> decisions.supplement(whole, then));
  }

  @Override
  public void apply(Block block, Payload payload) {
    cursor.onLate(block, payload);
  }

  @Override
  public boolean isOnlySearched(BlockHeight height) {
    return pool.unseen().isOnlySearched(height);
  }

  @Override
  public void onRetrieved(Block block, Payload payload) {
    application.onRetrieved(block, payload);
  }

  private void onApplied(BlockHeight height) {
    applied = height;
    application.onApplied(height);
    if (!replayed.isDone() && !replayTo.isAfter(height)) {
      replayed.complete(null);
    }
  }

  private void onApplyFailed(Throwable cause) {
    if (!replayed.completeExceptionally(cause)) {
      fail(cause);
    }
  }

  void onPoolChanged() {
    if (forwarder.isDue()) {
      loop.wake();
    }
  }

  BlockHeight applied() {
    return applied;
  }

  /** Going on would not be safe: nothing is sent from here on, and everything ends. Any thread. */
  void fail(Throwable cause) {
    if (lifecycle.fail(cause)) {
      node.outbound.close();
      loop.halt();
      node.reports.failed(cause);
      replayed.completeExceptionally(cause);
      node.scheduling.detach("close", this::tearDown);
    }
  }

  /** Closes everything, waits for that, and says so. */
  void tearDown() {
    node.outbound.close();
    loop.halt();
    node.closers.closeAll();
    lifecycle.end();
  }
}
