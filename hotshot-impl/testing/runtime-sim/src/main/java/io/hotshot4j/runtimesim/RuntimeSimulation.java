package io.hotshot4j.runtimesim;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.Ratio;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.runtimesim.check.Watch;
import io.hotshot4j.runtimesim.internal.link.LinkPlan;
import io.hotshot4j.runtimesim.kit.FakeSigner;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.runtimesim.node.Incarnation;
import io.hotshot4j.runtimesim.node.World;
import io.hotshot4j.runtimesim.plan.Succession;
import io.hotshot4j.sim.internal.pacing.PacingPlan;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Transactions;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.kit.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One run of a network of whole nodes. First the phase in which everything goes wrong that the seed
 * has in store; then all faults end, some nodes stay dead, and what is left must go on.
 */
public final class RuntimeSimulation {
  private static final long SECOND = 1_000 * VirtualTime.MILLI;
  private static final long RECOVERY_SECONDS = 120;

  /** Members that can come in by themselves have done so by then. */
  private static final long OPERATOR_SECONDS = 60;

  /** Small blocks and dead leaders take their time. */
  private static final long DELIVERY_SECONDS = 1_200;

  private static final long BLOCKS_AFTER_HEALING = 5;
  private static final long BLOCKS_AFTER_CHANGE = 2;

  /** A member repeats that it is ready at least every 64 s. */
  private static final long CHANGE_SECONDS = RECOVERY_SECONDS + 64;

  private static final long MAX_EVENTS = 4_000_000;
  private static final int REAL_CRYPTO_EVERY = 25;

  /** The changes that a run has. */
  enum Changes {
    NONE,
    MEMBERS,
    MEMBERS_AND_LIMITS
  }

  private final RunConfig config;
  private final boolean changes;
  private final boolean raises;
  private final Universe universe;
  private final World world;
  private final List<Host> hosts = new ArrayList<>();
  private final LateMembers late;
  private final Dice dice;

  /** The repairs that end a run. */
  Consumer<Repairs> repairs = Repairs::play;

  private final long meanSubmitNanos;
  private boolean submitting = true;
  private boolean tooManyLost;

  RuntimeSimulation(RunConfig config, @Nullable Consumer<String> log) {
    this(config, UnaryOperator.identity(), log);
  }

  /** With other options than those that the seed has in store. */
  RuntimeSimulation(
      RunConfig config, UnaryOperator<NodeOptions> options, @Nullable Consumer<String> log) {
    this(config, Changes.NONE, options, log);
  }

  /** With or without changes of members and limits. */
  RuntimeSimulation(
      RunConfig config,
      Changes kind,
      UnaryOperator<NodeOptions> options,
      @Nullable Consumer<String> log) {
    this.config = config;
    changes = kind != Changes.NONE;
    raises = kind == Changes.MEMBERS_AND_LIMITS;
    Dice root = Dice.of(Math.abs(config.seed()));
    universe = new Universe(root.split(), log);
    universe.faults.asHardAsCanBe(config.mutant().faults());
    world = world(root.split(), options);
    for (int i = 0; i < config.nodes(); i++) {
      hosts.add(new Host(world, i, root.split()));
    }
    hosts.forEach(host -> host.setPeers(hosts));
    hosts.forEach(host -> host.setPacing(PacingPlan.of(config.seed())));
    List<Long> rates = LinkPlan.of(Math.abs(config.seed()), config.nodes());
    hosts.forEach(host -> world.net().setBandwidth(host.index(), rates.get(host.index())));
    late = new LateMembers(world, hosts);
    dice = root.split();
    meanSubmitNanos =
        dice.pick(changes ? List.of(40L, 200L, 600L, 600L) : List.of(2L, 20L, 200L))
            * VirtualTime.MILLI;
  }

  /** Runs a simulation to its end or to the first violation. */
  public static RunReport run(RunConfig config) {
    return run(config, null);
  }

