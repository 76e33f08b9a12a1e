package io.hotshot4j.runtimesim.linear;

import static io.hotshot4j.runtimesim.linear.Cluster.SECOND;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.internal.host.FrontendThreads;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.node.SimProcess;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.exec.ExecutionVersions;
import io.hotshot4j.state.internal.exec.UnsupportedVersionFailure;
import io.hotshot4j.state.internal.front.FrontendContext;
import io.hotshot4j.state.internal.front.RequestFrontend;
import io.hotshot4j.state.internal.store.BackendBatchSettings;
import io.hotshot4j.state.internal.store.BackendException;
import io.hotshot4j.state.internal.store.VersionedStore;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One machine: its disk, its backend, and the engine and frontend that run on them. */
final class Server {
  private static final Duration LIFETIME = Duration.ofSeconds(3);

  /** The longest lifetime of a request, the frontend's grace period, and some slack. */
  private static final long ANSWER_NANOS = (Clients.LONGEST_LIFETIME_SECONDS + 10 + 2) * SECOND;

  private final Cluster cluster;
  private final Universe universe;
  private final int index;
  private final CryptoSuite crypto;
  private final boolean isHonest;
  private final Dice dice;
  private final NodeClock clock;
  private final Set<CompletableFuture<?>> open = new LinkedHashSet<>();

  /** The heights that this process has skipped with snapshots. */
  private final BitSet skipped = new BitSet();

  Platter platter = new Platter();
  FaultyBackend backend;

  /** The version of the machine in its next process. */
  int machineVersion = 1;

  private @Nullable SimProcess process;
  private @Nullable HotShotNode engine;
  private @Nullable RequestFrontend<Long> frontend;
  private @Nullable StateApplication<Long> running;
  private String lastStop = "";
  private int starts;

  /** The failure that a client gets from a process that is killed, or is not running. */
  static final class ConnectionLost extends Exception {
    private static final long serialVersionUID = 1L;
  }

  Server(Cluster cluster, int index, CryptoSuite crypto, Dice dice) {
    this.cluster = cluster;
    this.universe = cluster.universe;
    this.index = index;
    this.crypto = crypto;
    this.isHonest = !crypto.signer().publicKey().equals(cluster.byzantineKey);
    this.dice = dice;
    this.clock = new NodeClock(universe, dice.split());
    this.backend = new FaultyBackend(cluster::count);
  }

  /** Starts a process unless one runs. */
  void start() {
    if (process == null) {
      log(() -> "starts");
      SimProcess next =
          new SimProcess(universe, dice, cluster.net, index, clock, platter, () -> crash(true));
      process = next;
      next.scheduling.onHostThread("start-" + index, () -> start(next));
    }
  }

  private void start(SimProcess own) {
    NodeOptions options = SimProcess.WITH_SNAPSHOTS;
    long cacheBytes = dice.pick(List.of(4_000L, 1L << 20));
    try {
      var state =
          new StateApplication<>(
              cluster.machine(machineVersion),
              backend,
              cluster.genesis,
              crypto,
              cacheBytes,
              own.scheduling::nanoTime);
      VersionedStore versions = state.decided().versions();
      if (cluster.backendsLag && index > 0) {
        versions.writeBehind(
            BackendBatchSettings.of(4_000L * index),
            () -> whileRunning(SECOND / 20, () -> write(versions)));
      }
      Application application =
          isHonest
              ? new HonestApplication(state, cluster, this)
              : new ByzantineApplication(state, cluster, dice.split());
      int version = starts++ == 0 ? 1 : cluster.laterVersion;
      HotShotNode node = own.start(cluster.genesis, crypto, application, options, version);
      if (own.equals(process)) {
        var scheduler =
            new FrontendThreads(
                universe.time,
                dice.split(),
                own.scheduling,
                (delay, task) ->
                    universe.time.after(
                        delay.toNanos(),
                        () -> {
                          if (own.equals(process)) {
                            task.run();
                          }
                        }));
        engine = node;
        running = state;
        frontend =
            RequestFrontend.start(
                new FrontendContext<>(
                    cluster.genesis,
                    crypto.signer(),
                    state,
                    node,
                    scheduler,
                    LIFETIME,
                    options.pool()));
        node.termination().thenAccept(end -> onStopped(own, end.cause()));
      }
    } catch (HotShotException e) {
      onStopped(own, Optional.of(e));
    }
  }

  /** Stands in for the thread that writes flushes, whose failure stops the node. */
  private void write(VersionedStore versions) {
    try {
      versions.writeFlush();
    } catch (BackendException e) {
      log(() -> "cannot write a flush: " + e.getMessage());
      close();
    }
  }

