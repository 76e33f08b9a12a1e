package io.hotshot4j.runtimesim.disks;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.runtimesim.SeedRunner;
import io.hotshot4j.runtimesim.internal.host.SimHosts;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.support.internal.file.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * One seed of a network that loses disks three times. Each time, the nodes first restart by
 * themselves, and then the operator follows the advice until they are ready or nothing helps.
 */
public final class DiskLossRun {
  static final List<String> EVENTS =
      List.of(
          "GENERATED_KEYS",
          "MARK",
          "ALL_DISKS_LOST",
          "REJOIN",
          "JOINT_RECOVERY",
          "RESTORE",
          "FROM_BACKUPS",
          "HALTED");

  private static final int LOSSES = 3;
  private static final int MAX_ROUNDS_OF_ADVICE = 20;

  private final Universe universe;
  private final SimScheduler time;
  private final Dice dice;
  private final Consumer<String> log;
  private final SimHosts hosts;
  private final Audit audit;
  private final List<Machine> machines = new ArrayList<>();
  private final Operator operator;
  private int serial;

  private DiskLossRun(
      Universe universe, SimScheduler time, Dice dice, Mutant mutant, Consumer<String> log) {
    this.universe = universe;
    this.time = time;
    this.dice = dice;
    this.log = log;
    List<KeyPair> keys =
        IntStream.range(0, dice.pick(List.of(1, 3, 4, 4, 4, 5)))
            .mapToObj(Ed25519::insecureKeyPair)
            .toList();
    hosts = new SimHosts(universe, time, dice.split(), keys);
    audit = new Audit(universe);
    Genesis genesis = Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys)));
    for (int i = 0; i < keys.size(); i++) {
      machines.add(new Machine("node " + i, hosts.get(i), genesis, audit, mutant));
    }
    operator = new Operator(machines, audit, log, universe::note);
  }

  /**
   * Takes the number of seeds, the number of threads and the first seed. The environment variable
   * {@code MUTANT} may name a {@link Mutant}.
   */
  public static void main(String[] args) throws InterruptedException {
    Mutant mutant = Mutant.valueOf(System.getenv().getOrDefault("MUTANT", "NONE"));
    SeedRunner.run(args, EVENTS, (seed, log) -> play(seed, mutant, log));
  }

  /** Returns why a seed fails, if it does. */
  public static Optional<String> violation(long seed) {
    return violation(seed, Mutant.NONE);
  }

  static Optional<String> violation(long seed, Mutant mutant) {
    try {
      play(seed, mutant, _ -> {});
      return Optional.empty();
    } catch (AssertionError e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Returns how often each event took effect, or throws an error that names the seed. */
  static Map<String, Long> play(long seed, Mutant mutant, Consumer<String> log) {
    Dice dice = Dice.of(seed);
    Universe universe = new Universe(dice.split(), null);
    universe.faults.only(List.of(), dice);
    try {
      SimScheduler.run(
          universe,
          dice.split(),
          time -> new DiskLossRun(universe, time, dice, mutant, log).play());
      return universe.notes();
    } catch (Violation e) {
      throw new AssertionError(
          "Seed %d fails: %s%nReplay: hotshot-impl/testing/runtime-sim/soak --disks 1 1 %1$d"
              .formatted(seed, e.getMessage()),
          e);
    }
  }

  private void play() throws IOException, InterruptedException {
    found();
    for (int loss = 0; loss < LOSSES; loss++) {
      decide();
      if (dice.chance(0.6)) {
        operator.backUp(dice.pick(machines), hosts.file("backup" + serial++));
      }
      copySome();
      decide();
      lose();
      if (!recover()) {
        universe.note("HALTED");
        return;
      }
      decide();
      requireNoActionToRemain();
    }
  }

  /** Keys from elsewhere are marked only once their nodes advise that. */
  private void found() throws InterruptedException {
    boolean generates = dice.chance(0.5);
    log.accept("%d members, generated keys: %s".formatted(machines.size(), generates));
    if (generates) {
      universe.note("GENERATED_KEYS");
      machines.forEach(it -> Founders.home(it.host.home().path(), it.key()));
    } else {
      machines.forEach(Machine::start);
      BooleanSupplier isAdvised =
          () -> machines.stream().allMatch(it -> it.detail().contains("markNewKey"));
      await("advice", () -> isAdvised.getAsBoolean() || areReady());
      if (areReady()) {
        return;
      }
      universe.note("MARK");
      machines.forEach(it -> it.host.stop());
      machines.forEach(it -> it.host.markNewKey());
    }
    copySome();
    machines.forEach(Machine::start);
  }

  private void copySome() {
    for (Machine machine : machines) {
      if (!machine.isCopy && dice.chance(0.2)) {
        Path copy = hosts.file("copy" + serial++);
        machine.host.copyHome(copy);
        machine.copy = Optional.of(copy);
      }
    }
  }

  /** Loses some disks. The service managers then restart the nodes, and clients keep submitting. */
  private void lose() throws IOException, InterruptedException {
    int count = dice.chance(0.3) ? machines.size() : 1 + dice.below(machines.size());
    List<Machine> order = shuffled();
    if (count == machines.size()) {
      universe.note("ALL_DISKS_LOST");
    }
    order.subList(0, count).forEach(it -> it.host.kill());
    for (Machine machine : order.subList(count, order.size())) {
      if (dice.chance(0.5)) {
        log.accept(machine + " is down");
        machine.host.cutPower();
      }
    }
    for (Machine machine : order.subList(0, count)) {
      lose(machine);
    }
    for (int i = 0; i < 4; i++) {
      submit();
      time.sleep(Duration.ofSeconds(30));
    }
  }

  private void lose(Machine machine) throws IOException {
    if (machine.copy.isPresent() && dice.chance(0.5)) {
      log.accept(machine + " gets an older copy of its directory");
      machine.host.restoreHome(machine.copy.get());
      machine.isCopy = true;
      return;
    }
    if (dice.chance(0.5)) {
      log.accept(machine + " loses all but its key");
      machine.host.loseDisk();
    } else {
      log.accept(machine + " loses its storage");
      FileTrees.delete(machine.host.home().consensus());
    }
    machine.start();
  }

  /** Returns false if the network must stay halted, because no copy of any block is left. */
  private boolean recover() throws IOException, InterruptedException {
    for (int round = 0; round < MAX_ROUNDS_OF_ADVICE; round++) {
      for (Machine machine : shuffled()) {
        operator.followAdvice(machine);
        time.sleep(Duration.ofMillis(dice.below(3_000)));
        if (machine.host.isUp() && dice.chance(0.1)) {
          log.accept(machine + " loses power");
          machine.host.cutPower();
          machine.start();
        }
      }
      copySome();
      submit();
      if (time.until(this::areReady, Duration.ofSeconds(1), Duration.ofSeconds(20))) {
        return true;
      }
      if (operator.isAtADeadEnd()) {
        return false;
      }
    }
    throw new Violation(
        "advice", "it does not help: " + machines.stream().map(operator::advice).toList());
  }

  /** After a power failure, every member must have its record, and be in no recovery. */
  private void requireNoActionToRemain() {
    machines.forEach(it -> it.host.cutPower());
    for (Machine machine : machines) {
      machine.start();
      HotShotNode engine = machine.engine().orElseThrow();
      Violation.unless(
          engine.recovery().isEmpty()
              && engine.status().rejoining().filter(it -> it.floor().isEmpty()).isEmpty(),
          "second effect",
          () -> machine + " does not restart as usual: " + machine.detail());
    }
  }

  /** Waits until all members are ready, and have decided a new transaction. */
  private void decide() throws InterruptedException {
    await("readiness", this::areReady);
    Transaction transaction = submit();
    await("decision", () -> audit.isDecided(transaction));
    time.sleep(Duration.ofSeconds(1));
  }

  private Transaction submit() {
    Transaction transaction = Transaction.ofUtf8("transaction " + serial++);
    shuffled().stream()
        .flatMap(it -> it.engine().stream())
        .findFirst()
        .ifPresent(it -> it.submit(transaction));
    return transaction;
  }

  private boolean areReady() {
    return machines.stream().allMatch(Machine::isReady);
  }

  private List<Machine> shuffled() {
    List<Machine> order = new ArrayList<>();
    machines.forEach(it -> order.add(dice.below(order.size() + 1), it));
    return order;
  }

  private void await(String what, BooleanSupplier condition) throws InterruptedException {
    Violation.unless(
        time.until(condition, Duration.ofMillis(200), Duration.ofMinutes(5)),
        "liveness",
        () -> "no " + what + ": " + machines.stream().map(Machine::detail).toList());
  }
}
