package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.runtimesim.internal.host.SimHost;
import io.hotshot4j.runtimesim.internal.l1.ModelProvider;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.settlement.EthereumStatus.Cause;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** One machine, with the settings for the next start of its node. */
final class Site {
  private static final Duration CHANGE_PATIENCE = Duration.ofMinutes(2);

  final SimHost host;
  final ModelProvider provider;
  final boolean prunes;
  KeyPair ethereumKey;
  boolean isForced;
  boolean pays;
  int version = 1;
  Optional<Membership> checkpoint = Optional.empty();
  boolean recoversFromBackups;
  Optional<NodeExtension> extension = Optional.empty();
  Optional<Liar> liar = Optional.empty();

  /** Whether the operator has asked for its removal, and stops it as soon as it may. */
  boolean isLeaving;

  /** The highest block that it has decided on its present disk. */
  long decidedHeight;

  private final World world;
  private final String name;
  private final List<Consumer<NextStart>> calls = new ArrayList<>();
  private int callsMade;
  private Optional<Rollup<?>> node = Optional.empty();
  private boolean isSpare = true;
  private boolean isRetired;
  private long downUntilNanos;

  Site(World world, int index, SimHost host, boolean prunes) {
    this.world = world;
    this.host = host;
    this.prunes = prunes;
    name = "node" + index;
    ethereumKey = host.key();
    provider = world.provider(name);
  }

  PublicKey key() {
    return host.key().publicKey();
  }

  Seat seat(long stake) {
    return Settlement.seat(new Member(key(), stake), host.key());
  }

  boolean isSpare() {
    return isSpare;
  }

  boolean isInService() {
    return !isSpare && !isRetired;
  }

  boolean isIn(Committee committee) {
    return committee.indexOf(key()).isPresent();
  }

  boolean isMember() {
    return isIn(world.audit.committee());
  }

  boolean isInEveryQuorum(Committee committee) {
    return committee.indexOf(key()).stream().anyMatch(committee::isInEveryQuorum);
  }

  Optional<Rollup<?>> node() {
    return node.filter(_ -> host.isUp());
  }

  /** Returns whether the node runs and meets a condition. */
  boolean shows(Predicate<Rollup<?>> condition) {
    return node().filter(condition).isPresent();
  }

  /** Returns whether its node is ready, or would be if its key had not been removed. */
  boolean isReady() {
    return shows(it -> Host.isReadyOrRemoved(it.state().readiness()));
  }

  /** A new observer is ready a few blocks behind, and so perhaps without any. */
  boolean canBackUp() {
    return isReady() && height() > 0;
  }

  boolean reports(Cause cause) {
    return shows(it -> it.status().problems().containsKey(cause));
  }

  long height() {
    return node().map(it -> it.state().summary().height().value()).orElse(0L);
  }

  ChainTools tools() {
    return ReplicatedState.chainTools(host.home().path());
  }

  void commission() {
    isSpare = false;
    version = world.release;
  }

  /** Destroys the machine and its keys. */
  void retire() {
    isRetired = true;
    host.kill();
  }

  void keepDown(Duration time) {
    downUntilNanos = Math.max(downUntilNanos, world.time.nanoTime() + time.toNanos());
  }

  boolean canStart() {
    return !host.isUp() && world.time.nanoTime() >= downUntilNanos;
  }

  /** Ends the process, so that the operator starts it with the present settings. */
  void stop() throws InterruptedException {
    node = Optional.empty();
    host.stop();
  }

  /** Has the operator make a call once, before the next start. */
  void prepare(Consumer<NextStart> call) {
    calls.add(call);
  }

  /** Destroys the disk, and with it the purpose of the calls that are not made yet. */
  void loseDisk() {
    calls.clear();
    decidedHeight = 0;
    host.loseDisk();
  }

  /** Makes the operator's calls, and starts a process. */
  void start() throws InterruptedException {
    world.log("%s starts: version %s%s".formatted(name, version, isForced ? ", forced" : ""));
    host.kill(); // Waits until nothing is left of the last process.
    while (!calls.isEmpty()) {
      calls.removeFirst().accept(host.home().nextStart().again(++callsMade));
    }
    node = Optional.empty();
    node = host.<Rollup<?>>start(this::assemble);
  }

  private Rollup<?> assemble(SimHost.Boot boot) {
    Probe probe = new Probe(world, this);
    if (liar.isPresent()) {
      boot.crypto(it -> new CryptoSuite(it.signer(), Liar.credulous(it.verifier()), it.quorums()));
    } else {
      boot.signer(probe::watching);
    }
    StateBuilder<?> state = boot.node(world.workload.machine(version)).genesis(world.genesis);
    if (prunes) {
      state.options(it ->
          it.withSnapshotEvery(world.retainedBlocks).withRetainedBlocks(world.retainedBlocks));
    }
    state.engine(it -> it.changePatience(CHANGE_PATIENCE));
    state.engine(it -> it.commitVotes(world.plan.hasCommitVotes()));
    checkpoint
        .map(Membership::root)
        .ifPresent(root -> state.engine(it -> it.checkpoint(root.height(), root.commitment())));
    state.with(liar.isPresent() ? liar.get() : probe);

    extension.ifPresent(state::with);
    Rollup.Builder<?> rollup =
        Rollup.builder(state, world.bridge.toString(), boot.connect(List.of(provider)));
    if (world.plan.bridge().hasExit()) {
      rollup.balances(world.cash().table());
    }
    world.interval.ifPresent(rollup::interval);
    world.stakeTable.ifPresent(rollup::stakeTable);
    if (pays) {
      rollup.payer(World.secret(name));
    }
    return rollup.key(ethereumKey).start();
  }

  /** Returns what the node tells its operator. */
  String describe() {
    String traits =
        (isMember() ? "member" : "observer")
            + (pays ? ", pays" : "")
            + (prunes ? ", prunes" : "")
            + (liar.isPresent() ? ", faulty" : "");
    return "%s (%s, %s): %s"
        .formatted(
            name,
            key().toPeerId(),
            traits,
            node().map(this::describe).orElse(isRetired ? "retired" : "down"));
  }

  private String describe(Rollup<?> rollup) {
    NodeReadiness readiness = rollup.state().readiness();
    EpochStatus epoch = rollup.state().engine().epochStatus();
    return "height %s, epoch %s, %s (%s), problems %s"
            .formatted(
                height(),
                epoch.membership().epoch(),
                readiness.reason(),
                readiness.detail(),
                rollup.status().problems())
        + epoch.neededFor().filter(_ -> isLeaving).map(why -> ", stays: " + why).orElse("")
        + epoch
            .change()
            .map(it ->
                ", a change waits for " + it.missing().stream().map(PublicKey::toPeerId).toList())
            .orElse("")
        + rollup.status().stakes().map(it -> ", stakes: " + it.detail()).orElse("");
  }

  @Override
  public String toString() {
    return name;
  }
}
