package io.hotshot4j.runtimesim.app;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.PaddedSignatures;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.node.SimProcess;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.store.BackendBatchSettings;
import io.hotshot4j.state.request.Request;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** One member of a run: its disk, its application, and the node that runs on them, if one does. */
final class Member<A extends Application> {
  private static final int EVENTS_SHOWN = 4;
  private static final long CACHE_BYTES = 1 << 20;

  private final Run<A> run;
  private final Universe universe;
  private final int index;
  private final CryptoSuite crypto;
  private final Dice dice;
  private final NodeClock clock;
  private final List<String> events = new ArrayList<>();
  private Platter platter = new Platter();
  private @Nullable A application;
  private StateBackend backend = Backend.memory();
  private @Nullable StateApplication<?> machine;
  private @Nullable SimProcess running;
  private @Nullable HotShotNode node;
  private int starts;
  private long height;
  private long highest;

  /** How many more times the power fails while a snapshot arrives. */
  private int interruptions;

  Member(Run<A> run, int index, CryptoSuite crypto, Dice dice) {
    this.run = run;
    this.universe = run.universe;
    this.index = index;
    this.crypto = crypto;
    this.dice = dice;
    this.clock = new NodeClock(universe, dice.split());
  }

  /** Starts a node unless one runs. */
  void start() {
    if (running != null) {
      return;
    }
    run.history.restarts += starts++ > 0 ? 1 : 0;
    Application checked =
        (run.settings.machine.isPresent() ? nextMachine() : checking(nextApplication()))
            .withInterfacesOfInner();
    SimProcess parts =
        new SimProcess(universe, dice, run.net, index, clock, platter, () -> crash(true));
    running = parts;
    parts.scheduling.onHostThread("start-" + index, () -> start(checked, parts));
  }

  private CheckedApplication checking(Application plain) {
    return switch (plain) {
      case StreamingSnapshotApplication able ->
          new CheckedStreamingApplication(able, this, run.history);
      case SnapshotApplication able -> new CheckedSnapshotApplication(able, this, run.history);
      default -> new CheckedApplication(plain, this, run.history);
    };
  }

  private CheckedApplication nextMachine() {
    CheckedStateMachine<?> checked =
        CheckedStateMachine.of(run.settings.machine.orElseThrow().get(), this, run.history);
    CryptoSuite suite =
        run.settings.crypto.isPresent() ? crypto : PaddedSignatures.accepting(crypto);
    StateApplication<?> next =
        new StateApplication<>(
            checked,
            backend,
            run.genesis,
            run.settings.clients.isPresent() ? AnyClient.accepting(suite) : suite,
            CACHE_BYTES,
            universe.time::nowNanos);
    // The backends lag by different amounts, so that a restart executes blocks again.
    var versions = next.decided().versions();
    versions.writeBehind(BackendBatchSettings.of(4_000L * index), versions::writeFlush);
    next.initialize();
    run.settings.l1Messages.ifPresent(_ -> next.l1().follow(run.inbox));
    machine = next;
    return checked.checking(next);
  }

  /**
   * Returns a transaction as a request that does not expire within the run. This member signs it,
   * unless the simulation names clients.
   */
  Transaction request(int number, Transaction call) {
    Signer client =
        run.settings
            .clients
            .map(it -> AnyClient.signer(it.apply(number - 1)))
            .orElse(crypto.signer());
    Instant expiry = Instant.ofEpochMilli(NodeClock.EPOCH_MILLIS).plus(Request.MAX_LIFETIME);
    return Transaction.of(Request.sign(run.genesis, client, number, expiry, call).encoded());
  }

  private void start(Application checked, SimProcess parts) {
    boolean hasSnapshots =
        checked instanceof SnapshotApplication || checked instanceof StreamingSnapshotApplication;
    NodeOptions options = hasSnapshots ? SimProcess.WITH_SNAPSHOTS : SimProcess.OPTIONS;
    if (run.settings.transactionCost.isPresent() || !run.settings.commitTime.isZero()) {
      // The time that a leader has to build, and that a vote waits, derives from this limit.
      options =
          options.withTiming(options.timing().withViewTimeout(Timing.defaults().viewTimeout()));
    }
    try {
      HotShotNode started =
          parts.start(run.genesis, crypto, checked, options, run.genesis.protocolVersion());
      node = started;
      Optional.ofNullable(application).ifPresent(own -> run.settings.attach.accept(own, started));
      started
          .termination()
          .thenAccept(end -> onFailure(parts, "stopped", end.cause().orElse(null)));
    } catch (HotShotException e) {
      onFailure(parts, "did not start", e);
    }
  }

  private void onFailure(SimProcess parts, String what, @Nullable Throwable cause) {
    if (parts.equals(running)) {
      broke(Rule.NO_FAILURE, height, "the node " + what + ": " + cause, cause);
    }
  }

  private A nextApplication() {
    if (run.settings.restarted.isEmpty()) {
      discardApplication();
    }
    A crashed = application;
    application =
        crashed == null
            ? run.settings.application.orElseThrow().apply(crypto)
            : run.settings.restarted.orElseThrow().apply(crashed);
    return application;
  }

  private void discardApplication() {
    A discarded = application;
    application = null;
    if (discarded instanceof AutoCloseable closeable) {
      try {
        closeable.close();
      } catch (Exception e) {
        // Failure policy: a finding like any other, so that the other members are still closed.
        broke(Rule.NO_FAILURE, height, "close failed: " + e, e);
      }
    }
  }

