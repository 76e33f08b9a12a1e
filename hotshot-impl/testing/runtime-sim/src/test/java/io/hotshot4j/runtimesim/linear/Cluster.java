package io.hotshot4j.runtimesim.linear;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.runtime.NodeBuilder;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.kit.FakeSigner;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.sim.check.LimitsChecker;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FakeCrypto;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One seed. Nodes 0 to 2 are honest members with stake 3. Node 3 has stake 1 and may lose its disk.
 * Nodes 5 and 6 are Byzantine twins that share a key with stake 3, so 4 of 13 are at risk. Later,
 * node 4 replaces one of the first three. Seeds take turns at protocol version 2, version 1, and
 * the switch between them. {@link Upgrades} changes the rules and the machine meanwhile. A run with
 * small limits has the newest version instead, and its members raise them.
 */
final class Cluster {
  static final long SECOND = 1_000 * VirtualTime.MILLI;
  static final List<Fault> FAULTS =
      List.of(
          Fault.LOSS,
          Fault.DELAY,
          Fault.DUPLICATION,
          Fault.PARTITION,
          Fault.SLOW_DISK,
          Fault.POWER_LOSS_IN_WRITE);
  private static final List<Event> STRIKES =
      List.of(
          Event.KILL,
          Event.POWER_LOSS,
          Event.CRASH_OF_ALL,
          Event.CLOSE,
          Event.WIPE_WITH_BACKEND,
          Event.WIPE_WITHOUT_BACKEND,
          Event.BACKEND_DELETED,
          Event.BACKEND_LOST_UPDATES,
          Event.BACKEND_READ_FAILED,
          Event.BACKEND_WRITE_FAILED,
          Event.BACKEND_ACKNOWLEDGEMENT_LOST);
  private static final int LIGHT = 3;
  private static final int NEWCOMER = 4;
  private static final int BYZANTINE = 5;
  private static final long PATIENCE_SECONDS = 90;

  /** Whether most nodes write flushes instead of every block. */
  boolean backendsLag = true;

  final Universe universe;
  final Genesis genesis;
  final SimNet net;

  /** The protocol version that a node allows once it has restarted. */
  final int laterVersion;

  final PublicKey byzantineKey;
  final List<Server> honest;
  final Clients clients;
  final Upgrades upgrades;
  final LimitsChecker limits;
  final Attacks attacks = new Attacks();
  final Map<BlockHeight, Hash> chain = new HashMap<>();
  final boolean raises;
  private final int leaver;
  private final List<Server> servers = new ArrayList<>();
  private final Committee nextCommittee;
  private final Dice dice;
  private boolean isAuditing;

  Cluster(long seed, boolean raises, Clients.Variant variant, @Nullable Consumer<String> log) {
    this.raises = raises;
    dice = Dice.of(seed);
    universe = new Universe(dice.split(), log);
    universe.faults.only(List.of(), dice);
    FakeCrypto crypto = new FakeCrypto();
    List<PublicKey> keys = new ArrayList<>();
    for (int i = 0; i <= BYZANTINE; i++) {
      keys.add(crypto.createKey(i, dice));
    }
    upgrades = new Upgrades(this, seed, dice.split());
    Genesis plain = Genesis.of(committeeWithout(NEWCOMER, keys));
    genesis =
        upgrades.withFirstRules(
            raises
                ? plain
                    .withProtocolVersion(SigningDomain.NEWEST_VERSION)
                    .withMaxBlockBytes(Registers.SMALL_LIMITS.maxBlockBytes())
                    .withMaxTransactions(Registers.SMALL_LIMITS.maxTransactions())
                : plain.withProtocolVersion(seed % 3 == 0 ? 2 : 1));
    limits = new LimitsChecker(genesis, reached -> universe.note(reached.name()));
    laterVersion = seed % 3 == 1 ? 1 : 2;
    leaver = dice.below(LIGHT);
    nextCommittee = committeeWithout(leaver, keys);
    byzantineKey = keys.get(BYZANTINE);
    keys.add(byzantineKey);
    net = new SimNet(universe, dice.split(), keys.stream().map(PublicKey::toPeerId).toList());
    for (PublicKey key : keys) {
      CryptoSuite suite = new CryptoSuite(new FakeSigner(crypto, key), crypto, crypto);
      servers.add(new Server(this, servers.size(), suite, dice.split()));
    }
    honest = servers.subList(0, BYZANTINE);
    Signer client = new FakeSigner(crypto, crypto.createKey(keys.size(), dice));
    clients = new Clients(this, variant, client, dice.split());
  }

