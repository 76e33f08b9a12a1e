package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.runtimesim.internal.l1.ModelProvider;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;

/**
 * Long times in which little is confirmed, but which must not make the bridge freezable. No other
 * event overlaps them, because two together could exceed half of the delay.
 */
record Lulls(World world, Upgrades upgrades) {
  void idle() throws InterruptedException {
    world.isIdle = true;
    world.time.sleep(Plan.SHORT_DELAY.plus(world.seconds(120, 240)));
    world.isIdle = false;
    world.count(Event.IDLE);
  }

  void cutOffL1() throws InterruptedException {
    awaitConfirmation();
    Duration time = underHalfTheDelay();
    if (world.dice.chance(0.5)) {
      world.log("L1 makes no block for " + time.toSeconds() + " s");
      world.l1.delayBlock(time);
    } else {
      world.log("no node reaches L1 for " + time.toSeconds() + " s");
      world.sites.forEach(it -> it.provider.fail(ModelProvider.Fault.DOWN, time));
    }
    world.time.sleep(time);
    world.count(Event.L1_OUTAGE);
  }

  /** Holds a migration up by pausing the members, except perhaps one. */
  void migrateSlowly() throws InterruptedException {
    awaitConfirmation();
    Future<?> upgrade = world.spawn(upgrades::upgrade);
    world.time.until(() -> world.isMigrating() || upgrade.isDone(), World.HASTE, World.PATIENCE);
    if (world.isMigrating()) {
      Duration time = underHalfTheDelay();
      world.log("the migration stands still for " + time.toSeconds() + " s");
      List<Site> members = world.shuffled(world.members());
      members.stream().skip(members.size() > 1 ? 1 : 0).forEach(it -> it.host.pause(time));
      world.count(Event.SLOW_MIGRATION);
    }
    world.awaitWithoutLimit(upgrade::isDone);
  }

  private Duration underHalfTheDelay() {
    return Plan.SHORT_DELAY.dividedBy(2).minus(world.seconds(1, 120));
  }

  /**
   * Waits until the chain has recovered from the last event, and then for any time. A new anchor is
   * not enough: all interruptions count as one while a message waits (B10 in doc/spec/bridges.md).
   */
  private void awaitConfirmation() throws InterruptedException {
    long now = world.time.currentTimeMillis() / 1000;
    world.await(
        "a new anchor that has delivered the earlier messages",
        () -> world.exit().orElseThrow().freezableAt() >= now + Plan.SHORT_DELAY.toSeconds());
    world.sleep(0, 60);
  }
}
