package io.hotshot4j.runtimesim;

import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.runtimesim.check.HeldBlocks;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.runtimesim.node.Refusal;
import io.hotshot4j.runtimesim.node.World;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The last phase of a run that changes members. An operator replaces one member's database with an
 * older, newer or damaged copy, or rolls its directory back, and follows the advice of each refusal
 * until all members are ready again. No random fault is on, so none excuses a refusal or a lost
 * block.
 */
final class Repairs {
  private static final String OLDER = "databases replaced with an older copy";
  private static final String NEWER = "databases replaced with a newer copy";
  static final String ROLLED_BACK = "directories rolled back behind their database";
  private static final String RESTORED = "directories and databases restored from a backup";
  static final String REFUSED = "advice followed after ";

  private static final long MILLI = VirtualTime.MILLI;
  private static final long LONG_RETENTION = 1_000;
  private static final long LONGEST_GAP = 80;
  private static final int REPAIRS = 3;
  private static final Pattern RETENTION =
      Pattern.compile("once with a retention below (\\d+) blocks");
  private static final Pattern STATEMENT =
      Pattern.compile(
          "confirmIntactStorage before the next start, with height (\\d+) and commitment");

  private final World world;
  private final Universe universe;
  private final Dice dice;
  private final Maintenance network;

  /** Whether the member under repair last ran on the directory that it has now. */
  private boolean isIntact;

  /** The database with which that member has last been started. */
  private long copyHeight;

  private Hash copyState = Hash.ZERO;

  Repairs(World world, List<Host> hosts, Dice dice, Maintenance.Runner runner) {
    this.world = world;
    this.universe = world.universe();
    this.dice = dice;
    this.network = new Maintenance(world, hosts, dice.split(), runner);
  }

  void play() {
    world.net().setMostLatencyNanos(20 * MILLI);
    List<Host> dispensable = network.mayBeAway();
    for (int i = 0; i < REPAIRS && !dispensable.isEmpty() && isRunning(); i++) {
      repair(dice.pick(dispensable));
    }
  }

  /**
   * Plays two cases that random repairs reach in only about one run of a hundred. A member with a
   * long retention is away until the others have pruned its next block. Then it gets an old
   * database just after its log has begun at a newer one.
   */
  void playRareCases() {
    Host host = dice.pick(network.mayBeAway());
    network.members().forEach(each -> each.retain(world.options().retainedBlocks()));
    host.retain(LONG_RETENTION);
    network.awaitReadiness();
    host.adviseBy((refusal, message) -> follow(host, refusal, message));
    isIntact = true;
    keepAway(host);
    startAndAwait(host);

    host.retain(world.options().retainedBlocks());
    network.awaitReadiness();
    keepAway(host);
    install(host, world.watch().height());
    host.startAfterRepair();
    replaceOnceStarted(host);
    long height = world.watch().height() + LONGEST_GAP;
    network.runUntil(
        () -> host.node() != null && host.databaseHeight() >= height && host.isBack(),
        "the repair of node " + host.index());
    network.awaitReadiness();
  }

  private void keepAway(Host host) {
    host.stopForRepair();
    long height = world.watch().height() + LONGEST_GAP;
    network.runUntil(() -> world.watch().height() >= height, "blocks without " + host.index());
  }

  /** Gives a node an empty database as soon as it has started, before it takes a snapshot. */
  private void replaceOnceStarted(Host host) {
    if (host.node() == null) {
      universe.time.after(MILLI, () -> replaceOnceStarted(host));
    } else {
      host.stopForRepair();
      install(host, 0);
      host.startAfterRepair();
    }
  }

  private boolean isRunning() {
    return universe.violation().isEmpty();
  }

  private void repair(Host host) {
    if (world.options().snapshotEvery() > 0 && dice.chance(0.5)) {
      // The others prune early, so this member may hold the only copy of a block.
      network.members().forEach(each -> each.retain(world.options().retainedBlocks()));
      host.retain(dice.chance(0.5) ? LONG_RETENTION : world.options().retainedBlocks());
    }
    network.awaitReadiness();
    if (!isRunning()) {
      return;
    }
    host.adviseBy((refusal, message) -> follow(host, refusal, message));
    isIntact = dice.chance(0.5);
    if (isIntact) {
      replaceDatabase(host);
    } else {
      rollBack(host);
    }
    startAndAwait(host);
  }

  private void startAndAwait(Host host) {
    host.startAfterRepair();
    if (dice.chance(0.4)) {
      boolean power = dice.chance(0.5);
      long nanos = dice.between(0, dice.pick(List.of(20L, 200L, 1_000L)) * MILLI);
      universe.time.after(nanos, () -> host.crash(power));
    }
    long height = world.watch().height() + 2;
    network.runUntil(
        () -> host.node() != null && host.databaseHeight() >= height && host.isBack(),
        "the repair of node " + host.index());
    network.awaitReadiness();
  }

