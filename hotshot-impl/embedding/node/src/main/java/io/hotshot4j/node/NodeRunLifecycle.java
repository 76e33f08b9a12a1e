package io.hotshot4j.node;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.ManagedApplication;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.Termination;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.node.internal.CdnTimingCacheFile;
import io.hotshot4j.node.internal.CryptoAndStorageProvider;
import io.hotshot4j.node.internal.L1StartupTimeBudget;
import io.hotshot4j.node.internal.MemberKeyParser;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.runtime.NodeBuilder;
import io.hotshot4j.support.internal.chain.NoSkipAheadStorage;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import io.hotshot4j.support.internal.text.CallbackFailureTagger;
import io.hotshot4j.support.internal.thread.FutureFailures;
import io.hotshot4j.support.internal.thread.Mutex;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Opens the transport, storage, application and engine of one run, and closes them. A run lasts
 * until the node stops, leaves the network or restarts its engine.
 */
final class NodeRunLifecycle implements NodeRun, AutoCloseable {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(NodeRunLifecycle.class);
  private static final long FACTORY_MILLIS = 5_000;

  /**
   * The settings that stay the same when a node restarts its engine. If {@code storage} is empty,
   * the storage in the data directory is used.
   */
  record Plan(
      Optional<NodeHome> home,
      Optional<KeyPair> key,
      CryptoSuite crypto,
      Function<? super NodeRun, ? extends Transport> transport,
      Optional<Supplier<? extends ConsensusStorage>> storage,
      Function<? super NodeRun, ? extends Application> application,
      NodeOptions options,
      Consumer<NodeBuilder> engine,
      List<NodeExtension> extensions,
      CryptoAndStorageProvider platform,
      Scheduler time) {}

  /**
   * Receives reports on the startup of one engine, and on its stop or failure. May be called on any
   * thread.
   */
  interface Outcome {
    void starting(String step);

    void started(NodeRunLifecycle run, HotShotNode engine);

    void displaced(NodeRunLifecycle run, String reason);

    void restart(NodeRunLifecycle run, String reason);

    /**
     * Reports that the engine has stopped, with or without a failure, although the node has not
     * closed it.
     */
    void stopped(Optional<Throwable> failure);

    /**
     * Reports that a component other than the engine has failed. The engine may still be running.
     */
    void failed(Throwable cause);
  }

  private final Plan plan;
  private final boolean wasDisplaced;
  private final Outcome outcome;
  private final boolean hadGenesis;
  private final CloseableStack open = resources();

  /**
   * Held during {@link #close}, so that a second caller waits and nothing is closed out of order.
   */
  private final Mutex closing;

  private volatile Optional<Genesis> genesis;
  private volatile Optional<Timing> suggested = Optional.empty();
  private volatile Optional<L1StartupTimeBudget> l1StartupTimeBudget = Optional.empty();
  private volatile @Nullable ConsensusStorage storage;
  private volatile @Nullable NodeOptions engineOptions;

  /**
   * Whether the genesis file must stay in the data directory even if the start fails: the engine
   * has started, or has written to a storage outside that directory.
   */
  private volatile boolean isBound;

  private volatile boolean isRunning;

  /** The thread that waits in the transport factory. Guarded by this. */
  private @Nullable Thread connecting;

  NodeRunLifecycle(Plan plan, Optional<Genesis> genesis, boolean wasDisplaced, Outcome outcome) {
    this.plan = plan;
    this.genesis = genesis;
    this.wasDisplaced = wasDisplaced;
    this.outcome = outcome;
    this.hadGenesis = plan.home().filter(NodeHome::hasGenesis).isPresent();
    this.closing = new Mutex(plan.time());
  }

  static CloseableStack resources() {
    return new CloseableStack(e ->
        LOG.get().warn("Failed to close a component of the node; the stored state is safe", e));
  }

