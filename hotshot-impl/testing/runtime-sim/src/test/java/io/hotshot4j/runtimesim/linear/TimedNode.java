package io.hotshot4j.runtimesim.linear;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.runtimesim.node.SimProcess;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.front.Frontend;
import io.hotshot4j.state.internal.front.Setting;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A member with default options, whose calls take virtual time. Member 0 may be faulty. */
final class TimedNode implements StateMachine<Long>, InvocationHandler {
  final SimProcess process;
  private final int index;
  private final VirtualTime time;
  private final StateApplication<Long> real;
  private @Nullable Frontend<Long> frontend;
  private long spentNanos;
  private long busyUntilNanos;

  /** What this node adds to its own blocks, and shows to no other leader. */
  Supplier<List<Transaction>> additions = List::of;

  TimedNode(
      Universe universe, Dice dice, SimNet net, int index, Genesis genesis, CryptoSuite crypto) {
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
            this, Backend.memory(), genesis, crypto, 1 << 20, () -> time.nowNanos() + spentNanos);
    Class<?>[] kinds = {StreamingSnapshotApplication.class};
    var application = (Application) Proxy.newProxyInstance(kinds[0].getClassLoader(), kinds, this);
    var scheduler = new VirtualScheduler(time, dice.split(), process.scheduling, () -> true);
    NodeOptions options = NodeOptions.defaults();
    process.scheduling.onHostThread(
        "start-" + index,
        () -> {
          HotShotNode engine =
              process.start(genesis, crypto, application, options, genesis.protocolVersion());
          frontend =
              Frontend.start(
                  new Setting<>(
                      genesis,
                      crypto.signer(),
                      real,
                      engine,
                      scheduler,
                      Duration.ofSeconds(30),
                      options.pool()));
        });
  }

  Frontend<Long> frontend() {
    return Objects.requireNonNull(frontend);
  }

  @Override
  public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
    switch (call.utf8()) {
      case "costly" -> spentNanos += index == 0 ? 0 : 20 * VirtualTime.MILLI;
      case "disputed" -> state.putLong("version", index / 2);
      case "wrong" -> state.putLong("version", index);
      case "slow" -> spin(state, 3_000);
      case "endless" -> spin(state, Long.MAX_VALUE);
      case "trap" -> spin(state, index == 0 ? 0 : Long.MAX_VALUE);
      default -> {}
    }
    return Outcome.done(state.add("count", 1));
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
    long before = spentNanos;
    Object result = method.invoke(real, arguments);
    busyUntilNanos = Math.max(busyUntilNanos, time.nowNanos()) + spentNanos - before;
    if (result instanceof CompletionStage<?> stage && busyUntilNanos > time.nowNanos()) {
      CompletableFuture<Void> free = new CompletableFuture<>();
      time.at(busyUntilNanos, () -> free.complete(null));
      return free.thenCompose(now -> stage);
    }
    return result;
  }
}
