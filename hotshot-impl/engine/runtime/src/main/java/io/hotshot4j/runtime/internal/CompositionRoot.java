package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.StepListener.Step;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.runtime.internal.application.ApplicationCallDependencies;
import io.hotshot4j.runtime.internal.application.ApplicationDivergenceCheck;
import io.hotshot4j.runtime.internal.application.ApplicationLane;
import io.hotshot4j.runtime.internal.application.ApplicationStatesByBlock;
import io.hotshot4j.runtime.internal.application.DecidedBlockApplier;
import io.hotshot4j.runtime.internal.application.FullReplicationBlockExecution;
import io.hotshot4j.runtime.internal.application.PreValidationTaskRunner;
import io.hotshot4j.runtime.internal.blocklog.BlockLogWriter;
import io.hotshot4j.runtime.internal.context.NetworkComponents;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.context.ViewsAbandonedByRecovery;
import io.hotshot4j.runtime.internal.epoch.EpochEndVotingPolicy;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.epoch.NextEpochQuery;
import io.hotshot4j.runtime.internal.epochswitch.EpochSwitch;
import io.hotshot4j.runtime.internal.epochswitch.PendingEpochChangeTracker;
import io.hotshot4j.runtime.internal.forwarding.DroppedTransactionReporter;
import io.hotshot4j.runtime.internal.forwarding.ForwardedTransactionLimiter;
import io.hotshot4j.runtime.internal.forwarding.RemovedMemberPoolDrainer;
import io.hotshot4j.runtime.internal.forwarding.TransactionForwarder;
import io.hotshot4j.runtime.internal.handover.DataHandoverAckCollector;
import io.hotshot4j.runtime.internal.handover.PastPayloadTakeover;
import io.hotshot4j.runtime.internal.health.BlockPeriodMismatchMonitor;
import io.hotshot4j.runtime.internal.health.PeerProgressClaims;
import io.hotshot4j.runtime.internal.health.ReadinessTracker;
import io.hotshot4j.runtime.internal.health.SkippedLeaderTurnMonitor;
import io.hotshot4j.runtime.internal.health.StallDetector;
import io.hotshot4j.runtime.internal.history.HistoryBackfill;
import io.hotshot4j.runtime.internal.inbox.InboxLimits;
import io.hotshot4j.runtime.internal.inbox.MessageInbox;
import io.hotshot4j.runtime.internal.jointrecovery.JointRecovery;
import io.hotshot4j.runtime.internal.jointrecovery.RestoredBlockCertifier;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.loop.ComponentNotification;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.loop.VoteBackpressure;
import io.hotshot4j.runtime.internal.net.NonMemberSendLimits;
import io.hotshot4j.runtime.internal.net.RequestServer;
import io.hotshot4j.runtime.internal.net.ResponseBuilder;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.payload.RetrievalSink;
import io.hotshot4j.runtime.internal.pool.PendingReceipts;
import io.hotshot4j.runtime.internal.pool.ReceivedForward;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.runtime.internal.pruning.DurableHeightTracker;
import io.hotshot4j.runtime.internal.pruning.PruningRule;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.repair.BlockRepairRequestForwarder;
import io.hotshot4j.runtime.internal.repair.PeerBlockRepair;
import io.hotshot4j.runtime.internal.repair.SnapshotSync;
import io.hotshot4j.runtime.internal.signing.AttestationSender;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import io.hotshot4j.runtime.internal.start.ApplicationStartup;
import io.hotshot4j.runtime.internal.start.StartupAppStateChainCheck;
import io.hotshot4j.runtime.internal.start.StartupRecovery;
import io.hotshot4j.runtime.internal.verify.EpochChangeMessageSink;
import io.hotshot4j.runtime.internal.verify.EpochContext;
import io.hotshot4j.runtime.internal.verify.FrameVerifier;
import io.hotshot4j.runtime.internal.verify.InlineVerifyingInbox;
import io.hotshot4j.runtime.internal.verify.ParallelVerifyingInbox;
import io.hotshot4j.runtime.internal.verify.PeerRequestSink;
import io.hotshot4j.runtime.internal.verify.VerifyingInbox;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.support.internal.thread.Workers;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/**
 * The composition root. It creates the parts of a node in three groups, each part from earlier ones
 * only. A part reaches a later one through a {@link ComponentNotification}.
 */
