package io.hotshot4j.state;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.ethereum.internal.shared.Ed25519Only;
import io.hotshot4j.ethereum.internal.shared.HomeFileNames;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.l1.L1Status;
import io.hotshot4j.l1.internal.BridgeAccess;
import io.hotshot4j.l1.internal.BridgeAnchor;
import io.hotshot4j.l1.internal.EndSigning;
import io.hotshot4j.l1.internal.Recipients;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.state.internal.app.InitialStatePeerCheck;
import io.hotshot4j.state.internal.app.L1EntrySelector;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.app.UnsupportedVersionL1Application;
import io.hotshot4j.state.internal.backend.BackendOutageRetrier;
import io.hotshot4j.state.internal.backend.JdbcBackend;
import io.hotshot4j.state.internal.backend.RetryingBackend;
import io.hotshot4j.state.internal.bridge.BridgeReads;
import io.hotshot4j.state.internal.exec.ExecutionVersions;
import io.hotshot4j.state.internal.front.FrontendContext;
import io.hotshot4j.state.internal.front.FrontendEnvironment;
import io.hotshot4j.state.internal.front.RequestFrontend;
import io.hotshot4j.state.internal.front.SystemFrontendEnvironment;
import io.hotshot4j.state.internal.receipt.Subscriptions;
import io.hotshot4j.state.internal.store.BackendBatchSettings;
import io.hotshot4j.state.internal.store.Flusher;
import io.hotshot4j.state.internal.store.VersionRetention;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.WorkLimits;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.state.typed.TypedMachine;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates a new application and request frontend, on the same backend, each time that a node starts
 * or restarts its engine.
 */
final class PerRunComponentFactory<R> implements NodeExtension {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(PerRunComponentFactory.class);

  /** Calls wait through an outage of the backend this long. After that, new ones are refused. */
  private static final Duration SHORT_OUTAGE = Duration.ofSeconds(5);

  private static final long FIRST_BLOCK_MILLIS = 250;

  /**
   * The view timeout that each unit of an L1 message's work limit requires: a full batch gets 2
   * microseconds per unit, and must fit in a quarter of the timeout.
   */
  private static final long TIMEOUT_NANOS_PER_UNIT = L1Batch.MAX_MESSAGES * 2_000L * 4;

  /** The builder's settings, which apply each time that the node starts or restarts its engine. */
  record Settings(
      long cacheBytes,
      boolean readsAhead,
      Duration lifetime,
      VersionRetention history,
      long receiptBytes,
      List<Table<?, ?>> tables) {}

  /**
   * The components created for one start of the node's engine. They refuse calls once that engine
   * has stopped.
   */
  record Started<R>(StateApplication<R> application, RequestFrontend<R> frontend) {}

  private record Opened<R>(
      StateMachine<R> machine,
      StateApplication<R> application,
      FrontendEnvironment scheduler,
      Duration lifetime,
      Waiter waiter) {}

  /**
   * Tells backend calls how long to retry during an outage, and ends their wait when the node stops
   * or restarts. The engine's {@code close} waits for its callbacks, so they must stop waiting
   * before that.
   */
  private static final class Waiter implements BackendOutageRetrier.Waiter, AutoCloseable {
    private final Duration lifetime;
    private final Subscriptions subscriptions;
    private volatile Optional<HotShotNode> engine = Optional.empty();
    private volatile Optional<SystemFrontendEnvironment> scheduler = Optional.empty();
    private volatile boolean isClosed;

    Waiter(Duration lifetime, Subscriptions subscriptions) {
      this.lifetime = lifetime;
      this.subscriptions = subscriptions;
    }

    @Override
    public boolean isOver() {
      return isClosed || engine.filter(it -> it.status().state() != NodeState.RUNNING).isPresent();
    }

