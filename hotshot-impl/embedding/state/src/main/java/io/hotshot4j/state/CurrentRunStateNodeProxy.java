package io.hotshot4j.state;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Status;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.node.Node;
import io.hotshot4j.state.internal.app.CallCounts;
import io.hotshot4j.state.internal.backend.BackendOutageRetrier;
import io.hotshot4j.state.internal.exec.CallResult;
import io.hotshot4j.state.internal.exec.ExecutionVersions;
import io.hotshot4j.state.internal.exec.UnsupportedVersionFailure;
import io.hotshot4j.state.internal.front.ConsistentReads;
import io.hotshot4j.state.internal.front.RequestFrontend;
import io.hotshot4j.state.internal.front.UntrustedQueryExecutor;
import io.hotshot4j.state.internal.receipt.CallSearch;
import io.hotshot4j.state.internal.receipt.ReceiptRanges;
import io.hotshot4j.state.internal.receipt.Subscriptions;
import io.hotshot4j.state.internal.store.StateVersion;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.CallPage;
import io.hotshot4j.state.receipt.ReceiptHandler;
import io.hotshot4j.state.receipt.Subscription;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.QueryResult;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.typed.Query;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;

/**
 * Delegates to a node's current engine and application, which are replaced whenever the node
 * restarts itself.
 */
final class CurrentRunStateNodeProxy<R> implements ReplicatedState<R>, ConsistentReads.Source {
  private final Node node;
  private final PerRunComponentFactory<R> runs;
  private final BackendOutageRetrier outage;
  private final Subscriptions subscriptions;
  private final boolean keepsReceipts;
  private final AtomicBoolean isClosed = new AtomicBoolean();

  private record Summary(
      BlockHeight height,
      Hash commitment,
      long bytes,
      int rules,
      int machineVersion,
      boolean isMigrating)
      implements StateSummary {}

  CurrentRunStateNodeProxy(
      Node node,
      PerRunComponentFactory<R> runs,
      BackendOutageRetrier outage,
      Subscriptions subscriptions,
      boolean keepsReceipts) {
    this.node = node;
    this.runs = runs;
    this.outage = outage;
    this.subscriptions = subscriptions;
    this.keepsReceipts = keepsReceipts;
    node.ended().whenComplete((_, failure) -> subscriptions.stop(failure));
  }

  private RequestFrontend<R> frontend() {
    return runs.latest().frontend();
  }

  @Override
  public CompletableFuture<Applied<R>> execute(Transaction transaction) {
    return frontend().execute(Objects.requireNonNull(transaction, "transaction"));
  }

  @Override
  public CompletableFuture<Applied<R>> execute(Request request) {
    return frontend().execute(Objects.requireNonNull(request, "request"));
  }

  @Override
  public Request prepare(Transaction transaction) {
    return frontend().prepare(Objects.requireNonNull(transaction, "transaction"));
  }

  @Override
  public <T> CompletableFuture<T> read(Consistency consistency, Function<StateView, T> query) {
    return read(frontend().reads(), consistency, Objects.requireNonNull(query, "query"));
  }

  private static <T> CompletableFuture<T> read(
      ConsistentReads reads, Consistency consistency, Function<StateView, T> query) {
    if (consistency.needsBarrier) {
      return reads.linearizable(query);
    }
    return consistency.isExact
        ? reads.at(consistency.height, query)
        : reads.atLeast(consistency.height, query);
  }

  @Override
  public <A> CompletableFuture<QueryResult<A>> query(Consistency consistency, Query<A> query) {
    return ask(consistency, (questions, state) -> questions.answer(state, query));
  }

  @Override
  public CompletableFuture<Applied<R>> simulate(
      Consistency consistency, PublicKey client, Transaction transaction) {
    return ask(consistency, (questions, state) -> questions.simulate(state, client, transaction));
  }

  @Override
  public CompletableFuture<QueryResult<CallPage>> findCalls(
      Consistency consistency, Bytes subject, Optional<String> cursor, int limit) {
    requireLimit(limit, CallSearch.MAX_CALLS);
    return ask(consistency, (questions, state) -> questions.calls(state, subject, cursor, limit));
  }

  @Override
  public CompletableFuture<List<BlockReceipt>> receipts(
      Consistency consistency, BlockHeight from, int limit) {
    Objects.requireNonNull(from, "from");
    requireLimit(limit, ReceiptRanges.MAX_RECEIPTS);
    requireReceipts();
    return ask(consistency, (questions, state) -> questions.receipts(state, from, limit));
  }

  private static void requireLimit(int limit, int most) {
    if (limit < 1 || limit > most) {
      throw new IllegalArgumentException("the limit must be 1 to " + most + ", not " + limit);
    }
  }

  private void requireReceipts() {
    if (!keepsReceipts) {
      throw new IllegalStateException("this node keeps no receipts; set retainedReceiptBytes");
    }
  }

  private <T> CompletableFuture<T> ask(
      Consistency consistency, BiFunction<UntrustedQueryExecutor<R>, StateView, T> question) {
    UntrustedQueryExecutor<R> questions = frontend().questions();
    return read(questions.reads(), consistency, state -> question.apply(questions, state));
  }

  @Override
  public CompletableFuture<CertifiedStateProof> prove(Consistency consistency, Bytes key) {
    return prove(consistency, key, Epoch.FIRST);
  }

