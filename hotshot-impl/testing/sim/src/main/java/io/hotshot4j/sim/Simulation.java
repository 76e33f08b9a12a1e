package io.hotshot4j.sim;

import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.sim.adversary.Adversary;
import io.hotshot4j.sim.adversary.Nemesis;
import io.hotshot4j.sim.disk.SimDisk;
import io.hotshot4j.sim.internal.pacing.TimeScale;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FakeCrypto;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.sim.net.SimNetwork;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.plan.FaultPlan;
import io.hotshot4j.sim.plan.Role;
import io.hotshot4j.sim.plan.Scenario;
import io.hotshot4j.sim.plan.SimConfig;
import io.hotshot4j.sim.world.Clients;
import io.hotshot4j.sim.world.Cluster;
import io.hotshot4j.sim.world.Incarnation;
import io.hotshot4j.sim.world.Mouth;
import io.hotshot4j.sim.world.SimNode;
import io.hotshot4j.sim.world.SimPool;
import io.hotshot4j.sim.world.World;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Simulates one network in two phases. The safety phase injects the seed's faults and checks that
 * no invariant is violated. Then the network heals, with as many members permanently down as the
 * protocol tolerates and others just restarted, and all pending work must be decided in time.
 * {@link SimConfig#withChanges} lets the members change during both.
 */
public final class Simulation {
  private static final long MAX_EVENTS = 8_000_000;

  private final SimConfig config;
  private final FaultPlan plan;
  private final Scenario scenario;
  private final World world;
  private final Cluster cluster;
  private final SimNetwork network;
  private final Nemesis nemesis;
  private final Adversary adversary;
  private final Clients clients;
  private final Dice dice;
  private long views;

  private Simulation(SimConfig config, Consumer<String> log) {
    this.config = config;
    Dice root = Dice.of(config.seed());
    plan = new FaultPlan(root.split(), config.restriction());
    scenario = new Scenario(config, root.split(), plan);
    dice = root.split();
    world = createWorld(root.split(), log);
    cluster = new Cluster(world, root.split());
    network =
        new SimNetwork(
            world.time,
            scenario,
            plan,
            root.split(),
            world.nodes.size(),
            this::deliver,
            new Ears());
    cluster.carryEndsBy(network);
    cluster.prepareChange(world.latest());
    nemesis = new Nemesis(world, cluster, network, root.split());
    adversary = new Adversary(world, network, cluster, root.split());
    Dice treason = root.split();
    cluster.connect(node ->
        world.role(node) == Role.TRAITOR
            ? adversary.mouthOf(node, treason.split())
            : Mouth.open(network, node));
    clients = new Clients(world, root.split());
    world.onEpoch(membership -> {
      cluster.prepareChange(membership);
      adversary.onEpoch(membership);
      nemesis.onEpoch();
    });
  }

  /** Runs a simulation to its end or to the first violation. */
  public static SimReport run(SimConfig config) {
    return run(config, World.NO_LOG);
  }

  /** Runs a simulation and passes a line for each input and effect of each node to {@code log}. */
  public static SimReport run(SimConfig config, Consumer<String> log) {
    Simulation simulation = new Simulation(config, log);
    Optional<Violation> violation = Optional.empty();
    try {
      simulation.play();
    } catch (Violation e) {
      violation = Optional.of(e);
    } catch (ForkException e) {
      Violation broken = new Violation("fork", String.valueOf(e.getMessage()));
      broken.initCause(e);
      violation = Optional.of(broken);
    } catch (RuntimeException e) {
      // Failure policy: nothing that a peer or a fault does may make a replica throw, so whatever
      // it throws is a finding of this seed like any other.
      Violation thrown = new Violation("I-13 total", "a replica threw " + e);
      thrown.initCause(e);
      violation = Optional.of(thrown);
    }
    return simulation.report(violation);
  }

  private World createWorld(Dice keys, Consumer<String> log) {
    FakeCrypto crypto = new FakeCrypto();
    int count = scenario.nodes();
    List<PublicKey> names = new ArrayList<>();
    BitSet byzantine = new BitSet();
    for (int i = 0; i < count; i++) {
      names.add(crypto.createKey(i, keys));
      byzantine.set(i, !scenario.isHonest(i));
    }
    List<Member> members = new ArrayList<>();

    for (int i = 0; i < config.nodes(); i++) {
      members.add(new Member(names.get(i), scenario.stakes.get(i)));
    }
    Genesis genesis =
        Genesis.of(Committee.of(members))
            .withChainId(keys.below(1_000))
            .withAvailability(scenario.availability)
            .withProtocolVersion(config.protocolVersion());
    Optional<BlockLimits> small = scenario.limits(Epoch.FIRST);
    if (small.isPresent()) {
      genesis =
          genesis
              .withMaxBlockBytes(small.get().maxBlockBytes())
              .withMaxTransactions(small.get().maxTransactions());
    } else if (config.seed() % 3 == 0) {
      // Then a block of two transactions is load enough for the next leader to send its payload.
      genesis = genesis.withMaxTransactions(SimPool.PER_BLOCK);
    }
    VirtualTime time = new VirtualTime();
    List<SimNode> nodes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      SimDisk disk = new SimDisk(time, SafetyRecord.initial(genesis.quorumCertificate()));
      nodes.add(new SimNode(i, names.get(i), disk));
    }
    return new World(config, scenario, plan, time, genesis, crypto, byzantine, nodes, log);
  }

  private void deliver(int from, int to, Message message) {
    if (world.isScripted(to)) {
      adversary.receive(from, to, message);
    } else {
      Incarnation running = world.nodes.get(to).running();
      if (running != null) {
        running.receive(from, message);
      }
    }
  }

  /** The adversary exists only once the network does. */
  private final class Ears implements SimNetwork.Tap {
    @Override
    public void hear(int from, Message message) {
      adversary.overhear(from, message);
    }

    @Override
    public boolean drops(int to, Message message) {
      return adversary.drops(to, message);
    }
  }

  // ---------------------------------------------------------------- phases

  private void play() {
    for (SimNode node : world.nodes) {
      world.time.after(
          dice.between(0, TimeScale.nanos(scenario.viewTimeoutNanos) / 2),
          () -> cluster.start(node));
    }
    nemesis.tick();
    adversary.tick();
    clients.tick();
    long bound = scenario.boundNanos(30L * config.views());
    runUntil(() -> highestView() >= config.views(), bound, "the end of the safety phase");
    if (scenario.silenceBeforeHealing) {
      network.silence();
      long end =
          world.time.nowNanos() + dice.between(0, TimeScale.nanos(scenario.viewTimeoutNanos));
      // A member alone goes on all the while, and may be dead when it is over.
      runUntil(
          () -> highestView() >= 0 && world.time.nowNanos() >= end,
          bound,
          "the end of the silent period");
    }
    heal();
    if (scenario.isAvailable()) {
      new LivenessPhase(world, cluster, clients, highestView()).play(this::runUntil);
    }
    world.checkers.onFinished(world.disks(), scenario.doomed);
  }

  private long highestView() {
    views = Math.max(views, world.highestView());
    return views;
  }

  /** The end of all faults but the death of some. */
  private void heal() {
    world.log(() -> "healing");
    nemesis.stop();
    clients.stop();
    if (scenario.byzantineDies) {
      adversary.stop();
      world.nodes.stream().filter(this::endsWithItsFault).forEach(cluster::bury);
    }
    scenario.doomed.stream()
        .filter(member -> !cluster.wasWiped(member))
        .mapToObj(world.nodes::get)
        .forEach(cluster::bury);
    if (scenario.dropsInFlightAtHealing) {
      network.dropInFlight();
    }
    for (SimNode node : world.honest()) {
      if (!scenario.isObserver(node.index)
          && node.isUp()
          && dice.chance(scenario.restartBeforeHealing)) {
        cluster.crash(node, 1);
      }
    }
    network.heal();
    cluster.heal();
  }

  /** Where reports of presence stick, who says nothing is still there: that is the hard case. */
  private boolean endsWithItsFault(SimNode node) {
    return world.byzantine.get(node.index)
        && !(world.isScripted(node.index) && cluster.isPresenceStuck());
  }

  /** Lets time pass until something holds. */
  private void runUntil(BooleanSupplier done, long nanos, String what) {
    long deadline = world.time.nowNanos() + nanos;
    while (!done.getAsBoolean()) {
      Violation.unless(
          world.time.runNext(), "I-10 liveness", () -> "no events left while waiting for " + what);
      Violation.unless(
          world.time.nowNanos() <= deadline && world.time.events() < MAX_EVENTS,
          "I-10 liveness",
          () ->
              "timed out waiting for %s after %s ms and %s events; %s"
                  .formatted(what, nanos / VirtualTime.MILLI, world.time.events(), describe()));
    }
  }

  private String describe() {
    StringBuilder text = new StringBuilder();
    world.honest().forEach(node -> text.append(node.index + ": " + describe(node) + "; "));
    return text + "" + world.checkers.delivery.outstanding() + " transactions pending";
  }

  private static String describe(SimNode node) {
    Incarnation running = node.running();
    if (running == null) {
      return "down";
    }
    var status = running.status();
    SafetyRecord record = status.record();
    return "epoch %s, view %s, voted %s, timed out %s, %s, TC %s, height %s"
        .formatted(
            running.epoch(),
            status.view(),
            record.lastVotedView(),
            record.lastTimeoutView(),
            record.highQc(),
            record.highTcView(),
            status.decided().height());
  }

  private SimReport report(Optional<Violation> violation) {
    Map<FaultKind, Long> counts = plan.injected();
    counts.put(FaultKind.COMMIT_DECISION, world.checkers.decidedByCommitVotes());
    return new SimReport(
        config,
        violation,
        world.trace.toString(),
        views,
        world.time.events(),
        world.time.nowNanos(),
        world.checkers.agreement.height(),
        world.checkers.delivery.decidedTransactions(),
        world.payloadsAhead,
        counts,
        plan.struck(),
        world.checkers.limitsCoverage(),
        scenario + "; faults: " + plan);
  }
}