  /** The process stays for a while, so that its frontend has to answer all callers. */
  private void onStopped(SimProcess own, Optional<Throwable> cause) {
    if (!own.equals(process)) {
      return;
    }
    lastStop = cause.map(Throwable::toString).orElse("closed");
    log(() -> "stops: " + lastStop);
    if (Stream.iterate(cause.orElse(null), Objects::nonNull, Throwable::getCause)
            .anyMatch(UnsupportedVersionFailure.class::isInstance)
        && machineVersion == 1
        && cluster.upgrades.hasNewVersion()) {
      cluster.count(Event.STOPPED_AS_OUTDATED);
      machineVersion = 2;
    } else if (isHonest
        && cause.isPresent()
        && (!backend.hasFailed() || cause.get() instanceof DivergenceException)) {
      universe.found("no failure", this + " stopped: " + lastStop, cause.get());
    }
    List<CompletableFuture<?>> waiting = List.copyOf(open);
    whileRunning(
        SECOND,
        () -> {
          waiting.forEach(this::requireAnswer);
          crash(false);
          if (!isHonest) {
            cluster.repairTwin(this);
          }
        });
  }

  private void whileRunning(long delayNanos, Runnable task) {
    SimProcess own = process;
    universe.time.after(
        delayNanos,
        () -> {
          if (own != null && own.equals(process)) {
            task.run();
          }
        });
  }

  /** Kills the process, and starts another after a while. */
  void crash(boolean power) {
    if (process != null) {
      log(() -> power ? "loses power" : "is killed");
      kill();
      if (power) {
        platter = Platter.of(platter.survivors(Platter.Loss.ANY_SUBSET, true, dice));
      }
      // A copy, because the dead process runs to the end of its turn.
      backend = backend.without(0);
      universe.time.after(dice.between(1, dice.chance(0.8) ? SECOND / 3 : 5 * SECOND), this::start);
    }
  }

  void kill() {
    SimProcess own = process;
    process = null;
    engine = null;
    frontend = null;
    skipped.clear();
    if (own != null) {
      own.kill();
    }
    List.copyOf(open).forEach(each -> each.completeExceptionally(new ConnectionLost()));
  }

  void close() {
    if (process != null && engine != null) {
      process.scheduling.onHostThread("close-" + index, engine::close);
    }
  }

  /** Calls the frontend, which must answer in time unless its process dies. */
  <T> CompletableFuture<T> call(Function<RequestFrontend<Long>, CompletableFuture<T>> call) {
    if (frontend == null) {
      return CompletableFuture.failedFuture(new ConnectionLost());
    }
    CompletableFuture<T> answer = call.apply(frontend).copy();
    open.add(answer);
    universe.time.after(ANSWER_NANOS, () -> requireAnswer(answer));
    return answer.whenComplete((_, _) -> open.remove(answer));
  }

  /** Approves the switch after a regime, if this member has that regime and the code. */
  void approveEndOf(ExecutionVersions regime) {
    if (frontend != null
        && engine != null
        && running != null
        && running.regime().equals(regime)
        && running.implementsNext(regime)
        && engine
            .epochStatus()
            .membership()
            .committee()
            .indexOf(crypto.signer().publicKey())
            .isPresent()) {
      frontend.approveUpgrade(regime.next().machineVersion());
    }
  }

  private void requireAnswer(CompletableFuture<?> answer) {
    Violation.unless(answer.isDone(), "completion", () -> this + " has left a caller waiting");
  }

  void onChunk() {
    if (!universe.faults.isHealed() && dice.chance(frontend == null ? 0.15 : 0.02)) {
      whileRunning(
          dice.between(0, 5 * VirtualTime.MILLI),
          () -> {
            cluster.count(Event.POWER_LOSS_AT_CHUNK);
            crash(true);
          });
    }
  }

  void onRestored(BlockHeight before, BlockHeight after) {
    if (after.isAfter(before)) {
      cluster.count(Event.SNAPSHOT_RESTORED);
      skipped.set((int) before.value() + 1, (int) after.value() + 1);
      whileRunning(dice.between(0, SECOND / 2), () -> cluster.clients.retryRecent(this));
    }
  }

  boolean hasSkipped(BlockHeight height) {
    return skipped.get((int) height.value());
  }

  boolean isServing() {
    return frontend != null;
  }

  boolean isIdle() {
    return open.isEmpty();
  }

  /** Returns whether it runs and has a safety record, or needs none. */
  boolean hasJoined() {
    return engine != null
        && engine.status().state() == NodeState.RUNNING
        && engine.status().rejoining().isEmpty();
  }

  boolean hasNewMembers() {
    return engine != null
        && !engine.epochs().latest().committee().equals(cluster.genesis.committee());
  }

  String status() {
    return this + ": " + (engine == null ? "not started " + lastStop : engine.status());
  }

  void log(Supplier<String> what) {
    universe.log(() -> this + ": " + what.get());
  }

  @Override
  public String toString() {
    return "node " + index;
  }
}
