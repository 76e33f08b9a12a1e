package io.hotshot4j.runtimesim.linear;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.internal.host.FrontendThreads;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.runtimesim.node.SimProcess;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.front.FrontendContext;
import io.hotshot4j.state.internal.front.RequestFrontend;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A member with default options, whose calls take virtual time. Member 0 may be faulty. */
final class TimedNode implements StateMachine<Long>, InvocationHandler {
  static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

  final SimProcess process;
  private final int index;
  private final VirtualTime time;
  private final StateApplication<Long> real;
  private @Nullable RequestFrontend<Long> frontend;
  private @Nullable HotShotNode engine;
  private long spentNanos;
  private long busyUntilNanos;
  private View led = View.GENESIS;

  /** The transactions that this node adds to its own blocks, and shows to no other leader. */
  Supplier<List<Transaction>> additions = List::of;

  /** If false, the node votes for no block, and does not time out in its own views. */
  boolean isVoting = true;

  TimedNode(
      Universe universe,
      Dice dice,
      SimNet net,
      int index,
      Genesis genesis,
      CryptoSuite crypto,
      boolean hasPriorities) {
    this.index = index;
    this.time = universe.time;
    process =
        new SimProcess(
            universe,
            dice,
            net,
            index,
            new NodeClock(universe, dice.split()),
            new Platter(),
            () -> {});
    real =
        new StateApplication<>(
            hasPriorities ? new Prioritizing() : this,
            Backend.memory(),
            genesis,
            crypto,
            1 << 20,
            this::nanoTime);
    Class<?>[] kinds = {StreamingSnapshotApplication.class};
    var application = (Application) Proxy.newProxyInstance(kinds[0].getClassLoader(), kinds, this);
    var scheduler =
        new FrontendThreads(
            time,
            dice.split(),
            process.scheduling,
            (delay, task) -> time.after(delay.toNanos(), task));
    NodeOptions options = NodeOptions.defaults();
    process.scheduling.onHostThread(
        "start-" + index,
        () -> {
          engine = process.start(genesis, crypto, application, options, genesis.protocolVersion());
          frontend =
              RequestFrontend.start(
                  new FrontendContext<>(
                      genesis,
                      crypto.signer(),
                      real,
                      engine,
                      scheduler,
                      CALL_TIMEOUT,
                      options.pool()));
        });
  }

  /** Ranks a call that ends with "urgent" above the others. */
  private final class Prioritizing implements StateMachine<Long> {
    @Override
    public Admission check(StateView state, Transaction call, PublicKey client) {
      return Admission.accept(call.utf8().endsWith("urgent") ? 1 : 0);
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
      return TimedNode.this.execute(state, call, block);
    }
  }

  private long nanoTime() {
    return Math.max(busyUntilNanos, time.nowNanos()) + spentNanos;
  }

  HotShotNode engine() {
    return Objects.requireNonNull(engine);
  }

  RequestFrontend<Long> frontend() {
    return Objects.requireNonNull(frontend);
  }

  @Override
  public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
    List<String> words = List.of(call.utf8().split(" ", -1));
    switch (words.get(0)) {
      case "split" -> spin(state, splitMillis(words.get(1)));
      case "compute" -> {
        spentNanos += index == 0 ? 0 : Long.parseLong(words.get(1)) * VirtualTime.MILLI;
        state.putLong("version", index / 3);
      }
      case "costly" -> spentNanos += index == 0 ? 0 : 20 * VirtualTime.MILLI;
      case "work" -> spentNanos += Long.parseLong(words.get(1)) * VirtualTime.MILLI;
      case "disputed" -> state.putLong("version", index / 2);
      case "wrong" -> state.putLong("version", index);
      case "heavy" -> spin(state, WorkLimits.DEFAULT.perCall() / 1_000);
      case "slow" -> spin(state, 3_000);
      case "endless" -> spin(state, Long.MAX_VALUE);
      case "trap" -> spin(state, index == 0 ? 0 : Long.MAX_VALUE);
      default -> {}
    }
    return Outcome.done(state.add("count", 1));
  }

  /** Only members 1 and 2 can finish the call, as if the leader had sent its block only to them. */
  private long splitMillis(String millis) {
    return index == 0 ? 0 : index == 3 ? Long.MAX_VALUE : Long.parseLong(millis);
  }

  private void spin(Store state, long millis) {
    for (long i = 0; i < millis; i++) {
      spentNanos += VirtualTime.MILLI;
      state.getLong("count");
    }
  }

  /** Delays each stage until the calls in it, and those before, have taken their time. */
  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws ReflectiveOperationException {
    if (arguments != null && arguments[0] instanceof BuildContext it) {
      led = it.view();
      List<Transaction> pending =
          Stream.concat(it.pending().stream(), additions.get().stream()).toList();
      arguments[0] =
          new BuildContext(
              it.view(),
              it.parent(),
              it.parentState(),
              pending,
              it.maxTransactions(),
              it.maxPayloadBytes(),
              it.timeLeft());
    }
    if (!isVoting
        && arguments != null
        && arguments[arguments.length - 1] instanceof VoteContext vote) {
      boolean isOwn = ((ProposedBlock) arguments[0]).block().view().equals(led);
      return failOnce(() -> !isOwn || vote.isOver());
    }
    Object result = method.invoke(real, arguments);
    busyUntilNanos = nanoTime();
    spentNanos = 0;
    if (result instanceof CompletionStage<?> stage && busyUntilNanos > time.nowNanos()) {
      CompletableFuture<Void> free = new CompletableFuture<>();
      time.at(busyUntilNanos, () -> free.complete(null));
      return free.thenCompose(_ -> stage);
    }
    return result;
  }

  private CompletableFuture<Verdict> failOnce(BooleanSupplier isOver) {
    if (isOver.getAsBoolean()) {
      return CompletableFuture.failedFuture(new HotShotException("this member does not vote"));
    }
    CompletableFuture<Void> later = new CompletableFuture<>();
    time.after(10 * VirtualTime.MILLI, () -> later.complete(null));
    return later.thenCompose(_ -> failOnce(isOver));
  }
}
