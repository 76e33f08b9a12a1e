package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.MessageChannel;
import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.NotAdmittedException;
import io.hotshot4j.api.PayloadShare;
import io.hotshot4j.api.Receipt;
import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.Rejoining;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.SigningHold;
import io.hotshot4j.api.StepListener;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.Termination;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.crypto.EquivocationProof;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.Homecoming;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.runtime.internal.channel.ApplicationChannels;
import io.hotshot4j.runtime.internal.context.Lifecycle;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.event.StepTimer;
import io.hotshot4j.runtime.internal.forwarding.OfflineSubmissionGate;
import io.hotshot4j.runtime.internal.health.CallbackTracker;
import io.hotshot4j.runtime.internal.health.StallWatchdog;
import io.hotshot4j.runtime.internal.health.WatchedApplication;
import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.pool.PendingReceipts;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.signing.ApplicationDataSigner;
import io.hotshot4j.runtime.internal.snapshot.RequestedSnapshot;
import io.hotshot4j.runtime.internal.verify.EpochContext;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.ProposeDelayCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The implementation of a running node, which the host application calls. Thread-safe. */
public final class DefaultHotShotNode implements HotShotNode {
  private static final int MAX_LAG_BLOCKS = 32;
  private static final long LAG_POLL_NANOS = 50_000_000;
  private static final long SNAPSHOT_POLL_NANOS = 250_000_000;

  private final NodeContext node;
  private final Lifecycle lifecycle;
  private final PendingReceipts receipts = new PendingReceipts();
  private final ApplicationChannels channels = new ApplicationChannels();
  private final ApplicationDataSigner dataSigner;
  private final StallWatchdog watchdog;
  private final CompositionRoot.Base base;
  private final CompositionRoot.Applying applying;
  private final CompositionRoot.Consensus consensus;
  private final OfflineSubmissionGate offlineGate;
  private final SigningHoldPoller holdPoller;
  private final AtomicBoolean requesting = new AtomicBoolean();
  private final AtomicReference<CompletableFuture<BlockHeight>> snapshot =
      new AtomicReference<>(CompletableFuture.completedFuture(BlockHeight.GENESIS));

  private DefaultHotShotNode(
      NodeComponents given,
      Scheduling scheduling,
      Lifecycle lifecycle,
      Optional<SigningHold> hold) {
    this.lifecycle = lifecycle;
    CallbackTracker callbacks = new CallbackTracker(scheduling, !given.assignment().isDispersed());
    StepTimer steps = new StepTimer(given.self().toPeerId().toString(), scheduling::nanoTime);
    var watched =
        given
            .withApplication(WatchedApplication.of(given.application(), callbacks, steps))
            .withTransport(channels.wrap(given.transport()));
    node = NodeContext.open(watched, scheduling, lifecycle, steps);
    ProposeDelayCheck.warning(given.options().timing(), given.pacing().spacing())
        .ifPresent(node.reporter()::warn);
    node.onClose(callbacks::close); // Closes after all loops, and before the storage.
    node.onClose(receipts::close);
    node.onClose(channels::close);
    node.net().members().follow(channels::setMembers);

    watchdog = new StallWatchdog(node, callbacks);
    // The pool calls the application through the wrapper that detects hanging callbacks only if one
    // of these methods is overridden: it calls them for every transaction, and their defaults
    // cannot block.
    boolean filters = WatchedApplication.overrides(given.application(), "quotaKey", "objectionTo");
    base = new CompositionRoot.Base(node, filters ? watched : given, receipts);
    dataSigner = new ApplicationDataSigner(node, base.attestations::whenIdle);
    node.onClose(dataSigner::close);
    holdPoller = new SigningHoldPoller(node, base, hold);
    applying = new CompositionRoot.Applying(node, base, receipts);
    consensus = new CompositionRoot.Consensus(node, base, applying);
    offlineGate =
        new OfflineSubmissionGate(
            node, base.loop, base.applicationLane, () -> applying.readiness.readiness(status()));
  }

  /**
   * Starts a node; returns once it has recovered and listens.
   *
   * @throws HotShotException if it cannot start; all its components are then closed
   */
  public static DefaultHotShotNode start(NodeComponents components, Scheduling scheduling) {
    return start(components, scheduling, Optional.empty());
  }

