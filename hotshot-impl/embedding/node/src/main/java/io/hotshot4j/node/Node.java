package io.hotshot4j.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.crypto.Secp256k1;
import io.hotshot4j.node.internal.CryptoAndStorageProvider;
import io.hotshot4j.node.internal.MemberKeyParser;
import io.hotshot4j.runtime.NodeBuilder;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.thread.Mutex;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.support.internal.warmup.WarmUpWorkload;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs an application's engine in a {@linkplain NodeHome data directory}. The node leaves the
 * network while its {@linkplain Disk disk} is full or another process has its key, and then returns
 * with a new transport, application and engine. Thread-safe.
 */
public final class Node implements AutoCloseable {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(Node.class);

  private final NodeRunLifecycle.Plan plan;
  private final CloseableStack open;
  private final Events events = new Events();
  private final Optional<Disk> space;
  private final Optional<DiskSpaceMonitor> disk;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /** Held while the node leaves the network or returns to it. */
  private final Mutex transition;

  /**
   * Held while an engine starts or an extension uses the storage. It is needed because an engine
   * that is shut down while it starts keeps the storage open until that start is over.
   */
  private final Mutex storageUse;

  private volatile Optional<Genesis> genesis;
  private volatile @Nullable HotShotNode engine;

  /** Why no engine runs; empty if one does. */
  private volatile Optional<String> absence = Optional.of("the node is starting");

  // The latest engine with its transport, storage and application. Guarded by this.
  private @Nullable NodeRunLifecycle run;
  private boolean isAway;
  private boolean closed;

  private Node(
      NodeRunLifecycle.Plan plan,
      Optional<Genesis> genesis,
      Optional<Disk> space,
      CloseableStack open) {
    this.plan = plan;
    this.genesis = genesis;
    this.open = open;
    this.space = space;
    this.transition = new Mutex(plan.time());
    this.storageUse = new Mutex(plan.time());
    this.disk =
        plan.home()
            .filter(_ -> plan.platform().watchesDisk())
            .flatMap(
                home -> space.map(it -> open.add(new DiskSpaceMonitor(home.path(), it, events))));
  }

  /**
   * Returns a builder for a node that locks this data directory, unless the caller has locked it
   * already.
   */
  public static Builder builder(NodeHome home) {
    return builder().home(home);
  }

  /**
   * Returns a builder for a node without a data directory. The caller must supply a key and a
   * storage.
   */
  public static Builder builder() {
    return new Builder();
  }

  /**
   * Returns the latest engine. It is closed when the node leaves the network, so do not keep it.
   *
   * @throws IllegalStateException if a start in the background has not started an engine yet
   */
  public HotShotNode engine() {
    return NodeRunLifecycle.present(engine, "the engine has not started yet");
  }

  /** Returns the engine's readiness, or the reason why no engine runs. */
  public NodeReadiness readiness() {
    return absence
        .map(why -> NodeReadiness.of(NodeReadiness.Reason.NOT_RUNNING, why))
        .orElseGet(() -> engine().readiness());
  }

  /**
   * Returns the {@linkplain Disk#metrics metrics of the disk} that this node watches, or none if it
   * watches no disk.
   */
  public Map<String, Double> metrics() {
    return space.map(Disk::metrics).orElseGet(Map::of);
  }

  /**
   * Returns a stage that completes when the node or its engine is closed, and fails if the node
   * fails. Leaving the network for a while does neither. A failed node must still be closed.
   */
  public CompletionStage<@Nullable Void> ended() {
    return ended.minimalCompletionStage();
  }

  /** Stops the node, and releases its data directory if the node has locked it. Idempotent. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    closeRun("the node is closed");
    open.close();
    ended.complete(null);
  }

  private synchronized Optional<NodeRunLifecycle> newRun(boolean wasDisplaced) {
    if (closed || ended.isDone()) {
      return Optional.empty();
    }
    run = new NodeRunLifecycle(plan, genesis, wasDisplaced, events);
    isAway = false;
    return Optional.of(run);
  }

  private void closeRun(String why) {
    NodeRunLifecycle last;
    synchronized (this) {
      last = run;
      isAway = true;
      absence = Optional.of(why);
    }
    if (last != null) {
      last.close();
    }
  }

  private void start(NodeRunLifecycle next) {
    Transport transport = next.connect();
    storageUse.run(() -> {
      if (!next.isClosed()) {
        next.start(transport, engine != null);
      }
    });
  }

  private void startInBackground(NodeRunLifecycle next) {
    CompletableFuture.runAsync(() -> start(next), task -> plan.time().start("hotshot-start", task))
        .whenComplete((_, failure) -> next.fail(failure));
  }

  /**
   * Reacts when an engine starts, stops or fails, and when the disk monitor suspends or resumes the
   * node.
   */
  private final class Events implements NodeRunLifecycle.Outcome, DiskSpaceMonitor.Watched {
    /**
     * Reports the current startup step in the node's readiness, as the reason why no engine runs.
     * Only during the first start: later, the reason for leaving the network is more informative.
     */
    @Override
    public void starting(String step) {
      synchronized (Node.this) {
        if (engine == null && !isAway) {
          absence = Optional.of("the node is starting: " + step);
        }
      }
    }