  /** Calls the transport factory, which may wait for the network. Closing interrupts it. */
  Transport connect() {
    synchronized (this) {
      connecting = Thread.currentThread();
    }
    try {
      own(this::interruptFactory);
      genesis.ifPresent(this::useGenesis);
      outcome.starting("creating the transport, which may wait for its server");
      return own(
          Objects.requireNonNull(
              plan.transport().apply(this), "the transport factory returned null"));
    } finally {
      synchronized (this) {
        connecting = null;
        notifyAll();
      }
    }
  }

  /**
   * Interrupts a running transport factory and waits up to 5 s for it to return, so that the next
   * transport finds its ports free.
   */
  private synchronized void interruptFactory() throws InterruptedException {
    if (connecting != null && !connecting.equals(Thread.currentThread())) {
      connecting.interrupt();
      wait(FACTORY_MILLIS);
    }
  }

  /**
   * Starts the engine. The caller ensures that nothing else uses the storage meanwhile.
   *
   * @param isRestart whether an engine of this node has started before
   */
  void start(Transport connected, boolean isRestart) {
    outcome.starting("opening the storage and the application");
    Genesis network = genesis();
    // Stores the genesis in a new data directory before any consensus state. If there is such state
    // already, the genesis is stored only after the engine's start has shown that the state belongs
    // to it.
    Optional<NodeHome> unbound = plan.home().filter(home -> !home.hasGenesis());
    unbound.filter(home -> !home.hasRun()).ifPresent(home -> home.store(network));
    try {
      startEngine(network, connected, isRestart, unbound.isPresent());
    } catch (RuntimeException | Error e) {
      // Failure policy: remove a newly stored genesis that is still unused. It may have caused the
      // failed start, and the next start can then use another. The transport's factory may have
      // stored it.
      plan.home()
          .filter(_ -> !hadGenesis && !isBound && !isClosed())
          .filter(home -> unbound.isPresent() || home.isUnstarted())
          .ifPresent(NodeHome::removeUnusedGenesis);
      throw e;
    }
  }

  private void startEngine(
      Genesis network, Transport connected, boolean isRestart, boolean isNewHome) {
    boolean mayHaveChain = plan.home().map(NodeHome::hasRun).orElse(true);
    ConsensusStorage stored = openStorage(isNewHome ? this::observed : UnaryOperator.identity());
    if (isRestart && plan.home().isEmpty()) {
      stored = replace(stored, withUsedKey(stored));
    }
    for (NodeExtension extension : plan.extensions()) {
      stored = replace(stored, extension.wrapStorage(this, stored));
    }
    storage = stored;
    Transport frames = connected;
    for (NodeExtension extension : plan.extensions()) {
      frames = replace(frames, extension.wrapTransport(this, frames));
    }
    Application application = plan.application().apply(this);
    Optional<ManagedApplication> managed =
        application instanceof ManagedApplication it ? Optional.of(own(it)) : Optional.empty();
    if (managed.isPresent()) {
      Transport inner = frames;
      frames =
          replace(
              inner,
              CallbackFailureTagger.call(
                  "wrapTransport", () -> managed.get().wrapTransport(id(), inner)));
    }
    Application plain = application;
    for (NodeExtension extension : plan.extensions()) {
      application = extension.wrapApplication(this, application);
      if (plain instanceof DurableApplication durable
          && !(stored instanceof NoSkipAheadStorage)
          && (extension.keepsChainState() || !(application instanceof DurableApplication))) {
        stored =
            replace(
                stored,
                new NoSkipAheadStorage(stored, durable, extension.getClass().getSimpleName()));
      }
    }
    // Computes the options before the engine's builder is set up, because an extension may use them
    // to configure the engine.
    NodeOptions options = options(managed);
    NodeBuilder builder = HotShot.node(network).hold(new RecoveryWithoutL1SigningHold(this));
    plan.engine().accept(builder.onStartStep(outcome::starting));
    managed.ifPresent(it ->
        builder.checkBootstrap(
            () -> CallbackFailureTagger.call("objectionToBootstrap", it::objectionToBootstrap)));
    engineOptions = options;
    builder.crypto(crypto()).application(application).options(options);
    builder.transport(plan.platform().forEngine(frames));
    HotShotNode engine = own(startClosably(builder, stored, frames));
    isBound = true;
    isRunning = true;
    outcome.started(this, engine);
    plan.home().ifPresent(home -> home.store(network));
    managed.ifPresent(it -> it.attach(engine));
    managed.ifPresent(it ->
        CallbackFailureTagger.call("failure", it::failure)
            .whenComplete((_, failure) -> fail(failure)));
    if (mayHaveChain && engine.status().decidedHeight().isAfter(BlockHeight.GENESIS)) {
      l1StartupTimeBudget = Optional.of(new L1StartupTimeBudget(plan.time()::nanoTime));
    }
    plan.extensions().forEach(extension -> extension.attach(this, engine));

    engine.termination().thenAccept(this::terminated);
  }

