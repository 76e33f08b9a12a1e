package io.hotshot4j.state;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.LocalNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.runtime.NodeBuilder;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.front.Setting;
import io.hotshot4j.state.internal.front.SystemScheduler;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.transport.Transport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Configures and starts one node. It needs a transport, a genesis, and either a home or both a
 * crypto suite and a storage. Not thread-safe.
 *
 * @param <R> the type of the state machine's results
 */
public final class StateBuilder<R> {
  private static final long SNAPSHOT_BLOCKS = 10_000;
  private static final Duration SHORTEST_LIFETIME = Duration.ofSeconds(1);
  private static final Duration LONGEST_LIFETIME = Request.MAX_LIFETIME.dividedBy(2);

  private final StateMachine<R> machine;
  private final StateBackend backend;
  private Optional<Home> home = Optional.empty();
  private Optional<Genesis> genesis = Optional.empty();
  private Optional<CryptoSuite> crypto = Optional.empty();
  private Optional<ConsensusStorage> storage = Optional.empty();
  private @Nullable Function<LocalNode, ? extends Transport> transport;
  private NodeOptions options =
      NodeOptions.defaults().withSnapshotEvery(SNAPSHOT_BLOCKS).withRetainedBlocks(SNAPSHOT_BLOCKS);
  private Consumer<NodeBuilder> engine = any -> {};
  private Duration lifetime = Duration.ofSeconds(30);
  private long cacheBytes = 32 << 20;
  private boolean started;

  StateBuilder(StateMachine<R> machine, StateBackend backend) {
    this.machine = Objects.requireNonNull(machine, "machine");
    this.backend = Objects.requireNonNull(backend, "backend");
  }

  /** Sets the directory that holds this node's key, genesis and consensus storage. */
  public StateBuilder<R> home(Path directory) {
    return home(Home.of(directory));
  }

  /** Sets the home, whose key may have a {@linkplain Home#withPassword password}. */
  public StateBuilder<R> home(Home own) {
    home = Optional.of(own);
    return this;
  }

  /**
   * Sets the network from a {@link GenesisFile}.
   *
   * @throws HotShotException if the file is unreadable or invalid
   */
  public StateBuilder<R> genesis(Path file) {
    return genesis(GenesisFile.read(file));
  }

  /** Sets the network. If the home has stored a genesis, this is optional and must be the same. */
  public StateBuilder<R> genesis(Genesis network) {
    genesis = Optional.of(network);
    return this;
  }

  /** Sets the suite with this node's key, for example one in an HSM, in place of the home's. */
  public StateBuilder<R> crypto(CryptoSuite suite) {
    crypto = Optional.of(suite);
    return this;
  }

  /** Sets the consensus storage, which the node closes, in place of the home's. */
  public StateBuilder<R> storage(ConsensusStorage consensus) {
    storage = Optional.of(consensus);
    return this;
  }

  /** Sets how the transport is created. The node starts and closes it. */
  public StateBuilder<R> transport(Function<LocalNode, ? extends Transport> factory) {
    transport = factory;
    return this;
  }

  /**
   * Changes the engine's options. They are the {@linkplain NodeOptions#defaults defaults}, except
   * that the node takes a snapshot every 10,000 blocks and retains as many.
   */
  public StateBuilder<R> options(UnaryOperator<NodeOptions> change) {
    options = Objects.requireNonNull(change.apply(options), "options");
    return this;
  }

  /** Applies the engine's other settings, such as {@link NodeBuilder#checkpoint}. */
  public StateBuilder<R> engine(Consumer<NodeBuilder> settings) {
    engine = engine.andThen(settings);
    return this;
  }

  /**
   * Sets how long this node's requests are valid, and its reads wait (default 30 s). A faulty
   * leader can expire requests up to 12 s early.
   *
   * @param duration from 1 s to 30 minutes
   */
  public StateBuilder<R> requestLifetime(Duration duration) {
    if (duration.compareTo(SHORTEST_LIFETIME) < 0 || duration.compareTo(LONGEST_LIFETIME) > 0) {
      throw new IllegalArgumentException(
          "request lifetime is " + duration + ", but must be 1 s to 30 minutes");
    }
    lifetime = duration;
    return this;
  }

  /** Sets how much of the heap caches the backend's records (default 32 MiB). */
  public StateBuilder<R> cacheBytes(long bytes) {
    if (bytes < 0) {
      throw new IllegalArgumentException("cache size must not be negative: " + bytes);
    }
    cacheBytes = bytes;
    return this;
  }

  /**
   * Starts the node. Returns once it has recovered its stored state, which may be before it is
   * {@linkplain ReplicatedState#readiness ready}. The same code serves for the first start, a
   * restart, and a start after the loss of storage.
   *
   * @throws IllegalStateException if required parts are missing (the message lists them), or if
   *     this builder has been started before. Nothing is opened or closed in these cases
   * @throws HotShotException if the node cannot start. After this or any other failure, the
   *     backend, storage and transport are closed, and no thread remains
   */
  public ReplicatedState<R> start() {
    if (started) {
      throw new IllegalStateException(
          "This builder has been started before; each start needs its own builder and backend");
    }
    requireParts();
    started = true;
    Resources open = new Resources();
    try {
      return start(open);
    } catch (RuntimeException | Error e) {
      // Failure policy: the caller gets the failure, and nothing stays open.
      open.close();
      throw e;
    }
  }

  private void requireParts() {
    List<String> missing = new ArrayList<>();
    if (genesis.isEmpty() && home.filter(Home::hasGenesis).isEmpty()) {
      missing.add(
          "genesis" + home.map(it -> " (none is stored in " + it.directory() + ")").orElse(""));
    }
    if (crypto.isEmpty() && home.isEmpty()) {
      missing.add("home or crypto");
    }
    if (storage.isEmpty() && home.isEmpty()) {
      missing.add("home or storage");
    }
    if (transport == null) {
      missing.add("transport");
    }
    if (!missing.isEmpty()) {
      throw new IllegalStateException(
          "Cannot start the node; required parts are missing: " + String.join(", ", missing));
    }
  }

  private ReplicatedState<R> start(Resources open) {
    open.addBounded(backend);
    storage.ifPresent(open::add);
    // First, so that a second process with this home never reaches the backend.
    Optional<ConsensusStorage> locked = home.map(it -> open.add(it.lock()));
    Genesis network = home.map(it -> it.genesis(genesis)).orElseGet(genesis::orElseThrow);
    CryptoSuite suite = crypto.orElseGet(() -> Ed25519.suite(home.orElseThrow().key()));
    StartingNode local = new StartingNode(network, suite, home);
    StateApplication<R> application =
        new StateApplication<>(machine, backend, network, suite, cacheBytes, System::nanoTime);
    open.add(application::close);
    NodeBuilder builder = HotShot.node(network);
    engine.accept(builder);
    Transport frames = Objects.requireNonNull(transport).apply(local);
    open.add(Objects.requireNonNull(frames, "the transport factory returned null"));
    // Not earlier: a node that still waits for a CDN's start signal has not run.
    home.ifPresent(it -> it.remember(network));
    SystemScheduler scheduler = open.add(new SystemScheduler(local.id().toString()));
    HotShotNode node =
        builder
            .crypto(suite)
            .application(application)
            .options(local.withSuggestedTiming(options))
            .storage(open.handOver(storage.orElseGet(locked::orElseThrow)))
            .transport(open.handOver(frames))
            .start();
    open.add(node);
    return new StateNode<>(
        new Setting<>(
            network, suite.signer(), application, node, scheduler, lifetime, options.pool()),
        open::close);
  }
}