    @Override
    public void started(NodeRunLifecycle started, HotShotNode running) {
      synchronized (Node.this) {
        genesis = Optional.of(started.genesis());
        engine = running;
        absence = !isAway && !ended.isDone() ? Optional.empty() : absence;
      }
    }

    @Override
    public void stopped(Optional<Throwable> failure) {
      failure.ifPresentOrElse(this::endWith, () -> ended.complete(null));
    }

    @Override
    public void failed(Throwable cause) {
      if (endWith(cause)) {
        // Close on a new thread, because closing may wait for the caller's thread.
        String why = "the node has failed: " + FailureText.describe(cause);
        plan.time().start("hotshot-leave", () -> closeRun(why));
      }
    }

    private boolean endWith(Throwable cause) {
      return disk.filter(watch -> watch.isToBlameFor(cause)).isEmpty()
          && ended.completeExceptionally(cause);
    }

    /**
     * Leaves the network because another process has this key, and starts over with a new
     * transport, which waits until the CDN server (the relay) admits this process. Two processes
     * with one key would sign conflicting votes.
     */
    @Override
    public void displaced(NodeRunLifecycle displaced, String reason) {
      replace(
          displaced,
          reason,
          true,
          () ->
              LOG.get()
                  .warn(
                      "leaving the network until the CDN server admits this process: {}."
                          + " Two processes have this key, so stop one. If the stopped one has signed"
                          + " from a copy of the state, stop the remaining one too, and use {} before its next start",
                      reason,
                      SettingName.REJOIN));
    }

    @Override
    public void restart(NodeRunLifecycle ending, String reason) {
      replace(
          ending,
          reason,
          false,
          () ->
              LOG.get()
                  .warn(
                      "restarting the engine: {}. No action is needed unless this repeats",
                      reason));
    }

    private void replace(
        NodeRunLifecycle ending, String reason, boolean wasDisplaced, Runnable log) {
      Mutex.Section<RuntimeException> change =
          () -> {
            if (!ending.isClosed()) {
              log.run();
              leave(reason);
              comeBack(wasDisplaced);
            }
          };
      // Use a new thread, because closing the current engine and transport waits for the caller's
      // thread.
      plan.time().start("hotshot-leave", () -> transition.run(change));
    }

    @Override
    public void leave(String why) {
      transition.run(() -> {
        plan.extensions().forEach(extension -> extension.onLeave(why));
        closeRun(why);
      });
    }

    @Override
    public void comeBack() {
      comeBack(false);
    }

    private void comeBack(boolean wasDisplaced) {
      transition.run(() -> {
        storageUse.run(() -> plan.extensions().forEach(NodeExtension::onReturn));
        newRun(wasDisplaced).ifPresent(Node.this::startInBackground);
      });
    }

    @Override
    public void reclaim() throws IOException {
      storageUse.run(() -> {
        for (NodeExtension extension : plan.extensions()) {
          extension.reclaim();
        }
      });
    }
  }

  /** Configures and starts one node. Not thread-safe. */
  public static final class Builder {
    private final List<NodeExtension> extensions = new ArrayList<>();
    private final CloseableStack open = NodeRunLifecycle.resources();
    private Optional<NodeHome> home = Optional.empty();
    private Optional<Genesis> genesis = Optional.empty();
    private Optional<Path> genesisFile = Optional.empty();
    private Optional<KeyPair> key = Optional.empty();
    private Optional<CryptoSuite> crypto = Optional.empty();
    private Optional<Supplier<? extends ConsensusStorage>> storage = Optional.empty();
    private Optional<Disk> disk = Optional.empty();
    private @Nullable Function<? super NodeRun, ? extends Transport> transport;
    private @Nullable Function<? super NodeRun, ? extends Application> application;
    private NodeOptions options = NodeOptions.defaults();
    private Consumer<NodeBuilder> engine = _ -> {};
    private boolean warmsUp;
    private boolean started;

    private Builder() {}

    /** Sets the node's data directory, as {@link Node#builder(NodeHome)} does. */
    public Builder home(NodeHome own) {
      home = Optional.of(own);
      return this;
    }