  /**
   * Starts the engine so that closing this object aborts the start. The engine may be waiting for a
   * server; {@code close} closes the transport, which ends that wait.
   */
  private HotShotNode startClosably(
      NodeBuilder builder, ConsensusStorage stored, Transport frames) {
    replace(frames, frames); // Registers the transport again, so that it is closed first.
    try {
      return builder.storage(open.handOver(stored)).start();
    } catch (HotShotException e) {
      onEngineFailure(e);
      throw e;
    } finally {
      open.handOver(frames);
    }
  }

  private <T extends AutoCloseable> T replace(T wrapped, T wrapper) {
    open.handOver(wrapped);
    return own(wrapper);
  }

  /**
   * Opens the configured storage, or else the one in the data directory. The latter is opened in
   * both cases, to hold its lock: a process that runs another release may check no other lock.
   */
  private ConsensusStorage openStorage(UnaryOperator<ConsensusStorage> watch) {
    if (plan.storage().isPresent()
        && plan.home().filter(home -> home.stored().isPrepared()).isPresent()) {
      throw new NodeException(
          ("A call of NodeHome.nextStart() has written to %s, but this node is given another storage,"
                  + " which it has not changed. Move that directory away, and repeat the call with"
                  + " NextStart.of on the node's storage")
              .formatted(plan.home().get().consensus()));
    }
    try {
      ConsensusStorage ofHome =
          plan.home().isPresent()
              ? own(
                  new HomeConsensusStorage(
                      plan.platform(), plan.home().get(), genesis(), crypto().signer().publicKey()))
              : null;
      ConsensusStorage opened =
          plan.storage().isPresent()
              ? own(watch.apply(plan.storage().get().get()))
              : Objects.requireNonNull(ofHome);
      if (plan.home().isEmpty()) {
        return opened;
      }
      NewKeyFile file = plan.home().get().newKeyFile();
      return replace(
          opened, new NewKeyStorage(opened, file, file.names(crypto().signer().publicKey())));
    } catch (IOException e) {
      throw new NodeException(String.valueOf(e.getMessage()), e);
    }
  }

  /** A new storage in memory cannot know that an earlier engine has signed with the key. */
  private static ConsensusStorage withUsedKey(ConsensusStorage given) {
    return new ForwardingStorage(given) {
      @Override
      public boolean hasNewKey(boolean isFirstJvm) {
        return false;
      }
    };
  }

