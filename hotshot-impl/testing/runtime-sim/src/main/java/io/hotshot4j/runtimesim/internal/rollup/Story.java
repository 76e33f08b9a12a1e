package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.internal.l1.Ledger;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.state.Consistency;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/** Founds a rollup, lets the plan's events happen while it is used, and has all users leave. */
final class Story {
  /** How long a rollup that has lost settled blocks is watched. */
  private static final Duration HALT = Duration.ofMinutes(6);

  private static final int BURST_CALLS = 8;

  final World world;
  final Operator operator;
  final Changes changes;
  final Disks disks;
  final Keys keys;
  final Upgrades upgrades;
  private final Bounds bounds;
  private final List<User> users;
  private final List<Holder> holders;

  /** Events that a test directs, beside those of the plan. */
  interface Scene {
    void play(Story story) throws IOException, InterruptedException;
  }

  Story(World world) throws IOException, InterruptedException {
    this.world = world;
    bounds = new Bounds(world);
    operator = new Operator(world);
    changes = new Changes(world, bounds, operator);
    disks = new Disks(world, bounds, operator);
    keys = new Keys(world, bounds, operator, changes);
    upgrades = new Upgrades(world, operator, changes);
    users = world.workload.wallets().stream().map(name -> new User(world, name)).toList();
    holders = world.books.holders;
    holders.addAll(users);
    if (world.plan.events().contains(Event.CONTRACT_WALLET)) {
      holders.add(new ContractWallet(world, "safe", true, users));
    }
    if (world.plan.events().contains(Event.WALLET_THAT_REFUSES_ETHER)) {
      holders.add(new ContractWallet(world, "vault", false, users));
    }
  }

  void play(Scene scene) throws InterruptedException {
    found();
    if (world.plan.events().contains(Event.BAD_MESSAGE)) {
      world.spawn(operator::failStuckMessages); // Otherwise it would hide a fault of the machine.
    }
    world.spawnLasting(this::watch);
    Future<?> used = world.spawn(() -> use(scene));
    Future<?> end =
        world.plan.halt().<Future<?>>map(it -> world.spawnLasting(() -> halt(it))).orElse(used);
    BooleanSupplier mustHalt = () -> !world.isHalting && world.audit.lacksSettledBlocks();
    while (!end.isDone()) {
      world.awaitWithoutLimit(() -> end.isDone() || mustHalt.getAsBoolean());
      if (!world.within(HALT, () -> !mustHalt.getAsBoolean())) {
        world.audit.checkHalted();
        world.count("halts");
        return;
      }
    }
  }

  /** Checks L1 whenever it has changed, until the run ends. */
  private void watch() throws InterruptedException {
    BooleanSupplier isInDanger = () -> !world.isHalting && world.isFreezable();
    while (true) {
      Ledger seen = world.l1.latest();
      world.books.check();
      Violation.unless(
          !isInDanger.getAsBoolean(),
          "wrongful freeze",
          () -> "anyone can freeze the bridge of a healthy chain: " + world.exit().orElseThrow());
      world.awaitWithoutLimit(() -> !world.l1.latest().equals(seen) || isInDanger.getAsBoolean());
    }
  }

  private void halt(Event event) throws IOException, InterruptedException {
    Halt halt = new Halt(world, bounds);
    halt.strike(event);
    new Escape(world, halt, disks).run();
  }

  private void found() throws InterruptedException {
    if (world.plan.events().stream().anyMatch(Event::needsFaultyMember)
        && bounds.tolerate(world.suspect)) {
      bounds.impaired.add(world.suspect);
      world.suspect.liar = Optional.of(new Liar(world));
      world.twin.liar = Optional.of(new Liar(world));
      if (world.plan.events().contains(Event.TWIN)) {
        operator.found(world.twin);
      }
    }
    world.sites.stream().filter(Site::isMember).forEach(operator::found);
    if (world.dice.chance(0.3)) {
      operator.commission(world.spares().getFirst());
    }
    world.shuffled(world.inService()).stream()
        .limit(world.dice.between(1, 2))
        .forEach(operator::makePayer);
    world.await("the bridge to open", () -> world.l1.latest().isOpen(world.bridge));
  }