  private void replaceDatabase(Host host) {
    host.stopForRepair();
    HeldBlocks log = HeldBlocks.in(host.copyDirectory());
    if (dice.chance(0.3)) {
      universe.note(OLDER);
      install(host, olderHeight(log));
      return;
    }
    long height = log.last() + gap();
    network.runUntil(() -> world.watch().height() >= height, "blocks without " + host.index());
    universe.note(NEWER);
    installAhead(host, log);
    if (dice.chance(0.4)) {
      confirmIntact(host);
    }
  }

  private void rollBack(Host host) {
    Map<String, byte[]> backup = host.copyDirectory();
    HeldBlocks log = HeldBlocks.in(backup);
    long height = log.last() + gap();
    network.runUntil(() -> host.databaseHeight() >= height, "blocks after a backup");
    host.stopForRepair();
    host.rollBack(backup);
    if (dice.chance(0.25)) {
      // The node cannot notice this rollback, so the operator must declare it.
      universe.note(RESTORED);
      install(host, olderHeight(log));
      host.rejoinOnce();
    } else {
      universe.note(ROLLED_BACK);
      installAhead(host, log);
      if (dice.chance(0.2)) {
        host.rejoinOnce();
      }
    }
  }

  private long gap() {
    return dice.between(1, dice.pick(List.of(3L, 12L, LONGEST_GAP)));
  }

  /**
   * Returns the height of a copy from which the log, or else its snapshot, can continue. A log that
   * has just begun at a database has no such snapshot yet, and the node then refuses the copy.
   */
  private long olderHeight(HeldBlocks log) {
    long lowest = world.options().snapshotEvery() > 0 ? 0 : log.first() - 1;
    return dice.between(lowest, Math.max(lowest, Math.min(log.last(), world.watch().height())));
  }

  /** Installs a copy that is ahead of the log. It may be damaged, or the link may be down. */
  private void installAhead(Host host, HeldBlocks log) {
    if (!isRunning()) {
      return;
    }
    long newest = world.watch().height();
    install(host, dice.chance(0.5) ? newest : dice.between(log.last() + 1, newest));
    if (dice.chance(0.3)) {
      install(host, copyHeight, new CanonicalWriter(Hash.LENGTH).hash(copyState).sha256());
    } else if (dice.chance(0.1)) {
      host.cutOff();
    }
  }

  private void install(Host host, long height) {
    install(host, height, world.watch().stateAfter(height));
  }

  private void install(Host host, long height, Hash state) {
    copyHeight = height;
    copyState = state;
    host.replaceDatabase(height, state);
  }

  private void confirmIntact(Host host) {
    if (!copyState.equals(Hash.ZERO)) {
      universe.note("statements that a directory is intact");
      host.confirmIntactOnce(new DurableState(new BlockHeight(copyHeight), copyState));
    }
  }

  /** Does what the message advises. A message without the expected advice is a violation. */
  private void follow(Host host, Refusal refusal, String message) {
    universe.note(REFUSED + refusal);
    Matcher statement = STATEMENT.matcher(message);
    if (isIntact
        && statement.find()
        && Long.parseLong(statement.group(1)) == copyHeight
        && message.contains(copyState.toString())
        && dice.chance(0.5)) {
      confirmIntact(host);
    }
    // Overlooking this advice must be safe too, because the directory is marked.
    if (!isIntact && message.contains("rejoin on any copy") && dice.chance(0.3)) {
      host.rejoinOnce();
    }
    if (host.reconnect()) {
      return;
    }
    switch (refusal) {
      case NO_BLOCK -> {
        requireAdvice(message, "newer copy of the database");
        install(host, world.watch().height());
      }
      case NO_GAP, IGNORED_SNAPSHOT -> {
        Matcher retention = RETENTION.matcher(message);
        if (retention.find()) {
          host.retainOnce(Long.parseLong(retention.group(1)) - 1);
          host.restart();
        } else {
          requireAdvice(message, RETENTION.pattern());
        }
      }
      case DAMAGED_DATABASE -> {
        requireAdvice(message, "an intact copy of a member's");
        HeldBlocks log = HeldBlocks.in(host.copyDirectory());
        install(host, dice.chance(0.5) ? olderHeight(log) : world.watch().height());
      }
      case OLD_DATABASE -> {
        requireAdvice(message, "a newer application state");
        install(host, world.watch().height());
      }
      case DISPERSED -> {
        requireAdvice(message, "an empty");
        install(host, 0);
      }
      // The operator cannot change the application, and goes back to an older copy.
      case NO_COMMITMENT -> install(host, olderHeight(HeldBlocks.in(host.copyDirectory())));
    }
  }

  private void requireAdvice(String message, String advice) {
    if (!message.contains(advice)) {
      universe.found("advice", "a refusal does not advise '" + advice + "': " + message, null);
    }
  }
}