  /**
   * Starts a node. If {@code hold} is present, the node signs nothing until that condition is met.
   */
  public static DefaultHotShotNode start(
      NodeComponents components, Scheduling scheduling, Optional<SigningHold> hold) {
    return start(components, scheduling, hold, _ -> {});
  }

  /**
   * Starts a node, and reports to {@code onStep} what startup is waiting for. If {@code hold} is
   * present, the node signs nothing until that condition is met.
   */
  public static DefaultHotShotNode start(
      NodeComponents components,
      Scheduling scheduling,
      Optional<SigningHold> hold,
      Consumer<String> onStep) {
    Lifecycle lifecycle = new Lifecycle(scheduling, onStep);
    try {
      lifecycle.waitFor("reading the storage");
      DefaultHotShotNode runtime = new DefaultHotShotNode(components, scheduling, lifecycle, hold);
      new EngineCoordinator(runtime.node, runtime.base, runtime.applying, runtime.consensus)
          .start();
      runtime.watchdog.start(components.application(), runtime.applying.stalls, runtime::status);
      return runtime;
    } catch (RuntimeException | Error e) {
      // Failure policy: whatever kept the node from starting, nothing of it may be left behind.
      lifecycle.stop();
      lifecycle.closers().closeAll();
      scheduling.awaitThreads();
      throw FailureText.explained("The node could not start", e);
    }
  }

  @Override
  public CompletionStage<SubmitResult> submit(Transaction transaction) {
    return offer(transaction, false, this::intoPool);
  }

  @Override
  public List<CompletionStage<SubmitResult>> submitAll(List<Transaction> transactions) {
    List<Transaction> all = List.copyOf(transactions);
    Transaction.hashAll(base.pool.fitting(all));
    List<CompletionStage<SubmitResult>> answers = new ArrayList<>(all.size());
    Function<Transaction, CompletionStage<SubmitResult>> intoPool = this::intoPool;
    for (Transaction transaction : all) {
      answers.add(answer(transaction, false, intoPool));
    }
    base.onPoolChanged();
    return answers;
  }

  @Override
  public CompletionStage<SubmitResult> resubmit(Transaction transaction) {
    return offer(transaction, true, this::intoPool);
  }

  @Override
  public CompletionStage<SubmitResult> resubmit(Transaction transaction, BlockHeight checked) {
    Objects.requireNonNull(checked, "checked");
    return offer(
        transaction, true, it -> CompletableFuture.completedStage(base.pool.resubmit(it, checked)));
  }

  @Override
  public BlockHeight checkedHeight() {
    return base.pool.checkedHeight();
  }

  @Override
  public boolean isInDoubt(Hash transaction) {
    return base.pool.isInDoubt(transaction);
  }

  private CompletionStage<SubmitResult> intoPool(Transaction transaction) {
    return CompletableFuture.completedStage(base.pool.submit(transaction));
  }

  @Override
  public CompletionStage<Receipt> submitForReceipt(Transaction transaction) {
    if (node.components().assignment().isDispersed() && !node.components().options().retrieval()) {
      return CompletableFuture.failedStage(
          new UnsupportedOperationException(
              "Receipts need every payload. Use submit, or NodeOptions.withRetrieval(true)"));
    }
    return offer(transaction, false, each -> receipts.submit(base.pool, each));
  }

  private <T> CompletionStage<T> offer(
      Transaction transaction,
      boolean isBacklog,
      Function<Transaction, CompletionStage<T>> submit) {
    Objects.requireNonNull(transaction, "transaction");
    CompletionStage<T> answer = answer(transaction, isBacklog, submit);
    base.onPoolChanged();
    return answer;
  }

  private <T> CompletionStage<T> answer(
      Transaction transaction,
      boolean isBacklog,
      Function<Transaction, CompletionStage<T>> submit) {
    if (!lifecycle.isRunning()) {
      return CompletableFuture.failedStage(
          new IllegalStateException("The node is " + lifecycle.state() + ", not RUNNING"));
    }
    return CompletionStages.called(() -> {
      Optional<String> held = holdPoller.reason();
      if (held.isPresent() && !isBacklog) {
        throw new NotAdmittedException(held.get());
      }
      base.handover.accept(transaction, isBacklog);
      if (!isBacklog && offlineGate.isClosed() && !base.pool.isOwnOrDecided(transaction.hash())) {
        return offlineGate.postpone(transaction, () -> offer(transaction, false, submit));
      }
      return submit.apply(transaction);
    });
  }

