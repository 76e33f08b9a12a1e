package io.hotshot4j.runtimesim.l1state;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.PaddedSignatures;
import io.hotshot4j.runtimesim.node.SimProcess;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A node whose machine takes messages. It checks what it votes on and decides. */
final class InboxNode implements StateMachine<Long>, InvocationHandler {
  private final InboxNetwork network;
  private final int index;
  private final CryptoSuite crypto;
  private final Dice dice;
  private final NodeClock clock;
  private Platter platter = new Platter();
  private StateBackend backend = Backend.memory();
  private @Nullable SimProcess process;
  private @Nullable StateApplication<Long> real;
  private long spentNanos;
  private long busyUntilNanos;

  Optional<HotShotNode> engine = Optional.empty();
  boolean isFaulty;

  InboxNode(InboxNetwork network, int index, CryptoSuite crypto, Dice dice) {
    this.network = network;
    this.index = index;
    this.crypto = crypto;
    this.dice = dice;
    this.clock = new NodeClock(network.universe, dice.split());
  }

  void start() {
    Genesis genesis = network.genesis;
    SimProcess next =
        new SimProcess(network.universe, dice, network.net, index, clock, platter, () -> {});
    process = next;
    real =
        new StateApplication<>(
            this,
            backend,
            genesis,
            PaddedSignatures.accepting(crypto),
            1 << 20,
            () -> network.universe.time.nowNanos() + spentNanos);
    real.l1().follow(network.inbox);
    Class<?>[] kinds = {StreamingSnapshotApplication.class};
    var application = (Application) Proxy.newProxyInstance(kinds[0].getClassLoader(), kinds, this);
    next.scheduling.onHostThread(
        "start-" + index,
        () ->
            engine =
                Optional.of(
                    next.start(
                        genesis, crypto, application, network.options, genesis.protocolVersion())));
  }

  void crash(boolean losesState) {
    Optional.ofNullable(process).ifPresent(SimProcess::kill);
    process = null;
    engine = Optional.empty();
    if (losesState) {
      backend = Backend.memory();
      platter = Platter.of(platter.survivors(Platter.Loss.ANY_SUBSET, true, dice));
    }
  }

  StateApplication<Long> application() {
    return Objects.requireNonNull(real);
  }

  long get(String key) {
    return application().decided().read(state -> state.getLong(key));
  }

  long delivered() {
    return application().l1().position().map(L1Position::next).orElse(0L);
  }

  @Override
  public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
    return Outcome.done(state.add("calls", 1));
  }

  @Override
  public void onL1Message(Store state, L1Message message, BlockInfo block) throws IOException {
    state.putLong("digest", InboxNetwork.digest(state.getLong("digest"), message));
    switch (message.data().utf8()) {
      case "throw" -> throw new IOException("as asked");
      case "rotate" -> state.nameCommittee(network.otherThan(block.committee()));
      case "disputed" -> state.putLong("version", index / 2);
      case "slow" -> spentNanos += WorkLimits.DEFAULT.perCall() * 1_000;
      default -> {}
    }
  }

  /** Delays each stage until the messages in it, and those before, have taken their time. */
  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws ReflectiveOperationException {
    Object first = arguments == null ? "" : arguments[0];
    if (isFaulty && arguments != null && first instanceof BuildContext context) {
      Optional<BlockDraft> forged = network.forge(context, (BlockStamp) arguments[1]);
      if (forged.isPresent()) {
        return CompletableFuture.completedStage(forged.get());
      }
    }
    long before = spentNanos;
    Object result = method.invoke(application(), arguments);
    if (!(result instanceof CompletionStage<?> stage)) {
      return result;
    }
    if (first instanceof ProposedBlock proposed && !isFaulty) {
      stage.thenAccept(verdict -> network.onVerdict(proposed, (Verdict) verdict));
    } else if (first instanceof DecidedBlock decided) {
      network.onDecided(decided);
    }
    VirtualTime time = network.universe.time;
    busyUntilNanos = Math.max(busyUntilNanos, time.nowNanos()) + spentNanos - before;
    if (busyUntilNanos == time.nowNanos()) {
      return stage;
    }
    CompletableFuture<Void> free = new CompletableFuture<>();
    time.at(busyUntilNanos, () -> free.complete(null));
    return free.thenCompose(now -> stage);
  }
}
