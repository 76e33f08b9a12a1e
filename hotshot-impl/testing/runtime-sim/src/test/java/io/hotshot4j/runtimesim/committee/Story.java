package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.sim.check.LimitsChecker;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The events of one run. Faulty members withhold data and sign false states until its end. */
final class Story {
  private static final Duration STEP = Duration.ofMillis(500);
  private static final Duration SLOW_STEP = Duration.ofSeconds(5);
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /** A node keeps the blocks above a snapshot for this long after a peer has asked for it. */
  private static final Duration SNAPSHOT_HOLD = Duration.ofMinutes(2);

  private final World world;
  private final Dice dice;
  private final Oracle oracle;
  private int submitted;
  private int changes;
  private Roster roster;
  private long checkedAt;

  private interface Scene {
    void play() throws Exception;
  }

  Story(World world) {
    this.world = world;
    dice = world.dice;
    oracle = world.oracle;
    roster = rosterWithout(-1);
  }

  void play() throws Exception {
    if (oracle.latest().hasSettlementTree()) {
      world.deploy();
    }
    world.founders().forEach(it -> it.host.foundAsEarlierRelease(world.genesis));
    world.founders().forEach(Site::start);
    decide(3);
    if (!oracle.latest().hasSettlementTree()) {
      switchVersion();
    }
    world.inbox.sendSome(dice);
    if (dice.chance(0.3)) {
      world.universe.faults.only(List.of(Fault.LOSS, Fault.DELAY, Fault.DUPLICATION), dice);
      world.universe.faults.scale(0.3);
    }
    List<Scene> scenes =
        new ArrayList<>(
            List.of(this::crash, this::partition, this::join, this::replaceMember, this::starve));
    int raiseAt = world.raises ? dice.below(2) : -1;
    for (int i = 0; i < 2; i++) {
      if (i == raiseAt) {
        raiseLimits();
      }
      scenes.remove(dice.below(scenes.size())).play();
      world.honest().forEach(it -> world.audit.checkTree(it, it.tree()));
    }
    finish();
    spoilSnapshots();
  }

  private void switchVersion() throws Exception {
    decide(dice.below(6));
    world.version = world.lastVersion();
    world.founders().forEach(Story::restart);
    load("version " + world.version, () -> oracle.latest().hasSettlementTree());
    world.deploy();
    restart(world.writer());
    world.count(Event.VERSION_SWITCH);
  }

  private static void restart(Site site) {
    site.host.kill();
    site.start();
  }

  private void crash() throws Exception {
    decide(dice.below(8));
    submit();
    world.time.sleep(Duration.ofMillis(dice.below(300)));
    List<Site> victims = dice.chance(0.3) ? world.honest() : List.of(dice.pick(world.honest()));
    world.log("crash of " + victims);
    victims.forEach(dice.chance(0.5) ? it -> it.host.kill() : it -> it.host.cutPower());
    busy(dice.below(8));
    victims.forEach(Site::start);
    world.count(Event.CRASH);
  }

  private void partition() throws Exception {
    BitSet side = new BitSet();
    IntStream.range(0, 2).forEach(_ -> side.set(world.sites.indexOf(dice.pick(world.honest()))));
    world.log("partition of " + side);
    for (int i = dice.below(8); i >= 0; i--) {
      world.hosts.net().partition(side);
      busy(1);
    }
    world.count(Event.PARTITION);
  }

  private void join() throws Exception {
    Site site = world.newcomer();
    if (!site.isRunning()) {
      load("pruning", () -> world.honest().stream().allMatch(it -> it.hasPruned(1)));
      long height = oracle.height();
      site.start();
      await("the newcomer", () -> site.archive.height() >= height);
      if (site.archive.restoredAt > 0) {
        world.count(Event.JOINED_FROM_SNAPSHOT);
      }
    }
  }