  @Override
  public void withdraw(Transaction transaction) {
    if (base.pool.withdraw(transaction.hash())) {
      receipts.onObjection(transaction, "it has been withdrawn, but may still be decided");
      base.onPoolChanged();
    }
  }

  @Override
  public boolean isPending(Hash transaction) {
    return base.pool.contains(transaction);
  }

  @Override
  public Flow.Publisher<NodeEvent> events() {
    return node.events();
  }

  @Override
  public NodeStatus status() {
    ReplicaStatus replica = base.loop.status();
    Committee committee =
        node.epochs().history().membership(replica.record().epoch()).orElseThrow().committee();
    Block decided = base.log.last();
    return new NodeStatus(
        lifecycle.state(),
        replica.signs() ? Role.MEMBER : Role.OBSERVER,
        replica.view(),
        committee.member(replica.leader()).key(),
        replica.record().highQc().view(),
        decided.view(),
        decided.height(),
        decided.commitment(),
        applying.applied.get(),
        node.net().peers().count(),
        base.pool.size(),
        base.pool.bytes(),
        replica.failedViews(),
        node.reporter().viewsTimedOut(),
        node.net().rejections().count(),
        node.net().rejections().last(),
        replica.homecoming().map(progress -> rejoining(progress, committee)),
        node.net().connection().isConnected(),
        node.net().connection().problem(),
        replica.certifiedHeight(),
        base.pool.waiting(),
        replica.gaveUp());
  }

  @Override
  public Optional<RecoveryPlan> recovery() {
    return node.start().recoveryAt(base.log.last().height());
  }