  private void use(Scene scene) throws InterruptedException {
    Future<?> events = world.spawn(() -> happen(scene));
    BooleanSupplier isOver = () -> events.isDone() && world.plan.halt().isEmpty();
    List<Future<?>> acting = new ArrayList<>();
    holders.forEach(it -> acting.add(world.spawn(() -> it.act(isOver))));
    world.awaitWithoutLimit(isOver);
    world.await("the last deposits", () -> areDone(acting));
    world.awaitL1Block();
    world.log("the users leave");
    holders.forEach(it -> acting.add(world.spawn(it::leave)));
    Violation.unless(
        world.within(World.PATIENCE, () -> areDone(acting)),
        "frozen funds",
        () -> "the users cannot withdraw everything");
    changes.awaitLeavers();
    long height = world.audit.height();
    world.await(
        "all nodes to be ready at height " + height,
        () -> world.inService().stream().allMatch(it -> it.isReady() && it.height() >= height));
    world.books.check();
    holders.forEach(world.books::checkRepaid);
    long[] books =
        users
            .getFirst()
            .read(
                Consistency.LOCAL,
                it -> new long[] {world.workload.remainder(it), it.bridgedGwei()})
            .orElseThrow();
    world.books.checkBridge(books[0], books[1]);
    world.audit.checkSettledStates();
  }

  /** Plays the scene and the plan's events at overlapping times, and then each lull. */
  private void happen(Scene scene) throws IOException, InterruptedException {
    List<Future<?>> events = new ArrayList<>();
    events.add(world.spawn(() -> scene.play(this)));
    long first = world.dice.between(0, 90);
    long last = first + world.dice.pick(List.of(3, 30, 120));
    for (Event event : world.plan.events()) {
      if (!event.isLull() && !event.isHalt()) {
        events.add(
            world.spawn(() -> {
              world.sleep(first, last);
              awaitAwkwardMoment(event);
              run(event);
            }));
      }
    }
    world.awaitWithoutLimit(() -> areDone(events));
    for (Event event : world.shuffled(world.plan.events())) {
      if (event.isLull()) {
        run(event);
      }
    }
  }

  private void run(Event event) throws IOException, InterruptedException {
    world.log("begins: " + event);
    script(event).run();
    world.log("ends: " + event);
  }

  /** Moves some events to the end of an epoch, which random times would rarely hit. */
  private void awaitAwkwardMoment(Event event) throws InterruptedException {
    if (event != Event.CHANGE
        && world.plan.events().contains(Event.CHANGE)
        && world.dice.chance(0.3)) {
      Membership now = world.audit.membership();
      world.time.until(
          () -> !world.audit.membership().equals(now),
          Duration.ofMillis(50),
          Duration.ofMinutes(1));
    }
  }

  private static boolean areDone(List<Future<?>> scripts) {
    return scripts.stream().allMatch(Future::isDone);
  }