  /** Only a faulty leader gets the change, so the block that has it is usually void. */
  private void replaceMember() throws Exception {
    int leaving = dice.below(world.founders().size() - 1);
    Site leaver = world.sites.get(leaving);
    if (leaver.isFaulty) {
      load("a void block", () -> oracle.lastVoid() > 0);
    }
    if (!world.newcomer().isRunning()) {
      world.newcomer().start();
    }
    world.log(leaver + " is to leave");
    Roster next = rosterWithout(leaving);
    roster = next;
    Membership now = oracle.latest();
    Change change = approved(change());
    Site holder = world.faulty().getFirst();
    await("the faulty leader", () -> holder.archive.height() >= now.root().height().value());
    world.awaitsVoidEnd = dice.chance(0.6);
    holder.members.submit(change);
    await("a block with the change", world.audit::hasChange);
    restart(holder); // It forgets the change, so no later block can make up for a loss.
    await("the change of members (D2)", () -> oracle.latest().committee().equals(next.committee()));
    if (!leaver.isFaulty) {
      // Under faults, the notice of a node's death may have arrived after that of its restart.
      world.hosts.net().heal();
      rest(
          leaver + " to be free to leave",
          () -> leaver.engine().epochStatus().neededFor().isEmpty());
    }
    leaver.host.kill();
    world.count(Event.MEMBER_LEFT);
  }

  /**
   * Returns the founders' seats, with the newcomer in place of this one if there is such a founder.
   */
  private Roster rosterWithout(int leaving) {
    List<Integer> stakes = world.shape.stakes();
    return new Roster(
        IntStream.range(0, stakes.size())
            .mapToObj(i -> World.seat(i == leaving ? stakes.size() : i, stakes.get(i)))
            .toList());
  }

  private Change change() {
    Membership now = oracle.latest();
    Instant expiry = Instant.ofEpochMilli(world.time.currentTimeMillis()).plus(Duration.ofDays(1));
    return new Change(now.domain(), now.epoch(), now.committee(), ++changes, expiry, roster);
  }

  private Change approved(Change proposed) {
    Change change = proposed;
    for (Site site : world.sites) {
      if (site.isMember()) {
        change = change.approvedBy(Ed25519.signer(site.host.key()));
      }
    }
    return change;
  }

  /** A member is down at first, and the raise must wait for it. Then a block needs the new size. */
  private void raiseLimits() throws Exception {
    Membership now = oracle.latest();
    List<Site> members = world.honest().stream().filter(Site::isMember).toList();
    Site holder = members.getFirst();
    await("the holder of the raise", () -> holder.archive.height() >= now.root().height().value());
    Site absent = members.getLast();
    absent.host.kill();
    holder.members.submit(approved(change().raisingTo(World.RAISED_LIMITS)));
    busy(4 + dice.below(16));
    Violation.unless(
        oracle.latest().equals(now),
        LimitsChecker.NAME,
        () -> "the limits have risen without " + absent);
    absent.start();
    load("the raise", () -> world.audit.limits.latest().equals(World.RAISED_LIMITS));
    world.audit.forgetChange();
    world.count(Event.LIMITS_RAISED);
    long root = oracle.latest().root().height().value();
    await("the raise at " + holder, () -> holder.archive.height() >= root);
    Payload largest = World.payload("largest", World.RAISED_LIMITS.maxBlockBytes() - 1_000, 1);
    var _ = holder.engine().submit(largest.transactions().getFirst());
    await(
        "a larger block",
        () ->
            LongStream.rangeClosed(root, oracle.height())
                .mapToObj(height -> oracle.block(height).orElseThrow())
                .anyMatch(it ->
                    !oracle.isVoid(it)
                        && it.header().payloadLength() > World.SMALL_LIMITS.maxBlockBytes()));
    world.count(Event.LARGER_BLOCK_DECIDED);
  }

  /** The others need the faulty members' signatures to prune without the starved one. */
  private void starve() throws Exception {
    Site site =
        dice.pick(
            world.honest().stream()
                .filter(it ->
                    oracle.latest().committee().indexOf(it.key()).stream()
                        .noneMatch(oracle.latest().daCommittee()::contains))
                .toList());
    if (world.newcomer().isRunning()) {
      long end = world.time.nanoTime() + SNAPSHOT_HOLD.toNanos();
      rest("the end of the hold", () -> world.time.nanoTime() > end);
    }
    world.log(site + " gets no payloads");
    site.isStarved = true;
    world.isSigningFalsely = false;
    OptionalLong first = site.tree().first();
    load(
        "the others to prune",
        () ->
            !site.tree().first().equals(first)
                || world.honest().stream()
                    .allMatch(it ->
                        it.equals(site) || !it.isMember() || it.hasPruned(site.tree().size())));
    world.log(site + " gets payloads again");
    site.isStarved = false;
    world.isSigningFalsely = true;
    long height = oracle.height();
    rest("the tree of " + site, () -> site.tree().size() > height);
    if (site.tree().first().orElseThrow()
        > Math.max(first.orElse(Long.MAX_VALUE), site.archive.restoredAt)) {
      world.count(Event.SKIPPED_PRUNED_PAYLOADS);
    }
  }