final class CompositionRoot {
  private CompositionRoot() {}

  /** The stored chain, with the replica and the pool that resume from it. */
  static final class Base {
    final Lane applicationLane;
    final ApplicationStartup startup;
    final EpochHistory history;
    final SafetyGuard guard;
    final BlockLogReader log;
    final ReplicaLoop loop;
    final AttestationSender attestations;
    final BlockRepairRequestForwarder repairRequests;
    final PayloadAndShareCache memory;
    final TransactionPool pool;
    final RecentTransactionLoader recentDecisions;
    final RemovedMemberPoolDrainer handover;
    final BlockPeriodMismatchMonitor period;
    final TransactionForwarder forwarder;
    final SkippedLeaderTurnMonitor slowMember;

    /**
     * Recovers the node's state from storage and creates these parts. The pool calls the
     * application in {@code forPool}.
     */
    Base(NodeContext node, NodeComponents forPool, PendingReceipts receipts) {
      Application application = node.components().application();
      application.setProposerSchedule(node.epochs().history());
      history = node.epochs().history(node.parents()::of);
      application.setEpochHistory(history);
      Lane io = node.lane("io");
      applicationLane = node.lane("app");
      startup = new ApplicationStartup(node, io, applicationLane);
      StartupRecovery.Resume resume = new StartupRecovery(node, startup).resume();
      guard = resume.guard();
      log = resume.log();
      loop = new ReplicaLoop(node, EpochSwitch.newReplica(node, guard, resume.stored()));
      node.epochs().ignore(view -> ViewsAbandonedByRecovery.isGivenUp(view, node, loop.status()));
      attestations = new AttestationSender(node, loop, guard);
      repairRequests = new BlockRepairRequestForwarder(loop, node.reporter());

      EpochContext epoch = node.epochs().current();
      memory =
          new PayloadAndShareCache(
              application, epoch.assignment(), node.net().codec().limits().payloadBytes());
      pool = forPool.newPool(epoch, node.scheduling());
      pool.timeWith(() -> node.steps().begin(Step.TRANSACTION));
      pool.onEpoch(epoch.membership(), epoch.assignment().storesPayloads());
      node.net().members().follow(pool::setMembers);
      recentDecisions = new RecentTransactionLoader(pool, ApplicationLane.effective(application));
      recentDecisions.read(log, node.reporter());
      slowMember = new SkippedLeaderTurnMonitor(node, pool);
      var dropped = new DroppedTransactionReporter(node.reporter(), receipts);
      pool.onInDoubt(dropped::onInDoubt);
      handover = new RemovedMemberPoolDrainer(node, loop, pool, dropped);
      period = new BlockPeriodMismatchMonitor(node);
      forwarder =
          new TransactionForwarder(
              epoch.membership(),
              pool,
              handover::forward,
              node.components().self().toPeerId(),
              node.components().options().timing().minTransactions(),
              !node.components().pacing().spacing().isZero(),
              node::nanoTime,
              () -> loop.dispatch(new ComponentNotification.ForwardsRepeated()));
    }

    /**
     * Returns whether this node starts on a restored copy of a pruned log: it has decided blocks,
     * but neither a safety record nor block 1. The copy may lack blocks that this node should
     * retain.
     */
    boolean isRestoredPruned() {
      return !guard.hasRecord()
          && log.lastDecided().isAfter(BlockHeight.GENESIS)
          && !log.keeps(BlockHeight.GENESIS.next());
    }

