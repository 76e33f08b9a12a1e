package io.hotshot4j.examples.sequencer.node;

import com.google.common.base.Suppliers;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.examples.sequencer.http.ApiServer;
import io.hotshot4j.micrometer.HotShotMeters;
import io.hotshot4j.node.Disk;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.recovery.ExternalState;
import io.hotshot4j.program.internal.recovery.Reporter;
import io.hotshot4j.query.store.QueryStore;
import io.hotshot4j.server.internal.log.LogOutput;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.storage.internal.shared.StorageView;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import io.hotshot4j.transport.cdn.CdnRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A sequencer node in this process. It serves its API immediately, joins the network as soon as it
 * may, and leaves the network while its disk is full or another process has its key. Thread-safe.
 */
public final class Sequencer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Sequencer.class);

  static final PoolLimits POOL = poolFor(Runtime.getRuntime().maxMemory());

  private final Optional<NodeHome> state;
  private final SequencerGateway gateway;
  private final ApiServer api;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final CloseableStack parts =
      new CloseableStack(
          e -> LOG.warn("Failed to close a component of the node; the stored state is safe", e));

  private Sequencer(
      SequencerSettings settings,
      Optional<Execution> execution,
      boolean warmsUp,
      Function<Path, Disk> disks) {
    execution.ifPresent(parts::add);
    try {
      state = settings.storage().map(path -> parts.add(NodeHome.of(path).lock()));
      Identity identity = Identity.of(settings, state, execution.isPresent());
      gateway =
          new SequencerGateway(
              new RunState(settings.network().waiting(), System::nanoTime),
              POOL,
              settings.retrieval(),
              EthereumKey.ofMember(identity.key()::deriveSecret));
      parts.add(gateway.registry());
      ExternalState external =
          execution
              .map(_ -> ExternalState.EXECUTION_CLIENT)
              .or(() -> settings.queryServer().map(_ -> ExternalState.QUERY_DATABASE))
              .orElse(ExternalState.NONE);
      gateway.reportsWith(new Reporter(identity.key().publicKey(), external));
      gateway.namesMembers(settings.memberNames());
      gateway.readsL1With(settings.l1().map(Ethereum.Builder::build), execution);
      Optional<LogPayloads> payloads =
          state
              .filter(_ -> settings.queryServer().isEmpty())
              .map(home -> parts.add(new LogPayloads(home.consensus())));
      QueryStore database =
          parts.add(
              settings.queryServer().map(QueryStore::onServer).orElseGet(() -> embedded(payloads)));
      gateway.state().lag().bindTo(gateway.registry().registry());
      gateway
          .state()
          .needs(() -> database.trouble().or(() -> execution.flatMap(Execution::trouble)));
      execution.ifPresent(it -> it.bindTo(gateway.registry().registry()));
      List<NodeExtension> keepers =
          state
              .flatMap(
                  home -> execution.map(it -> it.keepIn(home.path(), database.pruner(), gateway)))
              .orElse(List.of());
      database.pruner().retain(settings.retention());
      database.expect(
          state.map(Sequencer::heightOf).orElse(() -> 0),
          execution.isEmpty() || Retainer.needsSnapshots(settings, state));
      SequencerExtension participation =
          new SequencerExtension(
              settings,
              identity,
              state,
              database,
              payloads,
              gateway,
              execution,
              settings
                  .network()
                  .nats()
                  .map(given -> Links.natsOptions(given, identity, parts::add)));
      identity.genesis().ifPresent(participation::learn);
      Node.Builder node = participation.builder();
      keepers.forEach(node::with);
      if (state.isPresent()) {
        NodeHome home = state.get();
        parts.add(gateway.submissions().keepIn(home.path().resolve(Identity.ACCEPTED), database));
        Disk disk = disks.apply(home.path());
        HotShotMeters.ofDisk(disk::metrics).bindTo(gateway.registry().registry());
        node.disk(disk).with(new Reclaim(settings, home, database, disk));
        if (warmsUp && LogOutput.hideWarmUp()) {
          node.warmUp().with(new SequencerWorkload(settings));
        }
      }
      parts.add(gateway.submissions().startQueue()).startClock();
      api = parts.add(ApiServer.start(settings.api(), database.chain(), gateway, execution));
      api.bindTo(gateway.registry().registry());
      LogOutput.setNode(identity.key().publicKey().toString());
      LOG.info(
          "node {} is serving on port {}, connecting to {}",
          identity.key().publicKey(),
          api.port(),
          settings.network().describe());
      parts.add(new ReadinessLog(gateway.state(), System::nanoTime).begin());
      parts
          .add(node.startInBackground())
          .ended()
          .whenComplete((_, failure) -> onEnd(failure, settings.network()))
          // If onEnd itself fails, as when classes no longer load, still end with a failure.
          .whenComplete(
              (_, failure) -> Optional.ofNullable(failure).ifPresent(ended::completeExceptionally));
    } catch (RuntimeException e) {
      // Failure policy: the caller gets the failure, and nothing stays open.
      parts.close();
      throw e;
    }
  }

  /**
   * Starts a sequencer.
   *
   * @throws RuntimeException with a message for the operator if its state, key, genesis or port
   *     cannot be used
   */
  public static Sequencer start(SequencerSettings settings) {
    return start(settings, Disk::of);
  }

  /**
   * Starts a node, which executes blocks if {@code execution} is present. A node with a data
   * directory can warm up the JVM. It closes the execution, even if it fails to start.
   */
  public static Sequencer start(
      SequencerSettings settings, Optional<Execution> execution, boolean warmsUp) {
    if (execution.isPresent() && settings.queryServer().isPresent()) {
      execution.get().close();
      throw new IllegalArgumentException(
          "a node that executes blocks needs the embedded query database");
    }
    return new Sequencer(settings, execution, warmsUp, Disk::of);
  }

  /** Starts a sequencer on a disk whose free space a test controls. */
  static Sequencer start(SequencerSettings settings, Function<Path, Disk> disks) {
    return new Sequencer(settings, Optional.empty(), false, disks);
  }

  /** Returns the default mempool limits, reduced in proportion if the heap is below 448 MiB. */
  static PoolLimits poolFor(long heapBytes) {
    PoolLimits most = PoolLimits.defaults();
    double share = Math.min(1, heapBytes / (7.0 * most.bytes()));
    return new PoolLimits(
        (int) (most.transactions() * share),
        (long) (most.bytes() * share),
        most.transactionBytes());
  }

  /** Returns the port of the HTTP API. */
  public int port() {
    return api.port();
  }

  /** Returns the view of this node that the HTTP API uses. */
  public SequencerGateway gateway() {
    return gateway;
  }

  /** Returns a stage that completes on close, or fails if the node fails or may not join. */
  public CompletionStage<Void> ended() {
    return ended;
  }

  @Override
  public void close() {
    gateway.ended("the node is shutting down");
    parts.close();
    ended.complete(null);
  }

  private QueryStore embedded(Optional<LogPayloads> payloads) {
    return state
        .map(home ->
            QueryStore.inDirectory(home.path().resolve(Identity.QUERY), payloads.orElseThrow()))
        .orElseGet(QueryStore::inMemory);
  }

  private void onEnd(@Nullable Throwable failure, NetworkSettings network) {
    if (failure != null) {
      gateway.ended("the node has stopped");
      Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
      String who =
          cause instanceof CdnRefusedException ? network.describe() + " refused this node: " : "";
      String check =
          cause instanceof CdnRefusedException ? "; check --cdn-url, --genesis and --chain-id" : "";
      String where = state.map(home -> " (data directory: " + home.path() + ")").orElse("");
      ended.completeExceptionally(
          new SequencerException(who + cause.getMessage() + check + where, cause));
    } else if (!parts.isClosed()) {
      ended.complete(null);
    }
  }

  /**
   * Returns a supplier of the highest decided height in a data directory, read at its first call.
   */
  private static LongSupplier heightOf(NodeHome home) {
    if (!home.hasRun()) {
      return () -> 0;
    }
    return Suppliers.memoize(() -> {
      try (StorageView view = StorageView.openInUse(home.consensus())) {
        return view.state().lastDecided().map(BlockHeight::value).orElse(0L);
      } catch (IOException e) {
        LOG.debug("the engine reports what is wrong with the log: {}", e.toString());
        return 0L;
      }
    })
        ::get;
  }
}