  @Override
  public CompletableFuture<CertifiedStateProof> prove(
      Consistency consistency, Bytes key, Epoch known) {
    Objects.requireNonNull(key, "key");
    Objects.requireNonNull(known, "known");
    ConsistentReads reads = frontend().reads();
    if (consistency.needsBarrier) {
      return reads.proveLinearizable(key, known);
    }
    return consistency.isExact
        ? reads.proveAt(consistency.height, key, known)
        : reads.proveAtLeast(consistency.height, key, known);
  }

  @Override
  public ConsistentReads reads() {
    return frontend().reads();
  }

  @Override
  public CompletionStage<Void> ended() {
    return node.ended();
  }

  @Override
  public Subscription subscribe(BlockHeight from, ReceiptHandler handler) {
    Objects.requireNonNull(from, "from");
    Objects.requireNonNull(handler, "handler");
    requireReceipts();
    return subscriptions.add(() -> runs.latest().application().confirmedReceipts(), from, handler);
  }

  @Override
  public NodeReadiness readiness() {
    Optional<String> down = outage.reason(Duration.ZERO);
    if (down.isPresent() && !node.ended().toCompletableFuture().isDone()) {
      return NodeReadiness.of(NodeReadiness.Reason.APPLICATION_NOT_READY, down.get());
    }
    Optional<Throwable> failure = frontend().failure();
    if (failure.isPresent()) {
      return NodeReadiness.of(
          failure.get() instanceof DivergenceException
              ? NodeReadiness.Reason.DIVERGED
              : failure.get() instanceof UnsupportedVersionFailure
                  ? NodeReadiness.Reason.VERSION_UNKNOWN
                  : NodeReadiness.Reason.NOT_RUNNING,
          String.valueOf(failure.get().getMessage()));
    }
    Optional<String> migration = migrationFailure();
    if (migration.isPresent()) {
      return NodeReadiness.of(NodeReadiness.Reason.APPLICATION_NOT_READY, migration.get());
    }
    return runs.latest()
        .application()
        .doubt()
        .or(runs.latest().application()::objectionToReads)
        .filter(_ -> !isClosed.get())
        .map(why -> NodeReadiness.of(NodeReadiness.Reason.STATE_UNCONFIRMED, why))
        .or(() ->
            frontend()
                .stall()
                .filter(_ -> !isClosed.get())
                .map(why -> NodeReadiness.of(NodeReadiness.Reason.STALLED, why)))
        .orElseGet(this::readinessOfEngine);
  }

  /** Returns the latest and the retained states. */
  VersionedStore versions() {
    return runs.latest().application().decided().versions();
  }

  /** Returns why the machine's migration has failed, if it has and this node is not closed. */
  Optional<String> migrationFailure() {
    return runs.latest().application().switches().failure().filter(_ -> !isClosed.get());
  }

  /**
   * Returns the engine's readiness, but CATCHING_UP until the state has reached the height that was
   * decided at the start. The engine tolerates a small lag, but the state machine's admission
   * checks must see the effect of every transaction that this node has confirmed before the
   * restart.
   */
  private NodeReadiness readinessOfEngine() {
    NodeReadiness engine = node.readiness();
    var state = runs.latest().application().decided();
    BlockHeight height = state.height();
    BlockHeight needed = state.notBeforeStart(height);
    return engine.isReady() && needed.isAfter(height)
        ? NodeReadiness.of(
            NodeReadiness.Reason.CATCHING_UP,
            "catching up: at height %s of %s".formatted(height, needed))
        : engine;
  }

  @Override
  public StateSummary summary() {
    ExecutionVersions regime = runs.latest().application().regime();
    StateVersion version = runs.latest().application().decided().version();
    return new Summary(
        version.height(),
        version.trie().commitment(),
        version.trie().size(),
        regime.rules(),
        regime.machineVersion(),
        regime.isMigrating());
  }

  @Override
  public L1Status l1Status() {
    return runs.l1Status();
  }

  @Override
  public void approveUpgrade(int machineVersion) {
    frontend().approveUpgrade(machineVersion);
  }

  @Override
  public void approveRules(int rules) {
    frontend().declarations().approveRules(rules);
  }

  @Override
  public void failL1Message(long index) {
    frontend().declarations().failMessage(index);
  }

  @Override
  public Map<String, Double> metrics() {
    var application = runs.latest().application();
    ExecutionVersions regime = application.regime();
    CallCounts calls = application.callCounts();
    Map<String, Double> all = new TreeMap<>(node.metrics());
    ObjLongConsumer<String> put = (name, value) -> all.put("hotshot.state." + name, (double) value);
    put.accept("rules", regime.rules());
    put.accept("machine.version", regime.machineVersion());
    put.accept("upgrade.pending", application.awaitsUpgrade() ? 1 : 0);
    put.accept("migrating", regime.isMigrating() ? 1 : 0);
    put.accept("calls.done", calls.of(CallResult.Status.DONE));
    put.accept("calls.refused", calls.of(CallResult.Status.REFUSED));
    put.accept("calls.threw", calls.of(CallResult.Status.THREW));
    put.accept("hook.failures", application.hookFailures().count());
    put.accept("tolerated", application.switches().tolerated());
    return all;
  }

  @Override
  public HotShotNode engine() {
    return node.engine();
  }

  @Override
  public void close() {
    if (isClosed.getAndSet(true)) {
      // A repeated call must not wait for the node: it may come from a callback that the first call
      // waits for.
      engine().close();
    } else {
      subscriptions.stop(null);
      node.close();
      subscriptions.awaitEnd();
    }
  }
}