    /**
     * Returns how long the current thread may wait for the backend: not at all for readers of
     * receipts and the thread that times requests out, the request lifetime for the scheduler's
     * other threads, which run queries, and otherwise without limit.
     */
    @Override
    public long timeoutNanos() {
      if (subscriptions.isReading()) {
        return 0;
      }
      return scheduler
          .filter(SystemFrontendEnvironment::ownsCurrentThread)
          .map(own -> own.isMainThread() ? 0 : lifetime.toNanos())
          .orElse(BackendOutageRetrier.UNLIMITED);
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  /**
   * The source of signed batches of L1 messages: the one that the builder has set, or that of the
   * engine's latest start.
   */
  private volatile L1Source l1 = L1Source.NONE;

  private volatile boolean hasDurableLog = true;
  private volatile @Nullable Genesis genesis;

  private final BackendOutageRetrier outage;
  private final Subscriptions subscriptions;

  private final BridgeAccess bridge = new BridgeReads(() -> latest().frontend().reads());
  private volatile RetryingBackend.@Nullable Shared shared;
  private volatile Optional<EndSigning> endSigning = Optional.empty();
  private volatile Optional<DivergenceReportWriter> divergence = Optional.empty();
  private volatile @Nullable PublicKey self;
  private volatile @Nullable Opened<R> opened;
  private volatile @Nullable Started<R> started;

  PerRunComponentFactory(BackendOutageRetrier outage, Subscriptions subscriptions) {
    this.outage = outage;
    this.subscriptions = subscriptions;
  }

  /** Makes the node follow L1. Must be called before the node starts. */
  void follow(L1Source source) {
    l1 = source;
  }

  private static void warnAtFirstStart(Genesis genesis, StateMachine<?> machine) {
    if (machine instanceof TypedMachine) {
      Ed25519Only.objection("an Account that is not an Ethereum address", genesis)
          .ifPresent(LOG.get()::warn);
    }
  }

  /**
   * Records whether the consensus log is durable. An in-memory log ends with the process, so no
   * later start can need its blocks. Must be called before the node starts.
   */
  void keepLogIn(ConsensusStorage storage) {
    hasDurableLog = !(storage instanceof MemoryStorage);
  }

  void open(NodeRun run, StateMachine<R> machine, StateBackend backend, Settings settings) {
    if (run.genesis().availability().isDispersed()) {
      throw new HotShotException(
          "The genesis has a DA committee, but a state machine needs every payload on every node."
              + " Remove 'daCommittee' from the genesis, or implement DispersedApplication");
    }
    genesis = run.genesis();
    l1 = run.l1Source();
    Waiter waiter = run.own(new Waiter(settings.lifetime(), subscriptions));
    RetryingBackend retrying = retrying(run, backend, waiter);
    Scheduler time = run.find(Scheduler.class).orElse(Scheduler.SYSTEM);
    StateApplication<R> application =
        new StateApplication<>(
            machine, retrying, run.genesis(), run.crypto(), settings.cacheBytes(), time::nanoTime);
    run.own(application::close);
    divergence = Optional.of(new DivergenceReportWriter(run, application.reporter()));
    run.file(HomeFileNames.DIVERGENCE + "view-").ifPresent(application.disagreements()::writeTo);
    if (!run.hasRun() && application.decided().height().equals(BlockHeight.GENESIS)) {
      warnAtFirstStart(run.genesis(), machine);
    }
    self = run.crypto().signer().publicKey();
    endSigning = run.find(EndSigning.class);
    if (endSigning.isEmpty() && application.outdated().isPresent()) {
      throw application.outdated().get();
    }
    if (application.outdated().isEmpty()) {
      // Also without a home, so that a type which the codec lacks fails the start.
      SchemaChangeCheck types = new SchemaChangeCheck(machine, settings.tables(), run.genesis());
      run.file(HomeFileNames.MACHINE_SCHEMA)
          .ifPresent(
              file -> types.update(file, run.hasRun(), application.regime().hasFourthRules()));
    }
    application.keepReceipts(settings.receiptBytes(), subscriptions::wake);
    application.decided().retain(settings.history());
    if (settings.readsAhead()) {
      application.enableReadAhead();
    }
    application.l1().follow(l1);
    run.find(Recipients.class).ifPresent(application.admissions()::use);
    run.find(Members.class)
        .ifPresent(sharing -> application.readHeadersWith(sharing::applicationData));
    run.own(
        Flusher.start(
            application.decided().versions(),
            backend instanceof JdbcBackend
                ? BackendBatchSettings.DATABASE
                : BackendBatchSettings.SMALL,
            time,
            failure -> {
              if (!waiter.isOver()) {
                run.fail(
                    new NodeException("Cannot flush the state: " + failure.getMessage(), failure));
              }
            }));
    if (application.decided().height().equals(BlockHeight.GENESIS)) {
      // Test a new backend with an empty write: if it rejects writes, the start must fail instead
      // of waiting for it.
      VersionedStore versions = application.decided().versions();
      versions.amend(versions.current().trie(), List.of());
    }
    retrying.onOpened();
    FrontendEnvironment scheduler =
        run.find(FrontendEnvironment.Source.class)
            .map(it -> it.open(run))
            .orElseGet(() -> threads(run, waiter, time));
    opened = new Opened<>(machine, application, scheduler, settings.lifetime(), waiter);
    // Register the waiter again, so that it closes before the scheduler. That aborts the queries
    // that wait for the backend, which would otherwise block the scheduler's close.
    run.own(waiter);
    // Stops the frontend after the engine is closed, and while the scheduler can still fail the
    // pending calls.
    run.own(() -> Optional.ofNullable(started).ifPresent(it -> it.frontend().stop()));
  }

  private static FrontendEnvironment threads(NodeRun run, Waiter waiter, Scheduler time) {
    SystemFrontendEnvironment scheduler =
        run.own(new SystemFrontendEnvironment(run.id().toString(), time::currentTimeMillis));
    waiter.scheduler = Optional.of(scheduler);
    return scheduler;
  }

  /**
   * Throws if the view timeout is too short to execute a full L1 batch at the work limit of any
   * machine version from the current one on. A leader executes a whole batch while it builds, and
   * cannot shorten it. The network can switch only to versions that this machine has, so their
   * limits are known. Before state rules version 3, a message has the limit of a call. That is
   * considered only for the machine version in force, because a node that is catching up cannot
   * know the rules of later ones.
   */
  private static void requireTimeForEntries(Opened<?> parts, Duration viewTimeout) {
    long max = viewTimeout.toNanos() / TIMEOUT_NANOS_PER_UNIT;
    ExecutionVersions regime = parts.application().regime();
    int current = regime.machineVersion();
    for (int version = parts.machine().machineVersion(); version >= current; version--) {
      WorkLimits limits = parts.machine().workLimits(version);
      boolean isOfCall =
          !regime.hasThirdRules() && version == current && limits.perCall() >= limits.perMessage();
      long units = isOfCall ? limits.perCall() : limits.perMessage();
      if (units > max) {
        throw new HotShotException(
            ("With followL1, a leader needs time for %d messages, and version %d of the machine"
                    + " allows each %d units of work. Raise viewTimeout to at least %.0f ms, or"
                    + " lower WorkLimits.%s to at most %d")
                .formatted(
                    L1Batch.MAX_MESSAGES,
                    version,
                    units,
                    Math.ceil((double) units * TIMEOUT_NANOS_PER_UNIT / 1e6),
                    isOfCall ? "perCall" : "perMessage",
                    max));
      }
    }
  }

  Optional<L1Follower> follower() {
    return l1 instanceof L1Follower follower ? Optional.of(follower) : Optional.empty();
  }

  @Override
  public void prepare(Node.Builder node) {
    follower().map(NodeExtension::following).ifPresent(node::with);
    node.engine(engine ->
        engine
            .discountInChanges(this::outdatedIn)
            .databaseHeight(Objects.requireNonNull(opened).application().decided().height()));
  }

  /**
   * Returns this node's key with a reason if the node is in the committee and outdated (it lacks
   * the version of the state machine or rules that the network uses); otherwise an empty map. An
   * outdated node that keeps running does not vote, so no change of members may rely on it for a
   * quorum.
   */
  private Map<PublicKey, String> outdatedIn(Committee committee) {
    PublicKey key = Objects.requireNonNull(self);
    return Objects.requireNonNull(opened)
        .application()
        .outdated()
        .filter(_ -> committee.indexOf(key).isPresent())
        .map(_ -> Map.of(key, "this node is outdated; upgrade it"))
        .orElse(Map.of());
  }

  @Override
  public <T> Optional<T> find(Class<T> type) {
    if (type.equals(L1Status.class) && started != null) {
      return Optional.of(type.cast(l1Status()));
    }
    return Stream.of(l1, bridge)
        .filter(it -> type.isInstance(it) && !it.equals(L1Source.NONE))
        .map(type::cast)
        .findFirst();
  }

  /** Returns the L1 follower's status, combined with the application's L1 position and problems. */
  L1Status l1Status() {
    L1EntrySelector entries = latest().application().l1();
    L1Status read =
        follower()
            .map(L1Follower::status)
            .orElse(new L1Status(Optional.empty(), 0, List.of(), 0, Optional.empty()));
    return new L1Status(
        entries.position(),
        read.undelivered(),
        read.missingSigners(),
        read.dropped(),
        latest().application().switches().failure().or(entries::problem).or(read::problem));
  }

  private RetryingBackend retrying(NodeRun run, StateBackend backend, Waiter waiter) {
    if (shared == null) {
      shared = new RetryingBackend.Shared(backend, outage, VersionedStore::revisionOf);
    }
    String lost = " has lost updates, as in a failover; opening it again to replay their blocks";
    return new RetryingBackend(shared, waiter, () -> run.restart(backend + lost));
  }

  /**
   * Returns why this member must not bootstrap a network. Otherwise it computes the initial state
   * now, so that it fails before it stores a wrong genesis. Any other node may get a snapshot.
   */
  Optional<String> objectionToBootstrap() {
    Opened<R> parts = Objects.requireNonNull(opened);
    Genesis network = Objects.requireNonNull(genesis);
    int version = parts.machine().machineVersion();
    Optional<String> objection =
        objectionToRules(network, version)
            .or(() -> InitialStatePeerCheck.objectionToFounding(network, version));
    if (objection.isEmpty() && network.protocolVersion() >= SigningDomain.NEWEST_VERSION) {
      parts.application().initialize();
    }
    return objection;
  }

  private static Optional<String> objectionToRules(Genesis genesis, int machineVersion) {
    int rules = GenesisRulesAndMachineVersion.of(genesis).rules();
    return rules < GenesisRulesAndMachineVersion.NEWEST
        ? Optional.of(
            ("the genesis has state rules version %d: put \"stateRules\": %d and \"machineVersion\": %d into its file, or create it with StateRules.newest")
                .formatted(rules, GenesisRulesAndMachineVersion.NEWEST, machineVersion))
        : Optional.empty();
  }

  Application application() {
    StateApplication<R> state = Objects.requireNonNull(opened).application();
    return endSigning.isPresent() ? new UnsupportedVersionL1Application(state) : state;
  }

  @Override
  public NodeOptions options(NodeRun run, NodeOptions options) {
    // With Members, the engine takes snapshots whenever it prunes.
    if (hasDurableLog && run.find(Members.class).isEmpty()) {
      // Sync state writes to disk if the log is pruned without snapshots. Evaluate that lazily,
      // because a later extension may still change the options.
      VersionedStore versions = Objects.requireNonNull(opened).application().decided().versions();
      versions.syncIf(() -> prunesWithoutSnapshots(run.options()));
    }
    return options;
  }

  private static boolean prunesWithoutSnapshots(NodeOptions options) {
    return options.snapshotEvery() == 0 && options.retainedBlocks() != NodeOptions.RETAIN_ALL;
  }

  @Override
  public void attach(NodeRun run, HotShotNode engine) {
    Opened<R> parts = Objects.requireNonNull(opened);
    follower().ifPresent(_ -> L1EntrySelector.requireCapacity(engine.epochs().latest()));
    follower().ifPresent(_ -> requireTimeForEntries(parts, run.options().timing().viewTimeout()));

    FrontendContext<R> context =
        new FrontendContext<>(
            run.genesis(),
            run.crypto().signer(),
            parts.application(),
            engine,
            parts.scheduler(),
            parts.lifetime(),
            run.options().pool());
    parts.waiter().engine = Optional.of(engine);
    // Write the report on close too, in case the host closes the node before onEngineFailure.
    var end = engine.termination().toCompletableFuture();
    run.own(() ->
        Optional.ofNullable(end.getNow(null))
            .flatMap(it -> it.cause())
            .ifPresent(this::onEngineFailure));
    RequestFrontend<R> frontend = RequestFrontend.start(context);
    Optional.ofNullable(started).ifPresent(last -> frontend.inheritApproval(last.frontend()));
    frontend.refuseWhile(() -> outage.reason(SHORT_OUTAGE));
    run.find(BridgeAnchor.class).ifPresent(it -> frontend.refuseCallsWhile(it::objectionToCalls));
    endSigning.ifPresent(parts.application().switches()::awaitEnds);
    started = new Started<>(parts.application(), frontend);
    if (run.genesis().initialState().equals(Hash.ZERO)) {
      requestFirstBlock(context);
    }
  }

  @Override
  public void onEngineFailure(Throwable cause) {
    divergence.ifPresent(it -> it.onFailure(cause));
  }

  /**
   * Requests blocks repeatedly until the first one is decided. Unless the genesis names the initial
   * state, only a decided block shows that the members have the same one.
   */
  private static void requestFirstBlock(FrontendContext<?> node) {
    if (node.application().decided().height().equals(BlockHeight.GENESIS)) {
      node.engine().requestBlock();
      node.scheduler().schedule(FIRST_BLOCK_MILLIS, () -> requestFirstBlock(node));
    }
  }

  Started<R> latest() {
    return Objects.requireNonNull(started);
  }
}