  @Override
  public Set<PublicKey> unreachableMembers() {
    return node.epochs().current().membership().committee().members().stream()
        .map(Member::key)
        .filter(key -> !key.equals(node.components().self()))
        .filter(key -> !node.net().peers().isPresent(key.toPeerId()))
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public boolean isFetchingHistory() {
    return applying.history.expectsBlocks();
  }

  @Override
  public NodeReadiness readiness() {
    Optional<String> loss = node.components().storage().lostFiles();
    if (lifecycle.isRunning() && loss.isPresent()) {
      return NodeReadiness.of(NodeReadiness.Reason.STALLED, loss.get());
    }
    if (lifecycle.isRunning() && node.reporter().waitsForLog()) {
      return NodeReadiness.of(
          NodeReadiness.Reason.STALLED,
          "stalled: the node cannot sign until its log takes a line; check the log's disk or pipe");
    }
    Optional<String> held = holdPoller.reason();
    if (lifecycle.isRunning() && held.isPresent()) {
      return NodeReadiness.of(NodeReadiness.Reason.HELD, held.get());
    }
    EpochContext epoch = node.epochs().current();
    if (lifecycle.isRunning() && !epoch.isSupported()) {
      return NodeReadiness.of(
          NodeReadiness.Reason.VERSION_UNKNOWN,
          "epoch %s uses protocol version %d; upgrade this node"
              .formatted(epoch.epoch(), epoch.membership().protocolVersion()));
    }
    Optional<String> barred = applying.change.transportProblem();
    if (lifecycle.isRunning() && barred.isPresent()) {
      return NodeReadiness.of(
          NodeReadiness.Reason.NOT_CONNECTED, "this node cannot become a member: " + barred.get());
    }
    NodeReadiness readiness = watchdog.readiness(applying.readiness.readiness(status()));
    return base.period.explain(base.slowMember.explain(base.handover.explain(readiness)));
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
    if (height.isAfter(base.log.last().height())) {
      return Optional.empty();
    }
    Optional<DecidedBlock> block = base.log.decidedBlock(height);
    // Retrieves the missing payload even if the application got it elsewhere, because the
    // application may have lost it, and a member that signs states for L1 must know for every block
    // whether its payload is valid.
    if (block.isEmpty() && lifecycle.isRunning() && node.components().options().retrieval()) {
      applying.mode.scanner().ifPresent(scanner -> scanner.complete(height));
    }
    return block;
  }

  @Override
  public Proposer proposer(Block block) {
    return node.epochs().history().proposer(Objects.requireNonNull(block, "block"));
  }

  @Override
  public Optional<PayloadShare> share(BlockHeight height) {
    Objects.requireNonNull(height, "height");
    return height.isAfter(base.log.last().height())
        ? Optional.empty()
        : base.log
            .decided(height)
            .map(BlockLogReader.Decided::record)
            .flatMap(stored ->
                node.epochs().parts(stored.block().leaf().epoch()).assignment().ownShare(stored));
  }

  @Override
  public EpochStatus epochStatus() {
    return consensus.epochSwitch.status(() -> applying.readiness.readiness(status()));
  }

  @Override
  public Optional<String> staleReason() {
    return holdPoller
        .reason()
        .or(() -> consensus.epochSwitch.staleReason(applying.readiness.readiness(status())));
  }

  @Override
  public EpochHistory epochs() {
    return base.history;
  }

  @Override
  public void requestBlock() {
    ReplicaStatus replica = base.loop.status();
    if (replica.signs()) {
      applying.stalls.onRequested(replica.decided().height());
      base.slowMember.onBlockRequested();
    }
    if (lifecycle.isRunning() && requesting.compareAndSet(false, true)) {
      base.loop.execute(this::requestOnceApplied);
    }
  }

  /**
   * Asks the network to produce a block once the application has nearly caught up with the decided
   * height, and polls until then. Otherwise an application that requests a block after each one
   * that it applies would never catch up.
   */
  private void requestOnceApplied() {
    BlockHeight decided = base.log.lastDecided();
    long lag = decided.value() - applying.applied.get().value();
    if (lag > MAX_LAG_BLOCKS || applying.lacksStateAt(decided)) {
      base.loop.after(LAG_POLL_NANOS, this::requestOnceApplied);
    } else {
      requesting.set(false);
      applying.change.requestBlocks(1);
    }
  }

  @Override
  public CompletionStage<BlockHeight> takeSnapshot() {
    if (!node.components().supportsSnapshots() || node.components().assignment().isDispersed()) {
      return CompletableFuture.failedStage(
          new UnsupportedOperationException(
              "This needs an application and a storage with snapshots, and no DA committee"));
    }
    var fresh = new CompletableFuture<BlockHeight>();
    var result = snapshot.updateAndGet(last -> last.isDone() ? fresh : last);
    if (result.equals(fresh)) {
      var _ =
          lifecycle
              .halted()
              .thenRun(
                  () -> result.completeExceptionally(new HotShotException("The node has stopped")));
      base.applicationLane.execute(() ->
          poll(new RequestedSnapshot(base.startup.snapshots(), applying.applied.get()), result));
    }
    return result.minimalCompletionStage();
  }

  private void poll(RequestedSnapshot request, CompletableFuture<BlockHeight> result) {
    if (request.isWaiting()) {
      applying.cursor.runIfIdle(() -> request.tryAt(applying.applied.get(), base.log));
    }
    if (request.isWaiting()) {
      requestBlock(); // The application may refuse a snapshot after some blocks.
    }
    request.report(result);
    if (!result.isDone()) {
      base.loop.execute(() ->
          base.loop.after(
              SNAPSHOT_POLL_NANOS,
              () -> base.applicationLane.execute(() -> poll(request, result))));
    }
  }

  @Override
  public List<EquivocationProof> equivocations() {
    return node.reporter().equivocations();
  }

  @Override
  public MessageChannel openChannel(
      int number, int bytesPerSecond, BiConsumer<PublicKey, Bytes> receiver) {
    return channels.open(node, number, bytesPerSecond, receiver);
  }

  @Override
  public CompletionStage<Signature> sign(String purpose, Bytes data) {
    return dataSigner.sign(
        Objects.requireNonNull(purpose, "purpose"), Objects.requireNonNull(data, "data"));
  }

  @Override
  public void addStepListener(StepListener listener) {
    node.steps().add(listener);
  }

  @Override
  public CompletionStage<Termination> termination() {
    return lifecycle.termination();
  }

  @Override
  public void close() {
    if (lifecycle.stop()) {
      // Tears the node down on another thread, because a termination callback may call close again.
      node.scheduling().detach("close", node::tearDown);
    }
    if (!node.scheduling().isOwnThread()) {
      // Only other threads wait for termination. A callback would wait for itself; the node ends
      // right after it returns.
      node.scheduling().await(lifecycle.ended());
      node.scheduling().awaitThreads();
    }
  }
}