    /** Wakes the replica loop if transactions are due to be forwarded. Thread-safe. */
    void onPoolChanged() {
      if (forwarder.isDue()) {
        loop.wake();
      }
    }
  }

  /** The parts that call the application or follow its state. */
  static final class Applying {
    final Workers blockWorkers;
    final AvailabilityModeComponents mode;
    final PendingEpochChangeTracker change;
    final ApplicationLane application;
    final VoteBackpressure votes;
    final StallDetector stalls;
    final DurableHeightTracker durable;
    final AppliedHeightNotifier applied;
    final DecidedBlockApplier cursor;
    final PeerProgressClaims positions;
    final ReadinessTracker readiness;
    final HistoryBackfill history;

    /** Starts the application and checks its state against the chain. */
    Applying(NodeContext node, Base base, PendingReceipts receipts) {
      NodeComponents own = node.components();
      Application app = own.application();
      Lane lane = base.applicationLane;
      BlockLogReader log = base.log;
      BlockHeight height = base.startup.startApplication(log);
      // The application may never have had the blocks below its snapshot, so it gets no payloads.
      long snapshot = Math.max(0, base.startup.snapshots().keptHeight());
      base.pool.onUnretrievable(new BlockHeight(snapshot));
      ApplicationStatesByBlock states = new ApplicationStatesByBlock(log.last(), height);
      blockWorkers =
          app.screening().isEmpty() || own.assignment().isDispersed()
              ? Workers.NONE
              : node.workers("prepare", workerThreads(node));
      mode =
          own.assignment().isDispersed()
              ? new DaCommitteePayloadDelivery(
                      node,
                      (DispersedApplication) app,
                      log,
                      lane,
                      base.loop,
                      base.pool,
                      base.startup.snapshots())
                  .assemble(height)
              : AvailabilityModeComponents.replicated(
                  node.net().outbound(),
                  new FullReplicationBlockExecution(
                      app,
                      base.startup.snapshots(),
                      states,
                      lane,
                      app.screening()
                          .map(it ->
                              new PreValidationTaskRunner(it, lane, blockWorkers.executor()))));
      boolean isEmpty = base.startup.resumesOnEmptyDatabase(height, log);
      var setting =
          new StartupAppStateChainCheck(node, log)
              .run(height, base.startup.knownCommitment(), isEmpty, lane);
      var execution = new ApplicationDivergenceCheck(mode.execution(), states, lane, setting);

      var named = new NextEpochQuery(app, own.crypto().verifier(), node.reporter()::trouble);
      change =
          new PendingEpochChangeTracker(
              node, base.loop, base.forwarder, base.guard, base.attestations, named);
      Consumer<EpochChangeMessage> broadcast =
          message -> node.net().outbound().send(Recipients.EVERYONE, message);
      var endings =
          new EpochEndVotingPolicy(node.epochs().history(), named, change::book, broadcast);
      Timing timing = own.options().timing();
      var context =
          new ApplicationCallDependencies(
              app,
              lane,
              base.pool,
              receipts,
              node.reporter()::trouble,
              base::onPoolChanged,
              node.steps()::onSkipped);
      votes = new VoteBackpressure(base.loop, node::nanoTime, timing.viewTimeout(), height);
      Membership epoch = node.epochs().current().membership();
      application =
          new ApplicationLane(
              context,
              execution,
              epoch,
              endings,
              node.scheduling(),
              base.memory,
              states,
              verdict -> base.loop.execute(() -> votes.onVerdict(verdict)));

      stalls =
          new StallDetector(
              node,
              application.outage(),
              change::status,
              due -> change.book().proposal(due.committee(), due.limits()).isPresent());
      durable = new DurableHeightTracker(app, node::nanoTime, node.reporter()::trouble);
      SnapshotManager snapshots = base.startup.snapshots();
      // Peers and replays that restore a node's snapshot need the blocks above it, whatever state
      // is durable.
      Consumer<BlockHeight> followDurable =
          at -> {
            boolean needsSnapshot = snapshots.isScheduled() || snapshots.retainsStates();
            durable.update(needsSnapshot ? 0 : snapshots.retainedFrom(at));
          };
      applied =
          new AppliedHeightNotifier(
              node, application, stalls, change, votes, followDurable, height, log.lastDecided());
      boolean repairsPruned = base.startup.replacesLostSnapshot();
      cursor =
          new DecidedBlockApplier(
              execution,
              log,
              base.repairRequests,
              node.parents(),
              lane,
              height,
              repairsPruned,
              applied);

      positions = new PeerProgressClaims(epoch.committee(), own.self());
      readiness = new ReadinessTracker(positions, applied::get, execution::doubt, node::nanoTime);
      history =
          new HistoryBackfill(
              node,
              log,
              base.startup.snapshots(),
              base.loop,
              mode.completeness().apply(base.guard, applied::get),
              base.startup.hasSkippedBlocks() || base.isRestoredPruned());
      readiness.require(history);
      own.epochSettings().checkpoint().ifPresent(each -> readiness.require(each.height()));
      readiness.onLatestEpoch(node.epochs().history().latest());
      node.epochs().onEnd(_ -> readiness.onLatestEpoch(node.epochs().history().latest()));
    }