  /** The same, telling in words what happens. */
  public static RunReport run(RunConfig config, @Nullable Consumer<String> log) {
    return new RuntimeSimulation(config, log).run();
  }

  RunReport run() {
    try {
      world.succession().ifPresentOrElse(this::playChanges, this::play);
    } catch (Violation e) {
      universe.found(e);
    } catch (RuntimeException e) {
      // Failure policy: nothing may throw through the node into whoever called it.
      universe.found("total", "uncaught exception: " + e, e);
    }
    // Nothing of the run may stay behind, threads above all.
    hosts.forEach(Host::bury);
    return report();
  }

  Universe universe() {
    return universe;
  }

  List<Host> hosts() {
    return hosts;
  }

  /** How many blocks there are. */
  long height() {
    return world.watch().height();
  }

  /** How often an application took the state of a snapshot in place of blocks. */
  long restored() {
    return world.watch().restored();
  }

  long epochsEnded() {
    return world.latest().epoch().value() - Epoch.FIRST.value();
  }

  LateMembers late() {
    return late;
  }

  private World world(Dice keys, UnaryOperator<NodeOptions> options) {
    Suite suite =
        config.seed() % (changes ? 4 * REAL_CRYPTO_EVERY : REAL_CRYPTO_EVERY) == 0
            ? Suite.real(config.nodes())
            : Suite.fake(config.nodes(), keys);
    List<PublicKey> all = suite.signers().stream().map(Signer::publicKey).toList();
    Optional<Succession> succession =
        changes
            ? Optional.of(
                new Succession(
                    all, config.version(), keys.split(), Dice.of(~Math.abs(config.seed()))))
            : Optional.empty();
    if (raises) {
      succession.orElseThrow().addRaises(keys.split());
    }
    Committee committee =
        succession.map(steps -> steps.step(0).committee()).orElse(Committee.ofEqualStake(all));
    Genesis genesis =
        Genesis.of(committee)
            .withProtocolVersion(
                succession.map(steps -> steps.step(0).version()).orElse(config.version()))
            .withAvailability(succession.map(Succession::availability).orElse(Availability.ALL))
            .withChainId(keys.below(1_000))
            .withMaxBlockBytes(keys.pick(List.of(4_000, 64_000)));
    Genesis largest = genesis;
    if (raises) {
      BlockLimits first = succession.orElseThrow().step(0).limits().orElseThrow();
      genesis =
          genesis
              .withMaxBlockBytes(first.maxBlockBytes())
              .withMaxTransactions(first.maxTransactions());
      largest = genesis.withMaxBlockBytes(succession.orElseThrow().mostBlockBytes().orElseThrow());
    }
    WireCodec codec =
        new WireCodec(
            changes
                ? WireLimits.of(largest, suite.quorums(), all.size())
                : WireLimits.of(genesis, suite.quorums()));
    Watch watch =
        new Watch(
            genesis,
            all,
            succession,
            suite.quorums(),
            codec,
            universe,
            config.mutant()::disk,
            keys.split());
    SimNet net = new SimNet(universe, keys.split(), all.stream().map(PublicKey::toPeerId).toList());
    net.onAltered = watch.repeats()::onAltered;
    return new World(
        universe,
        genesis,
        suite.signers(),
        suite.verifier(),
        suite.quorums(),
        net,
        watch,
        options.apply(changes ? forNewcomers(options(keys), genesis, keys) : options(keys)),
        keys.pick(List.of(8_000L, 60_000L, 1_000_000L)),
        config.mutant());
  }