  /** Kills the process. With the power, writes that were not synced may be lost too. */
  void crash(boolean power) {
    if (running != null) {
      note((power ? "loses power" : "is killed") + " at height " + height);
      kill();
      if (power) {
        backend = Backend.memory();
        platter = Platter.of(platter.survivors(Platter.Loss.ANY_SUBSET, true, dice));
      }
    }
  }

  /** Kills the process and discards its storage and its application. */
  void wipe() {
    kill();
    discardApplication();
    platter = new Platter();
    backend = Backend.memory();
    interruptions = 2;
    height = 0;
  }

  /** Returns whether its application can continue from its database when the log is lost. */
  boolean hasDatabase() {
    return application instanceof DurableApplication && run.settings.restarted.isPresent();
  }

  /** Kills the process and discards its storage, but keeps its application's database. */
  void loseLog() {
    note("loses its log, and keeps its database at height " + height);
    kill();
    platter = new Platter();
  }

  /**
   * A chunk is verified. After a wipe, the power fails at the first one and perhaps a later one.
   */
  void onChunk() {
    SimProcess parts = running;
    if (parts != null && height == 0 && dice.chance(interruptions / 2.0)) {
      universe.time.after(dice.between(0, 2 * VirtualTime.MILLI), () -> interrupt(parts));
    }
  }

  private void interrupt(SimProcess parts) {
    if (parts.equals(running)) {
      interruptions--;
      note("is downloading a snapshot");
      crash(true);
      start();
    }
  }

  private void kill() {
    SimProcess parts = running;
    running = null;
    node = null;
    if (parts != null) {
      parts.kill();
    }
  }

  void submit(Transaction transaction) {
    if (node != null && run.settings.ownPool.isPresent()) {
      run.settings.ownPool.get().accept(Objects.requireNonNull(application), transaction);
    } else if (node != null) {
      node.submit(transaction);
    }
  }

  /** Returns a stage that completes once the application has executed these transactions. */
  <T> CompletionStage<T> afterExecuting(List<Transaction> transactions, T result) {
    long nanos = run.settings.costNanos(transactions);
    if (running != null && nanos > 0) {
      running.scheduling.occupy(nanos);
    }
    return after(nanos).thenApply(_ -> result);
  }

  /** Returns a stage that completes once the application has committed a block. */
  CompletionStage<Void> afterCommit() {
    return after(run.settings.commitTime.toNanos());
  }

  private CompletionStage<Void> after(long nanos) {
    if (nanos == 0) {
      return CompletableFuture.completedStage(null);
    }
    CompletableFuture<Void> over = new CompletableFuture<>();
    universe.time.after(nanos, () -> over.complete(null));
    return over;
  }

  Optional<HotShotNode> node() {
    return Optional.ofNullable(node);
  }

  /** Whether it runs, may vote, and has applied the block of this height. */
  boolean isReadyAt(long target) {
    return height >= target && node != null && node.status().rejoining().isEmpty();
  }

  /** Returns the number of messages from L1 that its state machine has been given. */
  long delivered() {
    return Objects.requireNonNull(machine).l1().position().map(L1Position::next).orElse(0L);
  }

  Optional<String> l1Problem() {
    return Objects.requireNonNull(machine).l1().problem();
  }

  int index() {
    return index;
  }

  long height() {
    return height;
  }

  /** The highest height it has applied, before or after a restart. */
  long highest() {
    return highest;
  }

  boolean hasRestarted() {
    return starts > 1;
  }

  Object state() {
    if (machine != null) {
      return machine.stateCommitmentAtStart().orElseThrow();
    }
    return run.settings.state.isEmpty()
        ? ""
        : run.settings.state.get().apply(Objects.requireNonNull(application));
  }

  void reached(long applied) {
    height = applied;
    highest = Math.max(highest, applied);
  }

  void applied(DecidedBlock block) {
    reached(block.height().value());
    if (height > run.history.height) {
      Hash state = block.block().header().stateCommitment();
      run.history.observed.add("block " + height + " has the state " + state);
    }
    run.history.height = Math.max(run.history.height, height);
    Optional.ofNullable(machine)
        .flatMap(it -> it.hookFailures().latest())
        .ifPresent(failure -> broke(Rule.NO_FAILURE, height, failure));
    universe.trace.add(block.block().commitment().prefix());
    universe.log(() -> "node " + index + ": applies " + block.block());
  }

  /** Remembers an event for the report of a failure. */
  void note(String event) {
    events.add("%6d ms  %s".formatted(universe.time.nowNanos() / VirtualTime.MILLI, event));
    universe.log(() -> "node " + index + ": " + event);
  }

  void broke(Rule rule, long at, String details) {
    broke(rule, at, details, null);
  }

  void broke(Rule rule, long at, String details, @Nullable Throwable cause) {
    List<String> last = events.subList(Math.max(0, events.size() - EVENTS_SHOWN), events.size());
    run.fail(
        "%s was violated on node %d at height %d, seed %d:\n%sLast events of node %d:\n%s"
            .formatted(
                machine == null ? rule : rule.forStateMachine(),
                index,
                at,
                run.seed,
                details.indent(2),
                index,
                String.join("\n", last).indent(2)),
        cause);
  }
}
