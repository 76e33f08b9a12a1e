package io.hotshot4j.runtimesim.load;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.load.Workload.Kind;
import io.hotshot4j.runtimesim.node.SimProcess;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.internal.app.StateApplication;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A member with default options, whose application takes the time that the workload gives it. */
final class LoadNode implements InvocationHandler {
  final SimProcess process;
  final Counter counter;

  /** The callbacks that fail for every block, as in an outage of a database. */
  final Set<String> broken = new HashSet<>();

  /** The callbacks whose stages never complete. */
  final Set<String> hanging = new HashSet<>();

  /** How much longer than elsewhere each sync, signature and call of the application takes. */
  long syncMillis;

  long signMillis;
  long callMillis;

  /** The factor by which a commit takes longer on this member's disk. */
  int diskSlowdown = 1;

  long validations;
  private final int index;
  private final CryptoSuite crypto;
  private final Platter platter;
  private final LoadNetwork network;
  private final Workload workload;
  private final CallTime time;
  private final Application application;
  private @Nullable HotShotNode engine;
  private boolean isKilled;

  /** Starts a member, on the disk and database of a killed one if that is given. */
  LoadNode(
      LoadNetwork network, int index, CryptoSuite crypto, Dice dice, @Nullable LoadNode killed) {
    this.index = index;
    this.crypto = crypto;
    platter = killed == null ? new Platter() : killed.platter;
    this.network = network;
    this.workload = network.workload;
    NodeClock clock = new NodeClock(network.universe, dice.split());
    process = new SimProcess(network.universe, dice, network.net, index, clock, platter, () -> {});
    process.setBlockSpacing(Duration.ofMillis(workload.spacingMillis));
    process.setSegmentBytes(workload.segmentBytes);
    time =
        new CallTime(network.universe.time, workload.blocks ? process.scheduling::occupy : _ -> {});
    counter = new Counter(network, time);
    if (killed != null) {
      syncMillis = killed.syncMillis;
      diskSlowdown = killed.diskSlowdown;
      counter.slowdown = killed.counter.slowdown;
      counter.committedHeight = killed.counter.committedHeight;
      counter.committedNonces = killed.counter.committedNonces;
    }
    application =
        workload.kind == Kind.STATE_MACHINE
            ? new StateApplication<>(
                counter, Backend.memory(), network.genesis, crypto, 1 << 20, time::nanoTime)
            : counter;
    process.setStorageWrapper(this::slowed);
    CryptoSuite suite =
        new CryptoSuite(slowed(crypto.signer()), crypto.verifier(), crypto.quorums());
    Class<?>[] kinds = {Application.class};
    var timed = (Application) Proxy.newProxyInstance(kinds[0].getClassLoader(), kinds, this);
    process.scheduling.onHostThread(
        "start-" + index,
        () -> {
          NodeOptions options = NodeOptions.defaults();
          if (workload.periodMillis > 0) {
            long extra = index == workload.members - 1 ? workload.extraPeriodMillis : 0;
            Duration period = Duration.ofMillis(workload.periodMillis + extra);
            options = options.withTiming(Timing.defaults().withBlockPeriod(period));
          }
          engine = process.start(network.genesis, suite, timed, options, workload.version);
          engine
              .termination()
              .thenAccept(end -> network.universe.found("fatal", index + " has " + end, null));
        });
  }

  void kill() {
    isKilled = true;
    process.kill();
  }

  /** Starts this killed member again, and puts the new process in its place in the network. */
  void restart() {
    network.nodes.set(index, new LoadNode(network, index, crypto, network.dice.split(), this));
  }

  boolean isKilled() {
    return isKilled;
  }

  /** Returns whether the member has finished starting, and has not been killed. */
  boolean isUp() {
    return engine != null && !isKilled;
  }

  boolean isReady() {
    return isUp() && engine().readiness().isReady();
  }

  private ConsensusStorage slowed(ConsensusStorage storage) {
    return new ForwardingStorage(storage) {
      @Override
      public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
        long millis = durability == Durability.SYNCED ? syncMillis : 0;
        return time.after(millis * LoadNetwork.MILLI, super.append(batch, durability));
      }
    };
  }

  private Signer slowed(Signer signer) {
    return new Signer() {
      @Override
      public PublicKey publicKey() {
        return signer.publicKey();
      }

      @Override
      public CompletionStage<Signature> sign(Statement statement) {
        return time.after(signMillis * LoadNetwork.MILLI, signer.sign(statement));
      }
    };
  }

  /** Returns whether the member says that it has given up its last turn. */
  boolean standsBack() {
    return engine().readiness().detail().contains("stands back");
  }

  HotShotNode engine() {
    return Objects.requireNonNull(engine);
  }

  /** Returns the number of blocks that the member has decided and not applied. */
  long lag() {
    var status = engine().status();
    return status.decidedHeight().value() - status.appliedHeight().value();
  }

  void addToOwnPool(Transaction transaction) {
    counter.pool.add(transaction);
    counter.wantsBlock = true;
    requestBlock();
  }

  private void requestBlock() {
    if (engine != null && workload.periodMillis == 0) {
      engine.requestBlock();
    }
  }

  /** Completes the stage of {@code onDecide} once the database has committed the block. */
  private CompletionStage<Void> commit(DecidedBlock block, CompletionStage<Void> applied) {
    long millis = workload.commitMillis * Math.max(counter.slowdown, diskSlowdown) + callMillis;
    long nanos = (millis + network.databaseWaitMillis(block.transactions())) * LoadNetwork.MILLI;
    if (workload.commitBlocks) {
      time.spend(nanos);
    }
    var committed = workload.commitBlocks ? time.call(() -> applied) : time.after(nanos, applied);
    committed.thenRun(() -> {
      if (!isKilled) {
        counter.committedHeight = block.height().value();
        counter.committedNonces |= workload.hasNonces ? Nonces.of(block.transactions()) : 0;
      }
    });
    return committed;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws ReflectiveOperationException {
    if (method.getReturnType() != CompletionStage.class) {
      return method.invoke(application, arguments);
    }
    String name = method.getName().replace("ForVote", "");
    validations += name.equals("validate") ? 1 : 0;
    if (hanging.contains(name)) {
      return new CompletableFuture<>();
    } else if (broken.contains(name)) {
      throw new IllegalStateException("the database is down");
    } else if (Objects.requireNonNull(arguments)[0] instanceof DecidedBlock block) {
      network.onDecided(block);
      CompletionStage<Void> applied = application.onDecide(block);
      if (counter.wantsBlock && !counter.pool.isEmpty()) {
        requestBlock();
      }
      return commit(block, applied);
    }
    time.spend((workload.callMillis + callMillis) * LoadNetwork.MILLI);
    return time.call(() -> stage(method, arguments));
  }

  private CompletionStage<Object> stage(Method method, Object @Nullable [] arguments) {
    try {
      return ((CompletionStage<?>) method.invoke(application, arguments)).thenApply(it -> it);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      return CompletableFuture.failedStage(Objects.requireNonNull(e.getCause()));
    } catch (IllegalAccessException e) {
      throw new LinkageError("the application is not public", e);
    }
  }
}