  private NodeOptions options(Dice dice) {
    Timing timing =
        Timing.defaults()
            .withViewTimeout(Duration.ofMillis(dice.pick(List.of(500, 1_000, 2_000))))
            .withTimeoutRatio(new Ratio(11, 10))
            .withProposeTimes(Duration.ZERO, Duration.ofMillis(300));
    return NodeOptions.defaults()
        .withTiming(timing)
        .withPool(new PoolLimits(dice.pick(List.of(20, 2_000)), 1 << 20, raises ? 1 << 20 : 3_000))
        .withVerifyThreads(dice.pick(List.of(0, 0, 2)))
        .withRetainedBlocks(dice.pick(List.of(8L, 40L, NodeOptions.RETAIN_ALL)));
  }

  /** New members need the chain from the genesis, or else a snapshot. */
  private static NodeOptions forNewcomers(NodeOptions options, Genesis genesis, Dice dice) {
    return genesis.availability().isDispersed() || dice.chance(0.5)
        ? options.withRetainedBlocks(NodeOptions.RETAIN_ALL)
        : options
            .withRetainedBlocks(dice.pick(List.of(2L, 8L)))
            .withSnapshotEvery(dice.between(2, 8));
  }

  // ---------------------------------------------------------------- phases

  private void play() {
    for (Host host : hosts) {
      universe.time.after(dice.between(0, SECOND), host::start);
    }
    nemesis();
    clients();
    long end = config.seconds() * SECOND;
    run(() -> universe.time.nowNanos() >= end, 2 * end, "the end of the fault phase");
    heal();
    long height = world.watch().height();
    universe.time.after(OPERATOR_SECONDS * SECOND, late::admitIfNeeded);
    run(
        () -> hasRecovered(height + BLOCKS_AFTER_HEALING),
        RECOVERY_SECONDS * SECOND,
        "recovery to height " + height);
    awaitDelivery();
  }

  /** Faults last until the last change is complete. A change that is due must then take place. */
  private void playChanges(Succession succession) {
    Operator operator = new Operator(world, succession, hosts, dice.split());
    new Storms(world, hosts, dice.split()).begin();
    operator.begin();
    nemesis();
    clients();
    long end = config.seconds() * SECOND;
    run(
        () -> operator.isDone() || universe.time.nowNanos() >= end,
        2 * end,
        "the end of the fault phase");
    endFaults();
    operator.heal();
    hosts.forEach(Host::healDisk);
    world.net().heal();
    admitLateMembers();
    run(operator::isComplete, CHANGE_SECONDS * SECOND, "step " + succession.wanted());
    long height = world.watch().height();
    run(
        () -> hasRecovered(height + BLOCKS_AFTER_CHANGE) && operator.isSettled(),
        RECOVERY_SECONDS * SECOND,
        "recovery to height " + height + " with all members and payloads");
    awaitDelivery();
    if (raises) {
      submitLongest();
      awaitDelivery();
    }
    boolean mayLose =
        succession.availability().isDispersed() || world.options().snapshotEvery() > 0;
    if (mayLose && !tooManyLost && universe.violation().isEmpty()) {
      new Maintenance(world, hosts, dice.split(), this::run).play();
      awaitDelivery();
    }
    if (!tooManyLost && universe.violation().isEmpty()) {
      repairs.accept(new Repairs(world, hosts, dice.split(), this::run));
      awaitDelivery();
    }
  }

  /** Gives a member a transaction that fills a block of the latest epoch. */
  private void submitLongest() {
    hosts.stream()
        .filter(host -> host.seatIn(world.latest().committee()).isPresent())
        .map(Host::node)
        .filter(Objects::nonNull)
        .findFirst()
        .ifPresent(node -> node.submit(transaction(longestTransaction())));
    long end = universe.time.nowNanos() + SECOND;
    run(() -> universe.time.nowNanos() >= end, 2 * SECOND, "the pool's answer");
  }

  private int longestTransaction() {
    return Transactions.longestIn(world.watch().boundary().limits().latest().maxBlockBytes());
  }

  private void admitLateMembers() {
    universe.time.after(
        OPERATOR_SECONDS / 4 * SECOND,
        () -> {
          late.admitIfNeeded();
          if (late.isBeyondHelp()) {
            universe.note("runs that lost a third of the stake for good");
            tooManyLost = true;
          }
          admitLateMembers();
        });
  }

