package io.hotshot4j.state;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.LocalNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.node.Disk;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.runtime.NodeBuilder;
import io.hotshot4j.state.internal.backend.BackendOutageRetrier;
import io.hotshot4j.state.internal.backend.JdbcBackend;
import io.hotshot4j.state.internal.receipt.Subscriptions;
import io.hotshot4j.state.internal.store.VersionRetention;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.state.typed.TypedMachine;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.transport.Transport;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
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

  private static final long MIN_CACHE_BYTES = 32 << 20;
  private static final long MAX_CACHE_BYTES = 128 << 20;
  private static final Duration SHORTEST_LIFETIME = Duration.ofSeconds(1);
  private static final Duration LONGEST_LIFETIME = Request.MAX_LIFETIME.dividedBy(2);

  /**
   * The default number of past heights in the history. It limits the heap for the history's index
   * if blocks are nearly empty.
   */
  private static final long HISTORY_HEIGHTS = 50_000;

  private final StateMachine<R> machine;
  private final StateBackend backend;
  private final Node.Builder node = Node.builder();
  private final BackendOutageRetrier outage = new BackendOutageRetrier();
  private final Subscriptions subscriptions = new Subscriptions();
  private final PerRunComponentFactory<R> runs =
      new PerRunComponentFactory<>(outage, subscriptions);

  /** The configured storage, until the engine takes it over. */
  private final AtomicReference<@Nullable ConsensusStorage> storage = new AtomicReference<>();

  private Duration lifetime = Duration.ofSeconds(30);
  private long cacheBytes = MIN_CACHE_BYTES;
  private VersionRetention history = VersionRetention.NONE;
  private long receiptBytes;
  private boolean readsAhead;
  private List<Table<?, ?>> tables = List.of();

  StateBuilder(StateMachine<R> machine, StateBackend backend) {
    this.machine = Objects.requireNonNull(machine, "machine");
    this.backend = Objects.requireNonNull(backend, "backend");
    if (machine instanceof TypedMachine<?, ?> typed) {
      // Fail now if the call type has no codec. Otherwise an upgraded node would fail every call,
      // and diverge.
      Codec.of(typed.callType());
    }
    long retained = backend instanceof JdbcBackend ? 256 << 20 : 16 << 20;
    if (backend instanceof JdbcBackend) {
      cacheBytes =
          Math.max(cacheBytes, Math.min(MAX_CACHE_BYTES, Runtime.getRuntime().maxMemory() / 16));
    }
    retainedReceiptBytes(retained);
    history(HISTORY_HEIGHTS, retained);
    node.own(new TimeLimitedBackendCloser(backend))
        .own(() -> takeStorage().ifPresent(ConsensusStorage::close))
        .options(it -> it.withSnapshotEvery(NodeOptions.AUTOMATIC))
        .options(it -> it.withRetainedBlocks(NodeOptions.AUTOMATIC))
        .application(_ -> runs.application())
        .engine(it -> it.checkBootstrap(runs::objectionToBootstrap))
        .with(runs);
  }

  /** Sets the directory that holds this node's key, genesis and consensus storage. */
  public StateBuilder<R> home(Path directory) {
    return home(NodeHome.of(directory));
  }

  /**
   * Sets the home, whose key may have a {@linkplain NodeHome#withPassword password}. The node locks
   * it unless the caller has locked it already.
   */
  public StateBuilder<R> home(NodeHome own) {
    node.home(own);
    return this;
  }

  /**
   * Sets the network from a {@link GenesisFile}.
   *
   * @throws HotShotException if the file is unreadable or invalid
   */
  public StateBuilder<R> genesis(Path file) {
    node.genesis(file);
    return this;
  }

  /** Sets the network. If the home has stored a genesis, this is optional and must be the same. */
  public StateBuilder<R> genesis(Genesis network) {
    node.genesis(network);
    return this;
  }

  /** Sets the suite with this node's key, for example one in an HSM, in place of the home's. */
  public StateBuilder<R> crypto(CryptoSuite suite) {
    node.crypto(suite);
    return this;
  }

  /**
   * Sets the consensus storage, which the node closes, in place of the home's. The home's free disk
   * space is then no longer monitored by default. The storage cannot be opened again, so the node
   * stops if its backend loses updates.
   */
  public StateBuilder<R> storage(ConsensusStorage consensus) {
    storage.set(Objects.requireNonNull(consensus, "consensus"));
    runs.keepLogIn(consensus);
    String closed = "The node has left the network and closed its storage; start it again";
    node.storage(() -> takeStorage().orElseThrow(() -> new HotShotException(closed)));
    return this;
  }

  private Optional<ConsensusStorage> takeStorage() {
    return Optional.ofNullable(storage.getAndSet(null));
  }

  /** Sets how the transport is created. The node starts and closes it. */
  public StateBuilder<R> transport(Function<LocalNode, ? extends Transport> factory) {
    node.transport(run -> {
      // Open the backend first, so that an unusable one fails before the node waits for the
      // network or stores its genesis.
      runs.open(
          run,
          machine,
          backend,
          new PerRunComponentFactory.Settings(
              cacheBytes, readsAhead, lifetime, history, receiptBytes, tables));
      return factory.apply(run);
    });
    return this;
  }

  /**
   * Changes the engine's options. They are the {@linkplain NodeOptions#defaults defaults}, except
   * that snapshots and the retention of blocks are {@linkplain NodeOptions#AUTOMATIC automatic}.
   */
  public StateBuilder<R> options(UnaryOperator<NodeOptions> change) {
    node.options(change);
    return this;
  }

  /** Applies the engine's other settings, such as {@link NodeBuilder#checkpoint}. */
  public StateBuilder<R> engine(Consumer<NodeBuilder> settings) {
    node.engine(settings);
    return this;
  }

  /**
   * Names the machine's tables. A node with a home remembers their types and those of a {@link
   * TypedMachine}'s calls, and refuses to start after a change that could make it diverge.
   */
  public StateBuilder<R> tables(List<? extends Table<?, ?>> all) {
    tables = List.copyOf(all);
    return this;
  }

  /** Adds an extension, as {@link Node.Builder#with} does. */
  public StateBuilder<R> with(NodeExtension extension) {
    if (extension instanceof Members && !node.findAll(Members.class).isEmpty()) {
      throw new IllegalStateException(
          "a node can have only one Members, and a Rollup adds its own");
    }
    node.with(extension);
    return this;
  }

  /**
   * Reads an inbox on L1, whose messages go to {@link StateMachine#onL1Message}. They arrive while
   * members with more than two thirds of the stake do this, and the network has {@linkplain
   * StateRules state rules version 2} or later. The first batch fixes the inbox for good. Every
   * node executes messages, with or without this setting.
   *
   * <p>{@link #start} fails if blocks are too small for a batch, if the view timeout is below 128
   * microseconds for each unit of a message's work limit (32 s for the default limit), or if the
   * provider shows that the inbox is a bridge or belongs to another chain. It does not need the
   * provider to be reachable. For a bridge, use {@code Ethereum} or {@code Rollup}.
   *
   * @param inbox the address of the contract, as {@code 0x} and 40 hexadecimal digits
   * @param provider a JSON-RPC endpoint of L1, which no other member should use
   * @throws IllegalArgumentException if the address or the URL is malformed
   */
  public StateBuilder<R> followL1(String inbox, URI provider) {
    return l1Source(L1Follower.builder(inbox, provider).build());
  }

  /**
   * Like {@link #followL1(String, URI)}, with a fixed time between polls.
   *
   * @param pollInterval from 100 ms to a minute, and the same on all members
   */
  public StateBuilder<R> followL1(String inbox, URI provider, Duration pollInterval) {
    return l1Source(L1Follower.builder(inbox, provider).pollInterval(pollInterval).build());
  }

  /**
   * Returns the follower that {@link #followL1} has created, for an extension that needs it, such
   * as {@code StakedMembers}. The node starts and stops it.
   *
   * @throws IllegalStateException if the node does not follow L1
   */
  public L1Follower l1Follower() {
    return runs.follower()
        .orElseThrow(() -> new IllegalStateException("call followL1 before l1Follower"));
  }

  StateBuilder<R> l1Source(L1Source source) {
    runs.follow(source);
    return this;
  }

  /** Sets how the disk watch measures free space, as {@link Node.Builder#disk} does. */
  public StateBuilder<R> disk(Disk space) {
    node.disk(space);
    return this;
  }

  /**
   * Runs a {@link io.hotshot4j.node.WarmUp} after the start, with a machine and a backend of its
   * own. It needs a home.
   */
  public StateBuilder<R> warmUp() {
    node.warmUp().with(new StateWarmUpWorkload());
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

  /**
   * Sets how much of the heap caches the backend's records. The default for {@link Backend#jdbc} is
   * a sixteenth of the largest heap, from 32 to 128 MiB, and otherwise 32 MiB.
   */
  public StateBuilder<R> cacheBytes(long bytes) {
    if (bytes < 0) {
      throw new IllegalArgumentException("cache size must not be negative: " + bytes);
    }
    cacheBytes = bytes;
    return this;
  }

  /**
   * Sets whether the node caches the state that a call needs before the call's block runs (default
   * false). That helps if the state is larger than the {@linkplain #cacheBytes cache}. The node
   * then runs {@link StateMachine#beginBlock} and {@link StateMachine#execute} once more for each
   * signed call that {@link StateMachine#check} accepts, <b>on several threads at once</b>, and
   * discards the results. It has no effect with fewer than 8 {@linkplain NodeBuilder#workerThreads
   * worker threads}.
   */
  public StateBuilder<R> readAhead(boolean enabled) {
    readsAhead = enabled;
    return this;
  }

  /**
   * Sets how much of the backend holds receipts for {@linkplain ReplicatedState#subscribe
   * subscribers} (default 256 MiB for {@link Backend#jdbc}, otherwise 16 MiB). A receipt is pruned
   * once the later ones have this size. Each counts its block's requests, events and reasons for
   * refusals, and 180 bytes more.
   *
   * @param bytes 0 to keep no receipts, and to delete those that are stored
   */
  public StateBuilder<R> retainedReceiptBytes(long bytes) {
    if (bytes < 0) {
      throw new IllegalArgumentException("retained receipt bytes must not be negative: " + bytes);
    }
    receiptBytes = bytes;
    return this;
  }

  /**
   * Sets how many heights below the latest remain available to {@link Consistency#at}. The node
   * drops the oldest as soon as either limit is exceeded. The history is stored in the backend, so
   * it survives a restart; it begins anew when the node restores a snapshot.
   *
   * @param heights the most heights (default 50,000), each of which takes about 500 bytes of heap
   * @param bytes the most space that they may take in addition to the latest state, which is about
   *     what their blocks have written (default 256 MiB for {@link Backend#jdbc}, otherwise 16 MiB)
   * @throws IllegalArgumentException if a limit is negative
   */
  public StateBuilder<R> history(long heights, long bytes) {
    history = new VersionRetention(heights, bytes);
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
    return new CurrentRunStateNodeProxy<>(
        node.start(), runs, outage, subscriptions, receiptBytes > 0);
  }
}