  private ConsensusStorage observed(ConsensusStorage given) {
    return new ForwardingStorage(given) {
      @Override
      public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
        isBound = true;
        return super.append(batch, durability);
      }
    };
  }

  private NodeOptions options(Optional<ManagedApplication> managed) {
    NodeOptions options = plan.options();
    if (options.timing().equals(Timing.defaults()) && suggested.isPresent()) {
      options = options.withTiming(suggested.get());
    }
    if (managed.isPresent()) {
      Timing configured = options.timing();
      options =
          options.withTiming(
              CallbackFailureTagger.call("timing", () -> managed.get().timing(configured)));
    }
    for (NodeExtension extension : plan.extensions()) {
      options = extension.options(this, options);
    }
    return options;
  }

  private void onEngineFailure(Throwable cause) {
    plan.extensions().forEach(extension -> extension.onEngineFailure(cause));
  }

  private void terminated(Termination termination) {
    if (!isClosed()) {
      termination.cause().ifPresent(this::onEngineFailure);
      outcome.stopped(
          termination.state() == NodeState.FAILED
              ? termination
                  .cause()
                  .or(() -> Optional.of(new NodeException("the node stopped unexpectedly")))
              : Optional.empty());
    }
  }

  boolean isClosed() {
    return open.isClosed();
  }

  @Override
  public void fail(@Nullable Throwable cause) {
    if (cause != null && !isClosed()) {
      outcome.failed(FutureFailures.cause(cause));
    }
  }

  @Override
  public void displace(String reason) {
    outcome.displaced(this, reason);
  }

  @Override
  public void restart(String reason) {
    outcome.restart(this, reason);
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public boolean wasDisplaced() {
    return wasDisplaced;
  }

  @Override
  public Genesis genesis() {
    return genesis.orElseThrow(
        () -> new NodeException("the node has no genesis, and its transport has not set one"));
  }

  @Override
  public void useGenesis(Genesis network) {
    if (genesis.isPresent() && !genesis.get().equals(network)) {
      throw new NodeException(
          "the network was started with genesis %s, but this node belongs to the network with genesis %s"
              .formatted(network.hash(), genesis.get().hash()));
    }
    requireScheme(network, crypto().verifier());
    genesis = Optional.of(network);
  }

  /** Throws unless the members' keys are of this scheme. */
  static void requireScheme(Genesis network, Verifier scheme) {
    Optional<String> problem = MemberKeyParser.problem(network, scheme);
    if (problem.isPresent()) {
      throw new NodeException(problem.get());
    }
  }

  @Override
  public CryptoSuite crypto() {
    return plan.crypto();
  }

  @Override
  public Optional<KeyPair> key() {
    return plan.key();
  }

  @Override
  public Optional<String> home() {
    return plan.home().map(home -> home.path().toString());
  }

  @Override
  public boolean hasRun() {
    return plan.home().filter(NodeHome::hasGenesis).isPresent();
  }

  /**
   * Records the network's timing settings, as suggested by the transport, and stores them in the
   * data directory unless this object is closed. Synchronized with closing, so that nothing is
   * written to the directory afterwards.
   */
  @Override
  public synchronized void suggestTiming(Timing timing) {
    if (!isClosed() && !storedTiming().equals(Optional.of(timing))) {
      file(CdnTimingCacheFile.NAME).ifPresent(file -> CdnTimingCacheFile.write(file, timing));
    }
    suggested = Optional.of(timing);
  }

  @Override
  public Optional<Timing> storedTiming() {
    return file(CdnTimingCacheFile.NAME).flatMap(CdnTimingCacheFile::read);
  }

  @Override
  public Bytes memberData() {
    return plan.extensions().stream()
        .map(extension -> extension.memberData(this))
        .filter(data -> !data.isEmpty())
        .findFirst()
        .orElse(Bytes.EMPTY);
  }

  @Override
  public <T> Optional<T> find(Class<T> type) {
    return plan.extensions().stream()
        .flatMap(it -> it.find(type).stream())
        .findFirst()
        .or(() -> l1StartupTimeBudget.filter(type::isInstance).map(type::cast));
  }

  @Override
  public ConsensusStorage storage() {
    return present(storage, "the storage is not open yet");
  }

  @Override
  public NodeOptions options() {
    return present(engineOptions, "the engine is not starting yet");
  }

  static <T> T present(@Nullable T part, String otherwise) {
    if (part == null) {
      throw new IllegalStateException(otherwise);
    }
    return part;
  }

  @Override
  public <T extends AutoCloseable> T own(T resource) {
    return open.add(resource);
  }

  @Override
  public void close() {
    closing.run(open::close);
  }
}