  private static Committee committeeWithout(int absent, List<PublicKey> keys) {
    return Committee.of(
        IntStream.range(0, keys.size())
            .filter(i -> i != absent)
            .mapToObj(i -> new Member(keys.get(i), i == LIGHT ? 1 : 3))
            .toList());
  }

  /** Runs the seed, and throws a {@link Violation} if a check fails. */
  void play() {
    try {
      servers.forEach(Server::start);
      await("the start", () -> honest.stream().allMatch(Server::hasJoined));
      clients.run();
      universe.time.after(dice.between(0, 15 * SECOND), this::approve);
      universe.time.after(dice.between(0, 10 * SECOND), () -> upgrades.run(servers));
      if (raises) {
        universe.time.after(dice.between(0, 15 * SECOND), this::raise);
      }
      injectFaults();
      await("the upgrades", upgrades::isComplete);
      clients.stop();
      awaitNewMembers();
      // A raise needs every member, and both twins may have stopped for good.
      await("the raise", () -> !isRaiseDue() || twins().stream().noneMatch(Server::hasJoined));
      await("recovery", () -> honest.stream().allMatch(Server::hasJoined));
      isAuditing = true;
      // No request can take effect after the audit.
      pass(Clients.LONGEST_LIFETIME_SECONDS * SECOND);
      // An audit is a request, which the removed member cannot submit.
      List<Map<Operation, Long>> audits =
          honest.stream()
              .filter(server -> !server.equals(honest.get(leaver)))
              .map(this::audit)
              .toList();
      await("the last answer", () -> honest.stream().allMatch(Server::isIdle));
      pass(1);
      Linearizability.counterexample(clients.history).ifPresent(Cluster::reject);
      audits.forEach(runs -> runs.forEach(Cluster::requireRuns));
      upgrades.verify();
    } finally {
      servers.forEach(Server::kill);
    }
  }

  private void injectFaults() {
    universe.faults.only(FAULTS, dice);
    universe.faults.scale(dice.pick(List.of(0.1, 0.3, 0.6)));
    List<Event> left = new ArrayList<>(STRIKES);
    while (!left.isEmpty()) {
      pass(dice.between(0, 5 * SECOND));
      strike(left.remove(dice.below(left.size())));
      if (dice.chance(0.25)) {
        isolateWithATwin(dice.below(BYZANTINE), dice.below(BYZANTINE));
      }
    }
    pass(2 * SECOND);
    universe.faults.heal();
    net.heal();
    honest.forEach(server -> server.backend.failOnce(null));
    pass(2 * SECOND);
  }

  private void isolateWithATwin(int... nodes) {
    BitSet side = new BitSet();
    side.set(BYZANTINE);
    IntStream.of(nodes).forEach(side::set);
    net.partition(side);
  }

  private void strike(Event fault) {
    boolean wipes = fault == Event.WIPE_WITH_BACKEND || fault == Event.WIPE_WITHOUT_BACKEND;
    Server server = wipes ? honest.get(LIGHT) : dice.pick(honest);
    if (!wipes && !server.isServing()) {
      return;
    }
    server.log(fault::name);
    if (wipes && dice.chance(0.4)) {
      isolateWithATwin(LIGHT); // The only snapshot on offer is a false one.
    }
    switch (fault) {
      case KILL, POWER_LOSS -> server.crash(fault == Event.POWER_LOSS);
      case CRASH_OF_ALL -> servers.forEach(each -> each.crash(true));
      case CLOSE -> server.close();
      case WIPE_WITH_BACKEND, BACKEND_DELETED -> lose(server, wipes, Integer.MAX_VALUE);
      case WIPE_WITHOUT_BACKEND -> lose(server, true, 0);
      case BACKEND_LOST_UPDATES -> lose(server, false, 1 + dice.below(20));
      default -> {
        server.backend.failOnce(fault);
        return; // The backend counts it when it happens.
      }
    }
    count(fault);
  }

