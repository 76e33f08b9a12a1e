package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.ProposerSchedule;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.Replica;
import io.hotshot4j.core.ReplicaConfig;
import io.hotshot4j.core.rules.Ruleset;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.verify.CertificateVerifier;
import io.hotshot4j.runtime.internal.apply.ApplicationContext;
import io.hotshot4j.runtime.internal.apply.ApplicationLane;
import io.hotshot4j.runtime.internal.apply.ApplyCursor;
import io.hotshot4j.runtime.internal.apply.DivergenceCheck;
import io.hotshot4j.runtime.internal.apply.States;
import io.hotshot4j.runtime.internal.apply.WholeBlocks;
import io.hotshot4j.runtime.internal.attest.AttestLane;
import io.hotshot4j.runtime.internal.custody.PayloadMemory;
import io.hotshot4j.runtime.internal.inbox.InboxLimits;
import io.hotshot4j.runtime.internal.inbox.MessageInbox;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.net.Answers;
import io.hotshot4j.runtime.internal.net.Handovers;
import io.hotshot4j.runtime.internal.net.Serving;
import io.hotshot4j.runtime.internal.pool.Receipts;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.runtime.internal.record.BlockLog;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.snapshot.Snapshots;
import io.hotshot4j.runtime.internal.verify.Arrivals;
import io.hotshot4j.runtime.internal.verify.FrameReader;
import io.hotshot4j.runtime.internal.verify.InlineArrivals;
import io.hotshot4j.runtime.internal.verify.LaneArrivals;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** The composition root: recovers, puts the parts of a node together, starts and ends them. */
final class Engine implements DispersedMode.LatePayloads {
  final NodeContext node;
  final TransactionPool pool;
  final Receipts receipts = new Receipts();
  final BlockLog log;
  final ProposerSchedule proposers;
  final ReplicaLoop loop;
  final ReadinessTracker readiness;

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

  private final CompletableFuture<Void> replayed = new CompletableFuture<>();
  private final BlockHeight replayTo;
  private volatile BlockHeight applied;

  /** Recovers; what has to be closed is in {@code closers} even if this fails. */
  Engine(NodeComponents components, Scheduling scheduling, Lifecycle lifecycle, Closers closers) {
    this.components = components;
    this.lifecycle = lifecycle;
    node = new NodeContext(components, scheduling, closers, this::fail);
    closers.add(receipts::close);
    Genesis genesis = components.genesis();
    Application app = components.application();
    proposers = ProposerSchedule.of(genesis);
    app.setProposerSchedule(proposers);
    Lane io = node.lane("io");
    lane = node.lane("app");

    // What is stored, and the replica that resumes from it.
    Ruleset rules = Ruleset.of(genesis.committee());
    var certificates =
        new CertificateVerifier(genesis, rules.thresholds(), components.crypto().quorums());
    startup = new Startup(node, certificates, lane);
    Recovery.Resume resume = new Recovery(node, startup).resume();
    certificates.trust(resume.replica().record().highQc());
    log = resume.log();
    replayTo = log.lastDecided();
    loop = new ReplicaLoop(scheduling, newReplica(resume, rules), node.peers, this::fail);
    var memory = new PayloadMemory(app, components.custody(), node.codec.limits().payloadBytes());
    pool = components.newPool();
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
    positions = new PeerPositions(genesis.committee(), components.self());
    readiness =
        new ReadinessTracker(positions, this::applied, execution::doubt, scheduling::nanoTime);
    var context =
        new ApplicationContext(
            app, lane, pool, receipts, node.reports::trouble, this::onPoolChanged);
    application =
        new ApplicationLane(context, execution, genesis, scheduling, memory, states, loop::post);
    repair = new PeerRepair(node, loop);
    cursor =
        new ApplyCursor(
            execution, log, repair, lane, applied, this::onApplied, this::onApplyFailed);

    // What carries out the replica's effects, and what feeds it.
    forwarder = newForwarder();
    decisions = new Decisions(node, log, memory, application, cursor, repair, loop, this::keptFrom);
    effects =
        new EffectRunner(
            node,
            loop,
            memory,
            application,
            decisions,
            forwarder,
            certificates,
            mode.disseminator());
    snapshotSync =
        new SnapshotSync(
            node, startup, snapshots, application, effects::validateAgain, cursor, decisions, loop);
    closers.add(snapshotSync::close);
    effects.seekWith(snapshotSync::seek);
    repair.use(snapshotSync, decisions::rewrite);
    if (components.isMember()) {
      effects.attestWith(newAttestLane(resume));
    }
    loop.divert(repair::takes);
    arrivals = newArrivals(certificates, memory);
  }

  private Replica newReplica(Recovery.Resume resume, Ruleset rules) {
    return new Replica(
        new ReplicaConfig(
            components.genesis(),
            components.self(),
            resume.votes(),
            components.options().timing(),
            rules,
            components.crypto().quorums()),
        resume.replica(),
        components.voteBroadcastLimit());
  }

  private Forwarder newForwarder() {
    return new Forwarder(
        components.genesis(),
        pool,
        (to, forward) -> node.outbound.send(Recipients.only(to), forward),
        components.self().toPeerId(),
        components.options().timing().minTransactions(),
        node.scheduling::nanoTime,
        application::onForwardsRepeated);
  }

  /** The only part that signs. */
  private AttestLane newAttestLane(Recovery.Resume resume) {
    SafetyGuard guard =
        resume.votes()
            ? new SafetyGuard(resume.durable())
            : SafetyGuard.withoutRecord(resume.durable());
    return new AttestLane(
        components.genesis(),
        guard,
        components.storage(),
        components.crypto().signer(),
        loop,
        effects);
  }

  private Arrivals newArrivals(CertificateVerifier certificates, PayloadMemory memory) {
    List<PeerId> members = components.memberPeers();
    FrameReader.Shared shared =
        new FrameReader.Shared(
            components.genesis(),
            node.codec,
            components.application(),
            components.crypto().verifier(),
            certificates,
            memory,
            mode.wanted(),
            node.pendingRequests,
            node.rejections,
            loop::progress,
            newRequests(members.size()));
    InboxLimits limits = InboxLimits.of(members.size() + 1, node.codec.limits().frameBytes());
    Supplier<MessageInbox> inboxes =
        () -> new MessageInbox(members, limits, node.strangers::account);

    int threads = components.options().verifyThreads();
    if (threads == 0) {
      return new InlineArrivals(inboxes.get(), shared, loop::wake);
    }
    var lanes = new LaneArrivals(node.scheduling, threads, inboxes, shared, loop::wake, this::fail);
    node.closers.add(lanes::close);
    return lanes;
  }

  /** What peers want that the replica need not know of. */
  private Network.Requests newRequests(int members) {
    Answers answers = new Answers(log, components.custody(), members, snapshots);
    Serving serving =
        new Serving(answers, members, node.outbound, node.strangers, node.scheduling, this::fail);
    node.closers.add(serving::close);
    Handovers handovers =
        new Handovers(node.strangers, () -> loop.progress().view(), node.scheduling::nanoTime);
    return new Network.Requests(serving, handovers, pool, this::onPoolChanged, positions);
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
      replayed.complete(null);
    }
    startup.listen(new Network(node, snapshotSync, arrivals, loop, readiness));
    node.closers.add(loop::close);
    node.closers.add(node.outbound::close);
    Backpressure backpressure = new Backpressure(this::tooMuchWork, node.reports::trouble);
    loop.start(arrivals, effects, backpressure, this::afterTurn);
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
    return Math.min(Math.max(0, retained), snapshots.neededFrom());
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