    /**
     * Sets the network from a genesis file, which may have {@link EthereumFields}. With a secp256k1
     * {@linkplain #crypto suite}, its keys may also have 64 or 65 bytes.
     */
    public Builder genesis(Path file) {
      // The crypto suite may be set later, so accept secp256k1 keys too. The start reads the file
      // again if the final suite refuses the keys as parsed here.
      try {
        genesis(NodeHome.readGenesis(file));
      } catch (NodeException _) {
        genesis(NodeHome.readGenesis(file, new EthereumFields(Secp256k1.verifier())));
      }
      genesisFile = Optional.of(file);
      return this;
    }

    /**
     * Sets the network. If the data directory holds a genesis, this call is optional, and the two
     * must be equal.
     */
    public Builder genesis(Genesis network) {
      genesis = Optional.of(network);
      genesisFile = Optional.empty();
      return this;
    }

    /** Sets the node's Ed25519 key, in place of the one in its data directory. */
    public Builder key(KeyPair own) {
      key = Optional.of(own);
      return this;
    }

    /**
     * Sets the crypto suite with this node's key, for example one in an HSM, in place of the key in
     * the data directory.
     */
    public Builder crypto(CryptoSuite suite) {
      crypto = Optional.of(suite);
      return this;
    }

    /**
     * Sets the factory that opens the storage at each start of the engine, in place of the storage
     * in the data directory. That directory's free disk space is then no longer monitored by
     * default.
     */
    public Builder storage(Supplier<? extends ConsensusStorage> factory) {
      storage = Optional.of(factory);
      return this;
    }

    /** Sets how free space is measured, in place of asking the data directory's file system. */
    public Builder disk(Disk space) {
      disk = Optional.of(space);
      return this;
    }

    /**
     * Sets the factory that creates a transport for each start of the engine. The node starts and
     * closes the transport. The factory may wait for the network; it is interrupted if that start
     * is aborted meanwhile.
     */
    public Builder transport(Function<? super NodeRun, ? extends Transport> factory) {
      transport = factory;
      return this;
    }

    /**
     * Sets the factory that creates an application for each start of the engine. The node closes
     * the application if it is a {@link io.hotshot4j.api.ManagedApplication}, or was passed to
     * {@link NodeRun#own}.
     */
    public Builder application(Function<? super NodeRun, ? extends Application> factory) {
      application = factory;
      return this;
    }

    /** Changes the engine's options. */
    public Builder options(UnaryOperator<NodeOptions> change) {
      options = Objects.requireNonNull(change.apply(options), "options");
      return this;
    }

    /**
     * Applies the engine's other settings, such as {@link NodeBuilder#checkpoint}, each time that
     * the node starts an engine.
     */
    public Builder engine(Consumer<NodeBuilder> settings) {
      engine = engine.andThen(settings);
      return this;
    }

    /**
     * Registers a resource that outlives restarts of the engine. It is closed once the node is
     * closed or has failed to start.
     */
    public Builder own(AutoCloseable resource) {
      open.add(resource);
      return this;
    }

    /**
     * Runs a {@link WarmUp} after the start, so that the JIT compiler optimizes the node's code
     * early and latency is low at light loads. It needs a data directory.
     */
    public Builder warmUp() {
      warmsUp = true;
      return this;
    }

    /** Adds an extension. */
    public Builder with(NodeExtension extension) {
      extensions.add(Objects.requireNonNull(extension, "extension"));
      return this;
    }

    /**
     * Returns the extensions added so far, or components that they share, that have the given type,
     * without duplicates; see {@link NodeExtension#find}.
     */
    public <T> List<T> findAll(Class<T> type) {
      return extensions.stream().flatMap(it -> it.find(type).stream()).distinct().toList();
    }

    /**
     * Starts the node. Returns once the engine runs, which may be before it is {@linkplain
     * Node#readiness ready}. The same code serves for the first start, a restart, and a start after
     * the loss of storage.
     *
     * @throws IllegalStateException if required parts are missing (the message lists them), or if
     *     this builder has been started before
     * @throws io.hotshot4j.api.HotShotException if the node cannot start. Nothing stays open
     */
    public Node start() {
      return start(false);
    }

    /**
     * Like {@link #start()}, but returns before it creates the transport, and reports later
     * failures through {@link Node#ended}. The genesis may be left to {@link NodeRun#useGenesis}.
     */
    public Node startInBackground() {
      return start(true);
    }

