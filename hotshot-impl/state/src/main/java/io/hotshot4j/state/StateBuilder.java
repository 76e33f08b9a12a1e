package io.hotshot4j.state;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.runtime.NodeBuilder;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.front.Setting;
import io.hotshot4j.state.internal.front.SystemScheduler;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.transport.Transport;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Configures and starts one node. Not thread-safe.
 *
 * @param <R> the type of the state machine's results
 */
public final class StateBuilder<R> {
  private static final long SNAPSHOT_BLOCKS = 10_000;
  private static final Duration SHORTEST_LIFETIME = Duration.ofSeconds(1);
  private static final Duration LONGEST_LIFETIME = Request.MAX_LIFETIME.dividedBy(2);

  private final StateMachine<R> machine;
  private final StateBackend backend;
  private @Nullable Genesis genesis;
  private @Nullable CryptoSuite crypto;
  private @Nullable ConsensusStorage storage;
  private @Nullable Function<LocalNode, ? extends Transport> transport;
  private NodeOptions options =
      NodeOptions.defaults().withSnapshotEvery(SNAPSHOT_BLOCKS).withRetainedBlocks(SNAPSHOT_BLOCKS);
  private Consumer<NodeBuilder> engine = any -> {};
  private Duration lifetime = Duration.ofSeconds(30);
  private long cacheBytes = 32 << 20;

  private record Local(Genesis genesis, CryptoSuite crypto) implements LocalNode {}

  StateBuilder(StateMachine<R> machine, StateBackend backend) {
    this.machine = Objects.requireNonNull(machine, "machine");
    this.backend = Objects.requireNonNull(backend, "backend");
  }

  /** Sets the network. */
  public StateBuilder<R> genesis(Genesis network) {
    genesis = network;
    return this;
  }

  /** Sets the suite with this node's key, for example one in an HSM. */
  public StateBuilder<R> crypto(CryptoSuite suite) {
    crypto = suite;
    return this;
  }

  /** Sets the consensus storage, which the node closes. */
  public StateBuilder<R> storage(ConsensusStorage consensus) {
    storage = consensus;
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
   * Sets how long this node's requests are valid, and its reads wait (default 30 s). It must exceed
   * the difference between the members' clocks.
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

  /** Starts the node. */
  public ReplicatedState<R> start() {
    Local local = new Local(Objects.requireNonNull(genesis), Objects.requireNonNull(crypto));
    StateApplication<R> application =
        new StateApplication<>(
            machine, backend, local.genesis(), local.crypto(), cacheBytes, System::nanoTime);
    NodeBuilder builder = HotShot.node(local.genesis());
    engine.accept(builder);
    HotShotNode node =
        builder
            .crypto(local.crypto())
            .storage(Objects.requireNonNull(storage))
            .transport(Objects.requireNonNull(transport).apply(local))
            .application(application)
            .options(options)
            .start();
    SystemScheduler scheduler = new SystemScheduler(local.id().toString());
    Signer signer = local.crypto().signer();
    return new StateNode<>(
        new Setting<>(
            local.genesis(), signer, application, node, scheduler, lifetime, options.pool()),
        () -> {
          scheduler.close();
          backend.close();
        });
  }
}