  private void awaitDelivery() {
    run(
        () -> {
          world.watch().delivery().releaseInDoubt(this::isInDoubt);
          return world.watch().delivery().outstanding() == 0;
        },
        DELIVERY_SECONDS * SECOND,
        "a decision on all accepted transactions");
  }

  private boolean isInDoubt(int host, Hash transaction) {
    Incarnation node = hosts.get(host).node();
    return node != null && node.isInDoubt(transaction);
  }

  /** Ends of nodes at any moment. */
  private void nemesis() {
    Host host = dice.pick(hosts);
    if (universe.faults.strikes(Fault.KILL, 0.03, dice)) {
      host.crash(false);
    } else if (universe.faults.strikes(Fault.POWER_LOSS, 0.03, dice)) {
      host.crash(true);
    } else if (universe.faults.strikes(Fault.CLOSE, 0.03, dice)) {
      Incarnation node = host.node();
      if (node != null) {
        node.close();
      }
    }
    if (!universe.faults.isHealed()) {
      universe.time.after(dice.between(0, 100 * VirtualTime.MILLI), this::nemesis);
    }
  }

  private void clients() {
    Incarnation node = dice.pick(hosts).node();
    if (node != null && submitting) {
      node.submit(transaction(8 + dice.below(dice.chance(0.05) ? 2_900 : 200)));
      if (raises && dice.chance(0.2)) {
        fillBlock(node);
      }
    }
    if (submitting) {
      universe.time.after(dice.between(0, 2 * meanSubmitNanos), this::clients);
    }
  }

  /** Submits the longest transaction of the latest epoch, or more short ones than a block holds. */
  private void fillBlock(Incarnation node) {
    if (dice.chance(0.4)) {
      node.submit(transaction(longestTransaction()));
    } else {
      for (int i = world.watch().boundary().limits().latest().maxTransactions(); i >= 0; i--) {
        node.submit(transaction(8));
      }
    }
  }

  private Transaction transaction(int length) {
    byte[] bytes = new byte[length];
    for (int i = 0; i < 8; i++) {
      bytes[i] = (byte) dice.number();
    }
    return Transaction.of(Bytes.wrap(bytes));
  }

  private void endFaults() {
    universe.log(() -> "healing");
    universe.faults.heal();
    submitting = false;
  }

  private void heal() {
    endFaults();
    int tolerated = (config.nodes() - 1) / 3;
    int deaths = dice.below(tolerated + 1);
    int lost = 0;
    for (Host host : hosts) {
      long applied = world.watch().delivery().height(host.index());
      if (world.watch().isTampered(host.index()) || isBehindAllHistory(applied)) {
        host.bury();
        lost++;
      }
    }
    List<Host> sound = new ArrayList<>(hosts);
    sound.removeIf(Host::isDead);
    int away = (int) sound.stream().filter(this::isAway).count();
    deaths -= lost + away;
    // Whoever is away can begin anew as a founder, as long as it can get the chain from genesis.
    tooManyLost = lost + (isBehindAllHistory(0) ? away : 0) > tolerated;
    for (; deaths > 0; deaths--) {
      Host host = dice.pick(sound);
      sound.remove(host);
      host.bury();
    }
    for (Host host : sound) {
      if (dice.chance(0.3)) {
        host.crash(dice.chance(0.5));
      } else {
        host.start();
      }
    }
    hosts.forEach(Host::healDisk);
    world.net().heal();
  }

  private boolean hasRecovered(long height) {
    for (Host host : hosts) {
      if (!host.isDead()
          && (host.node() == null || world.watch().delivery().height(host.index()) < height)) {
        return false;
      }
    }
    return true;
  }

