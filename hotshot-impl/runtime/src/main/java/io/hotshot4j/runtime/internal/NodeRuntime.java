package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.PayloadShare;
import io.hotshot4j.api.Receipt;
import io.hotshot4j.api.Rejoining;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.Termination;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.Homecoming;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.runtime.internal.context.Closers;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.Stages;
import io.hotshot4j.runtime.internal.record.BlockLog;
import io.hotshot4j.runtime.internal.verify.EpochParts;
import io.hotshot4j.transport.ReportingTransport;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** A node as its host sees it. Any thread. */
public final class NodeRuntime implements HotShotNode {
  private final NodeContext node;
  private final Lifecycle lifecycle;
  private final Engine engine;
  private final AtomicBoolean requesting = new AtomicBoolean();

  private NodeRuntime(Lifecycle lifecycle, Engine engine) {
    this.node = engine.node;
    this.lifecycle = lifecycle;
    this.engine = engine;
  }

  /**
   * Starts a node; returns once it has recovered and listens.
   *
   * @throws HotShotException if it cannot start; nothing of it is left then
   */
  public static NodeRuntime start(NodeComponents components, Scheduling scheduling) {
    Lifecycle lifecycle = new Lifecycle();
    Closers closers = new Closers(scheduling::await, scheduling::runBounded);
    try {
      Engine engine = new Engine(components, scheduling, lifecycle, closers);

      if (components.transport() instanceof ReportingTransport transport) {
        transport.reportTo(engine.node.connection::onProblem);
      }
      engine.start();
      NodeRuntime node = new NodeRuntime(lifecycle, engine);
      engine.watchdog.start(components.application(), engine.progress, node::status);
      return node;
    } catch (RuntimeException | Error e) {
      // Failure policy: whatever kept the node from starting, nothing of it may be left behind.
      lifecycle.stop();
      closers.closeAll();
      scheduling.awaitThreads();
      throw e instanceof HotShotException refusal
          ? refusal
          : new HotShotException("The node could not start: " + e, e);
    }
  }

  @Override
  public CompletionStage<SubmitResult> submit(Transaction transaction) {
    return offer(transaction, each -> CompletableFuture.completedStage(engine.pool.submit(each)));
  }

  @Override
  public CompletionStage<Receipt> submitForReceipt(Transaction transaction) {
    if (node.components.custody().isDispersed() && !node.components.options().retrieval()) {
      return CompletableFuture.failedStage(
          new UnsupportedOperationException(
              "Receipts need every payload. Use submit, or NodeOptions.withRetrieval(true)"));
    }
    return offer(transaction, each -> engine.receipts.submit(engine.pool, each));
  }

  private <T> CompletionStage<T> offer(
      Transaction transaction, Function<Transaction, CompletionStage<T>> submit) {
    Objects.requireNonNull(transaction, "transaction");
    if (!lifecycle.isRunning()) {
      return CompletableFuture.failedStage(
          new IllegalStateException("The node is " + lifecycle.state() + ", not RUNNING"));
    }
    CompletionStage<T> answer = Stages.called(() -> submit.apply(transaction));
    engine.onPoolChanged();
    return answer;
  }

  @Override
  public boolean isPending(Hash transaction) {
    return engine.pool.contains(transaction);
  }

  @Override
  public Flow.Publisher<NodeEvent> events() {
    return node.events;
  }

  @Override
  public NodeStatus status() {
    ReplicaStatus replica = engine.loop.status();
    Committee committee =
        node.epochs.history().membership(replica.record().epoch()).orElseThrow().committee();
    Block decided = engine.log.last();
    return new NodeStatus(
        lifecycle.state(),
        replica.signs() ? Role.MEMBER : Role.OBSERVER,
        replica.view(),
        committee.member(replica.leader()).key(),
        replica.record().highQc().view(),
        decided.view(),
        decided.height(),
        decided.commitment(),
        engine.applied(),
        node.peers.count(),
        engine.pool.size(),
        engine.pool.bytes(),
        replica.failedViews(),
        node.reports.viewsTimedOut(),
        node.rejections.count(),
        node.rejections.last(),
        replica.homecoming().map(progress -> rejoining(progress, committee)),
        node.connection.isConnected(),
        node.connection.problem(),
        replica.certifiedHeight(),
        engine.pool.waiting(),
        replica.gaveUp());
  }

  @Override
  public NodeReadiness readiness() {
    EpochParts epoch = node.epochs.current();
    if (lifecycle.isRunning() && !epoch.isSupported()) {
      return NodeReadiness.of(
          NodeReadiness.Reason.VERSION_UNKNOWN,
          "epoch %s uses protocol version %d; upgrade this node"
              .formatted(epoch.epoch(), epoch.membership().protocolVersion()));
    }
    return engine.watchdog.readiness(engine.readiness.readiness(status()));
  }

  private static Rejoining rejoining(Homecoming progress, Committee committee) {
    return new Rejoining(
        keys(progress.reported(), committee),
        progress.weight(),
        progress.quorum(),
        progress.floor(),
        keys(progress.unaware(), committee));
  }

  private static List<PublicKey> keys(List<Integer> members, Committee committee) {
    return members.stream().map(member -> committee.member(member).key()).toList();
  }

  @Override
  public Optional<DecidedBlock> decided(BlockHeight height) {
    Objects.requireNonNull(height, "height");
    return height.isAfter(engine.log.last().height())
        ? Optional.empty()
        : engine.log.decidedBlock(height);
  }

  @Override
  public Proposer proposer(Block block) {
    return node.epochs.history().proposer(Objects.requireNonNull(block, "block"));
  }

  @Override
  public Optional<PayloadShare> share(BlockHeight height) {
    Objects.requireNonNull(height, "height");
    return height.isAfter(engine.log.last().height())
        ? Optional.empty()
        : engine
            .log
            .decided(height)
            .map(BlockLog.Decided::record)
            .flatMap(
                stored ->
                    node.epochs.parts(stored.block().leaf().epoch()).custody().ownShare(stored));
  }

  @Override
  public EpochStatus epochStatus() {
    return engine.epochSwitch.status();
  }

  @Override
  public EpochHistory epochs() {
    return node.epochs.history();
  }

  @Override
  public Set<PublicKey> pollEpochSupport() {
    return engine.epochSwitch.pollSupport();
  }

  @Override
  public void requestBlock() {
    ReplicaStatus replica = engine.loop.status();
    if (replica.signs()) {
      engine.progress.onRequested(replica.decided().height());
    }
    if (lifecycle.isRunning() && requesting.compareAndSet(false, true)) {
      engine.loop.execute(
          () -> {
            requesting.set(false);
            engine.change.requestBlocks(1);
          });
    }
  }

  @Override
  public CompletionStage<Termination> termination() {
    return lifecycle.termination();
  }

  @Override
  public void close() {
    if (lifecycle.stop()) {
      // Never on the caller's thread: what is called back at the end may call this once more.
      node.scheduling.detach("close", engine::tearDown);
    }
    if (!node.scheduling.isOwnThread()) {
      // A callback cannot wait for itself; the node ends right after it.
      node.scheduling.await(lifecycle.ended());
      node.scheduling.awaitThreads();
    }
  }
}