  private void finish() throws Exception {
    world.universe.faults.heal();
    world.hosts.net().heal();
    load("a void block", () -> oracle.lastVoid() > 0);
    world.isForging = false;
    await("the messages of L1 (D2)", () -> world.honest().stream().noneMatch(this::hasNews));
    long calm = oracle.height();
    decide(3);
    long height = oracle.height();
    await(
        "all verdicts (D1)",
        () -> world.honest().stream().allMatch(it -> it.tree().size() > height));
    await(
        "settlement (D1)",
        () ->
            world.settled().stream()
                .anyMatch(it ->
                    it.height() > Math.max(calm, oracle.lastVoid())
                        && it.nextEpoch() == oracle.latest().epoch().value()));
    world.count(Event.VOID_BLOCK_SETTLED);
    Site asked = dice.pick(world.honest());
    long proven = Math.max(oracle.lastVoid(), asked.tree().first().orElseThrow());
    Bytes certificate = world.time.join(asked.tree().certificate(proven).toCompletableFuture());
    step();
    world.audit.checkCertificate(certificate, proven);
    world.honest().forEach(it -> world.audit.checkTree(it, it.tree()));
    world.audit.checkEnd();
  }

  private void spoilSnapshots() throws Exception {
    world.spoiler.begin();
    long due = (oracle.height() / world.snapshotEvery + 1) * world.snapshotEvery;
    load("height " + due, () -> oracle.height() >= due);
    if (world.spoiler.hasSpoiled(due)) {
      world.count(Event.FALLBACK_AT_SNAPSHOT_HEIGHT);
    }
    SnapshotProgress progress = new SnapshotProgress(world, due);
    while (!progress.isComplete()) {
      // Later blocks come slowly, because a node may wait for the end of a hold.
      world.time.sleep(oracle.height() > due + 2 * world.snapshotEvery ? SLOW_STEP : Duration.ZERO);
      decide(1);
    }
  }

  private boolean hasNews(Site site) {
    return oracle.latest().hasSettlementTree() && world.inbox.hasNews(site.members.l1Position());
  }

  private void submit() {
    List<Site> open = world.honest().stream().filter(it -> !it.isStarved).toList();
    if (!open.isEmpty()) {
      var _ =
          dice.pick(open)
              .engine()
              .submit(
                  World.transaction(
                      7L + dice.below(2), submitted++ + " ".repeat(dice.below(2000))));
    }
  }

  private void busy(int steps) throws Exception {
    for (int i = 0; i < steps; i++) {
      submit();
      step();
    }
  }

  private void decide(int blocks) throws Exception {
    long height = oracle.height() + blocks;
    load("height " + height, () -> oracle.height() >= height);
  }

  private void load(String what, BooleanSupplier condition) throws Exception {
    repeat(what, condition, () -> busy(1));
  }

  private void await(String what, BooleanSupplier condition) throws Exception {
    repeat(what, condition, this::step);
  }

  /** Waits without forged blocks, which would keep the chain busy and make the run slow. */
  private void rest(String what, BooleanSupplier condition) throws Exception {
    world.isForging = false;
    await(what, condition);
    world.isForging = true;
  }

  private void repeat(String what, BooleanSupplier condition, Scene round) throws Exception {
    world.log("waiting for " + what);
    long deadline = world.time.nanoTime() + PATIENCE.toNanos();

    while (!condition.getAsBoolean()) {
      Violation.unless(
          world.time.nanoTime() < deadline,
          "progress",
          () ->
              "timed out waiting for "
                  + what
                  + "\n  "
                  + world.sites.stream().map(Site::describe).collect(Collectors.joining("\n  ")));
      round.play();
    }
  }

  /** Does the part of the followers of L1, and checks D3 after new blocks. */
  private void step() throws Exception {
    for (Site site : world.honest()) {
      if (hasNews(site)) {
        site.engine().requestBlock();
      }
      if (checkedAt < oracle.height()) {
        site.checkRetention();
      }
    }
    checkedAt = oracle.height();
    world.time.sleep(STEP);
  }
}