  /**
   * A member that ended before it had a record, in a network that began without it, counts among
   * the faulty ones until the network has passed what the others told it.
   */
  private boolean isAway(Host host) {
    return !host.isBack() && hosts.stream().anyMatch(Host::isBack);
  }

  /** Returns whether all nodes have pruned the block after a height, and none takes snapshots. */
  private boolean isBehindAllHistory(long height) {
    if (world.options().snapshotEvery() > 0) {
      return false;
    }
    long kept = world.options().retainedBlocks();
    long highest =
        hosts.stream()
            .mapToLong(other -> world.watch().delivery().height(other.index()))
            .max()
            .orElse(0);
    return kept < highest - height;
  }

  private void run(BooleanSupplier done, long nanos, String what) {
    long deadline = universe.time.nowNanos() + nanos;
    while (!done.getAsBoolean() && !tooManyLost && universe.violation().isEmpty()) {
      Violation.unless(
          universe.time.runNext()
              && universe.time.nowNanos() <= deadline
              && universe.time.events() < MAX_EVENTS,
          "liveness",
          () -> "timed out waiting for " + what + ": " + describe());
    }
  }

  private String describe() {
    StringBuilder text = new StringBuilder();
    for (Host host : hosts) {
      Incarnation node = host.node();
      text.append(host.index()).append(": ");
      if (host.isDead()) {
        text.append("dead; ");
      } else if (node == null) {
        text.append("down; ");
      } else {
        var status = node.node().status();
        text.append(status.role())
            .append(status.rejoining().isPresent() ? " rejoining" : "")
            .append(host.hasAllPayloads() ? "" : " without some payloads")
            .append(" in epoch ")
            .append(node.node().epochStatus().membership().epoch())
            .append(", view ")
            .append(status.view())
            .append(", decided ")
            .append(status.decidedHeight())
            .append(", applied ")
            .append(status.appliedHeight())
            .append(", pool ")
            .append(status.poolTransactions())
            .append(node.node().epochStatus().neededFor().map(why -> " (" + why + ")").orElse(""))
            .append(node.node().epochStatus().change().map(change -> ", " + change).orElse(""))
            .append("; ");
      }
    }
    return text + "" + world.watch().delivery().outstanding() + " transactions pending";
  }

  private RunReport report() {
    return new RunReport(
        config,
        universe.violation(),
        universe.trace.toString(),
        universe.time.events(),
        universe.time.nowNanos(),
        world.watch().height(),
        world.watch().delivery().decidedTransactions(),
        world.watch().delivery().repeats(),
        hosts.stream().mapToLong(Host::starts).sum(),
        world.watch().statements(),
        universe.faults.injected(),
        world.succession().map(steps -> steps + "; ").orElse("")
            + (universe.notes().containsKey(Incarnation.BY_COMMIT_VOTES)
                ? Incarnation.BY_COMMIT_VOTES + "; "
                : "")
            + world.options()
            + PacingPlan.of(config.seed())
            + "; faults: "
            + universe.faults);
  }

  /** Keys and what checks them: fast ones that nobody can forge, or real ones. */
  private record Suite(List<Signer> signers, Verifier verifier, QuorumScheme quorums) {
    static Suite real(int nodes) {
      List<Signer> signers = new ArrayList<>();
      for (int i = 0; i < nodes; i++) {
        signers.add(Ed25519.signer(Ed25519.insecureKeyPair(i)));
      }
      return new Suite(signers, Ed25519.verifier(), Ed25519.quorumScheme());
    }

    static Suite fake(int nodes, Dice dice) {
      io.hotshot4j.sim.kit.FakeCrypto crypto = new io.hotshot4j.sim.kit.FakeCrypto();
      List<Signer> signers = new ArrayList<>();
      for (int i = 0; i < nodes; i++) {
        PublicKey key = crypto.createKey(i, dice);
        signers.add(new FakeSigner(crypto, key));
      }
      return new Suite(signers, crypto, crypto);
    }
  }
}