    /** Returns whether no block can be built until the application has applied this decided one. */
    boolean lacksStateAt(BlockHeight decided) {
      return application.awaitsApply() && decided.isAfter(applied.get());
    }
  }

  /** The parts that execute the replica's effects, and that feed it messages. */
  static final class Consensus {
    final EpochSwitch epochSwitch;
    final BlockLogWriter logWriter;
    final SnapshotSync snapshotSync;
    final PeerBlockRepair repair;
    final EffectRunner effects;

    final Optional<JointRecovery> recovery;
    final VerifyingInbox verifyingInbox;

    Consensus(NodeContext node, Base base, Applying applying) {
      ReplicaLoop loop = base.loop;
      ApplicationLane application = applying.application;
      AvailabilityModeComponents mode = applying.mode;
      SnapshotManager snapshots = base.startup.snapshots();
      LongSupplier retainedFrom =
          () -> {
            BlockHeight applied = applying.applied.get();
            return PruningRule.retainedFrom(
                snapshots.retainedFrom(applied), node.components().application(), applied);
          };
      epochSwitch =
          new EpochSwitch(
              node,
              loop,
              base.guard,
              applying.change,
              new DataHandoverAckCollector(node, loop, base.log, mode.scanner()),
              new PastPayloadTakeover(
                  node, loop, base.log, applying.history, mode.scanner(), base.attestations));
      logWriter =
          new BlockLogWriter(
              node,
              base.log,
              base.memory,
              application,
              applying.cursor,
              base.repairRequests,
              loop,
              () ->
                  PruningRule.keptFrom(
                      retainedFrom.getAsLong(),
                      Math.max(snapshots.neededFrom(), applying.durable.height()),
                      node.epochs().neededFrom()),
              epochSwitch::onDurable);
      snapshotSync =
          new SnapshotSync(
              node,
              base.startup,
              base.log,
              application,
              applying.cursor,
              logWriter,
              loop,
              epochSwitch,
              applying.history,
              applying.readiness);
      node.onClose(snapshotSync::close);
      repair = new PeerBlockRepair(node, loop, base.log, snapshotSync, logWriter);
      effects =
          new EffectRunner(
              node,
              loop,
              base.memory,
              application,
              applying.votes,
              logWriter,
              base.forwarder,
              base.slowMember,
              mode.disseminator(),
              base.attestations,
              snapshotSync);
      recovery =
          node.start()
              .recovery()
              .map(plan ->
                  new JointRecovery(
                      node,
                      plan,
                      loop,
                      base.guard,
                      base.attestations,
                      applying.change,
                      applying.readiness,
                      new RestoredBlockCertifier(
                          node, loop, base.log, base.attestations, mode.scanner()),
                      epochSwitch));
      EpochChangeMessageSink epochs = recovery.isPresent() ? recovery.get() : epochSwitch;
      verifyingInbox =
          newArrivals(node, base, mode.retrieval(), newRequests(node, base, applying), epochs);
    }
  }