    private Node start(boolean inBackground) {
      requireParts(inBackground);
      started = true;
      Runnable undo = open::close;
      try {
        for (int i = 0; i < extensions.size(); i++) {
          extensions.get(i).prepare(this); // prepare may add extensions to the list.
        }
        if (warmsUp) {
          extensions.add(0, new WarmUpOnStartExtension(findAll(WarmUpWorkload.class)));
        }
        Node node = create(home.map(it -> it.isLocked() ? it : open.add(it.lock())));
        undo = node::close;
        NodeRunLifecycle first = node.newRun(false).orElseThrow();
        if (inBackground) {
          node.startInBackground(first);
        } else {
          node.start(first);
        }
        node.disk.ifPresent(DiskSpaceMonitor::begin);
        return node;
      } catch (RuntimeException | Error e) {
        // Failure policy: the caller gets the failure, and nothing stays open.
        undo.run();
        throw e;
      }
    }

    private void requireParts(boolean mayLearnGenesis) {
      if (started) {
        throw new IllegalStateException(
            "This builder has been started before; each start needs its own builder");
      }
      List<String> missing = new ArrayList<>();
      if (genesis.isEmpty() && !mayLearnGenesis && home.filter(NodeHome::hasGenesis).isEmpty()) {
        missing.add(
            "genesis" + home.map(it -> " (none is stored in " + it.path() + ")").orElse(""));
      }
      if (home.isEmpty() && crypto.isEmpty() && key.isEmpty()) {
        missing.add("home or crypto");
      }
      if (home.isEmpty() && storage.isEmpty()) {
        missing.add("home or storage");
      }
      if (home.isEmpty() && warmsUp) {
        missing.add("home (for the warm-up)");
      }
      if (transport == null) {
        missing.add("transport");
      }
      if (application == null) {
        missing.add("application");
      }
      if (!missing.isEmpty()) {
        throw new IllegalStateException(
            "Cannot start the node; required parts are missing: " + String.join(", ", missing));
      }
    }

    private Node create(Optional<NodeHome> locked) {
      Verifier scheme = crypto.map(CryptoSuite::verifier).orElseGet(Ed25519::verifier);
      if (genesisFile.isPresent()
          && genesis.flatMap(it -> MemberKeyParser.problem(it, scheme)).isPresent()) {
        genesis = genesisFile.map(file -> NodeHome.readGenesis(file, new EthereumFields(scheme)));
      }
      Optional<Genesis> stored = locked.flatMap(NodeHome::genesis);
      if (stored.isPresent() && genesis.isPresent() && !stored.equals(genesis)) {
        throw new NodeException(
            ("The home %s belongs to the network with genesis %s, not %s. A genesis never changes,"
                    + " not even with the members or the release: load the stored %s instead of"
                    + " computing one, or %s")
                .formatted(
                    locked.get().path(),
                    stored.get().hash(),
                    genesis.get().hash(),
                    locked.get().genesisFile(),
                    locked.get().isUnstarted()
                        ? "delete that file if it is wrong, since no node has run here"
                        : "use a new home for another network"));
      }
      locked.map(NodeHome::path).ifPresent(WarmUp::removeFiles);
      boolean hadKey = locked.filter(it -> Files.notExists(it.keyFile())).isEmpty();
      if (!hadKey && crypto.isEmpty() && key.isEmpty()) {
        // Check the genesis's key scheme before creating a key: a start never deletes a key, so an
        // unusable one would stay.
        stored
            .or(() -> genesis)
            .ifPresent(network -> NodeRunLifecycle.requireScheme(network, scheme));
      }
      Optional<KeyPair> own = crypto.isPresent() ? key : key.or(() -> locked.map(NodeHome::key));
      if (!hadKey && !own.equals(key) && genesis.isPresent()) {
        LOG.get()
            .warn(
                "created the new key {} in {}, which is not in the genesis; if this node is a member, stop it and restore its key",
                own.orElseThrow().publicKey(),
                locked.orElseThrow().keyFile());
      }
      CryptoAndStorageProvider platform =
          findAll(CryptoAndStorageProvider.class).stream()
              .findFirst()
              .orElse(CryptoAndStorageProvider.SYSTEM);
      NodeRunLifecycle.Plan plan =
          new NodeRunLifecycle.Plan(
              locked,
              own,
              crypto.orElseGet(() -> platform.suite(own.orElseThrow())),
              Objects.requireNonNull(transport),
              storage,
              Objects.requireNonNull(application),
              options,
              engine,
              List.copyOf(extensions),
              platform,
              findAll(Scheduler.class).stream().findFirst().orElse(Scheduler.SYSTEM));
      Optional<Disk> space =
          disk.or(() -> locked.filter(_ -> storage.isEmpty()).map(it -> Disk.of(it.path())));
      return new Node(plan, stored.or(() -> genesis), space, open);
    }
  }
}