  private World.Script script(Event event) {
    Outages outages = new Outages(world);
    Lulls lulls = new Lulls(world, upgrades);
    User user = world.dice.pick(users);
    return switch (event) {
      case CRASH, POWER_LOSS -> () -> outages.crash(event);
      case LOST_DISK -> disks::loseOne;
      case RESTORE, ROLLED_BACK_DISK -> () -> disks.restoreOne(event);
      case JOINT_RECOVERY -> disks::loseSeveral;
      case RULES_SWITCH -> upgrades::switchRules;
      case BAD_MESSAGE ->
          () -> {
            user.orders.unusual.add(world.workload.badDeposit().orElseThrow());
            world.awaitWithoutLimit(user.orders.unusual::isEmpty);
          };
      case WITHDRAWAL_TO_BRIDGE ->
          () -> {
            world.await("the rules that refuse it", world::hasNewestRules);
            user.withdrawToBridge();
          };
      case ALL_DISKS_LOST ->
          () ->
              changes.exclusively(() -> {
                changes.awaitLeavers();
                disks.loseAll();
              });
      case JOIN -> this::join;
      case UPGRADE -> upgrades::upgrade;
      case CHANGE -> () -> changes.changeAny(event, () -> {});
      case RAISE ->
          () -> {
            burst();
            changes.raiseLimits();
            burst();
          };
      case OUTDATED_LEAVERS -> upgrades::outdateLeavers;
      case LOST_MEMBER -> keys::loseMember;
      case LOST_ETHEREUM_KEY -> keys::loseEthereumKey;
      case WRONG_ETHEREUM_KEY -> keys::confuseEthereumKeys;
      case SILENT_MEMBER, LYING_MEMBER -> () -> world.suspect.liar.ifPresent(it -> it.begin(event));
      case TWIN ->
          () ->
              world
                  .twin
                  .node()
                  .filter(_ -> world.twin.height() > 0)
                  .ifPresent(_ -> world.count(event));
      case NETWORK_FAULTS -> outages::disturbNetwork;
      case PROVIDER_FAULTS -> outages::disturbProviders;
      case REORGANIZATION -> outages::reorganize;
      case EMPTY_PAYER -> outages::emptyPayers;
      case RESTARTED_CLIENT,
          REORGANIZED_DEPOSIT,
          CANCELLED_DEPOSIT,
          REPLACED_DEPOSIT,
          DEPOSIT_BY_HAND,
          PRUNED_PROVIDER ->
          () -> {
            user.orders.mishaps.add(event);
            world.awaitWithoutLimit(user.orders.mishaps::isEmpty);
          };
      case UNSPENDABLE_ACCOUNT ->
          () -> {
            world.await("the rules that refund it", world::hasNewestRules);
            user.payNobody(world.cash());
          };
      case CONTRACT_WALLET, WALLET_THAT_REFUSES_ETHER -> () -> {}; // They act from the start.
      case IDLE -> lulls::idle;
      case L1_OUTAGE -> lulls::cutOffL1;
      case SLOW_MIGRATION -> lulls::migrateSlowly;
      case ABANDONMENT, NO_SETTLEMENT -> throw new AssertionError("a halt outlasts all scripts");
    };
  }

  /** Has each user make more calls at once than a small block holds. */
  void burst() throws InterruptedException {
    List<Future<?>> calls = new ArrayList<>();
    for (User user : users) {
      for (int i = 0; i < BURST_CALLS; i++) {
        // Small numbers give calls that a user can afford.
        Optional<Transaction> call = world.workload.call(user.account, world.dice.below(100));
        calls.add(world.spawn(() -> user.call(call)));
      }
    }
    world.awaitWithoutLimit(() -> areDone(calls));
  }

  private void join() throws InterruptedException {
    if (!world.spares().isEmpty()) {
      Site site = world.spares().getFirst();
      operator.commission(site);
      world.await(site + " to join", site::isReady);
      world.count(Event.JOIN);
    }
  }

  /** Returns the state of the nodes, L1 and the users. */
  List<String> describe() {
    List<String> lines = new ArrayList<>();
    world.sites.stream().filter(it -> !it.isSpare()).map(Site::describe).forEach(lines::add);
    world.l1.latest().states(world.bridge).stream()
        .reduce((_, newer) -> newer)
        .ifPresent(
            it -> lines.add("L1: height %s, epoch %s".formatted(it.height(), it.nextEpoch())));
    world.exit().ifPresent(it -> lines.add("The bridge: " + it));
    holders.stream().map(Holder::describe).forEach(lines::add);
    return lines;
  }
}