  private static void lose(Server server, boolean disk, int updates) {
    server.crash(true);
    server.backend = server.backend.without(updates);
    if (disk) {
      server.platter = new Platter();
    }
  }

  /** A twin stops when it sees what the other has signed. It continues as a copy of that one. */
  void repairTwin(Server stopped) {
    Server other = servers.get(servers.indexOf(stopped) == BYZANTINE ? BYZANTINE + 1 : BYZANTINE);
    stopped.platter = Platter.of(other.platter.contents());
    stopped.backend = other.backend.without(0);
  }

  private void approve() {
    if (honest.stream().noneMatch(Server::hasNewMembers)) {
      honest.forEach(server -> server.call(node -> node.execute(Registers.APPROVE)));
      universe.time.after(3 * SECOND, this::approve);
    }
  }

  private void raise() {
    if (isRaiseDue()) {
      honest.forEach(server -> server.call(node -> node.execute(Registers.RAISE)));
      universe.time.after(3 * SECOND, this::raise);
    }
  }

  private boolean isRaiseDue() {
    return raises && !limits.latest().equals(Registers.RAISED_LIMITS) && !isAuditing;
  }

  private List<Server> twins() {
    return servers.subList(BYZANTINE, servers.size());
  }

  private Map<Operation, Long> audit(Server server) {
    long deadline = universe.time.nowNanos() + PATIENCE_SECONDS * SECOND;
    while (universe.time.nowNanos() < deadline) {
      CompletableFuture<Map<Operation, Long>> runs = clients.audit(server);
      await("an answer", runs::isDone);
      if (!runs.isCompletedExceptionally()) {
        return runs.join();
      }
      pass(SECOND);
    }
    throw stuck("a read at " + server);
  }

  private static void reject(List<Operation> operations) {
    throw new Violation(
        Linearizability.NAME,
        operations.stream()
            .map(Operation::toString)
            .collect(Collectors.joining("\n  ", "no order explains\n  ", "")));
  }

  /** This also finds an effect that a later write has hidden from all reads. */
  private static void requireRuns(Operation write, long runs) {
    boolean isRight =
        switch (write.status) {
          case DONE -> runs == 1;
          case IN_DOUBT -> runs <= 1;
          case REFUSED, FAILED -> runs == 0;
        };
    Violation.unless(isRight, "exactly once", () -> write + " took effect " + runs + " times");
  }

  Registers machine(int version) {
    return new Registers(nextCommittee, version, () -> count(Event.POSTPONED));
  }

  void count(Event event) {
    universe.note(event.name());
  }

  private void pass(long nanos) {
    long end = universe.time.nowNanos() + nanos;
    while (universe.time.nowNanos() < end && universe.time.runNext()) {
      if (universe.violation().isPresent()) {
        throw universe.violation().get();
      }
    }
  }

  private void await(String what, BooleanSupplier condition) {
    await(what, condition, () -> false);
  }

  /** Time in which a delay is expected does not count, up to the patience of rule V7. */
  private void await(String what, BooleanSupplier condition, BooleanSupplier isDelayed) {
    long deadline = universe.time.nowNanos() + PATIENCE_SECONDS * SECOND;
    long latest = deadline + NodeBuilder.DEFAULT_CHANGE_PATIENCE.toNanos();
    while (!condition.getAsBoolean()) {
      long now = universe.time.nowNanos();
      if (now > Math.min(deadline, latest)) {
        throw stuck(what);
      }
      pass(SECOND / 20);
      if (isDelayed.getAsBoolean()) {
        deadline += universe.time.nowNanos() - now;
      }
    }
  }

  /** Rule V7 waits for a member that is down. */
  private void awaitNewMembers() {

    await(
        "the change of members",
        () -> honest.stream().allMatch(Server::hasNewMembers),
        () -> twins().stream().noneMatch(Server::hasJoined));
  }

  private Violation stuck(String what) {
    String nodes = servers.stream().map(Server::status).collect(Collectors.joining("\n  "));
    return new Violation(
        "progress", "waited " + PATIENCE_SECONDS + " s for " + what + "\n  " + nodes);
  }
}