  private static int workerThreads(NodeContext node) {
    return Math.max(node.scheduling().workerThreads(), node.components().options().verifyThreads());
  }

  /**
   * Returns the handler that adds forwarded transactions to the pool, and passes the worker threads
   * to a screening that uses them. Each kind of work has its own threads, so that a block never
   * queues behind the others.
   */
  private static BiConsumer<PeerId, ReceivedForward> forwards(
      NodeContext node, Base base, Workers blocks) {
    Optional<Screening> screening = node.components().application().screening();
    if (screening.isPresent()) {
      int threads = workerThreads(node);
      Workers forwards = node.workers("forwards", Math.max(1, threads / 2));
      if (screening.get() instanceof Workers.User user) {
        // Two spare threads leave some of a database's few connections to the application thread.
        user.use(blocks, forwards, threads < 8 ? Workers.NONE : node.workers("spare", 2));
      }
      return base.pool.screenForwards(screening.get(), forwards.executor(), base::onPoolChanged)
          ::add;
    }
    return (from, forward) -> {
      base.pool.addForwarded(from, forward);
      base.onPoolChanged();
    };
  }

  private static VerifyingInbox newArrivals(
      NodeContext node,
      Base base,
      RetrievalSink retrieval,
      PeerRequestSink requests,
      EpochChangeMessageSink epochs) {
    FrameVerifier.Shared shared =
        new FrameVerifier.Shared(
            node.epochs(),
            node.net().codec(),
            node.components().application(),
            node.components().crypto().verifier(),
            base.memory,
            retrieval,
            node.net().pendingRequests(),
            node.net().rejections(),
            base.loop::progress,
            requests,
            epochs);
    int threads = node.components().options().verifyThreads();
    if (threads == 0) {
      return new InlineVerifyingInbox(newInbox(node.net()), shared, base.loop::wake);
    }
    var lanes =
        new ParallelVerifyingInbox(
            node.scheduling(),
            threads,
            () -> newInbox(node.net()),
            shared,
            base.loop::wake,
            node::fail);
    node.onClose(lanes::close);
    return lanes;
  }

  private static MessageInbox newInbox(NetworkComponents net) {
    IntFunction<InboxLimits> limits =
        members -> InboxLimits.of(members + 1, net.codec().limits().frameBytes());
    MessageInbox inbox = new MessageInbox(List.of(), limits.apply(0), net.nonMembers()::account);
    net.members().follow(peers -> inbox.setMembers(peers, limits.apply(peers.size())));
    return inbox;
  }

  /** Creates the handler of the requests and forwards that bypass the replica. */
  private static PeerRequestSink newRequests(NodeContext node, Base base, Applying applying) {
    EpochTable epochs = node.epochs();
    NonMemberSendLimits nonMembers = node.net().nonMembers();
    SnapshotManager snapshots = base.startup.snapshots();
    var answers =
        new ResponseBuilder(
            base.log, each -> epochs.parts(each).assignment(), epochs::standInRoot, snapshots);
    var server =
        new RequestServer(
            answers, node.net().outbound(), nonMembers, node.scheduling(), node::fail);
    node.onClose(server::close);
    var admission =
        new ForwardedTransactionLimiter(
            nonMembers, () -> base.loop.progress().view(), node::nanoTime);
    return new InboundFrameAdmission.Requests(
        server,
        admission,
        node.net().submitterPolicy(),
        forwards(node, base, applying.blockWorkers),
        (from, message) -> {
          applying.positions.onMessage(from, message);
          node.countVote(from, message);
        });
  }
}
