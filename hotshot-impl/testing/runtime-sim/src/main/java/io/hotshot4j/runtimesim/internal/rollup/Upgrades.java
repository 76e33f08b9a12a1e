package io.hotshot4j.runtimesim.internal.rollup;

import static io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion.NEWEST;

import java.io.IOException;
import java.util.function.BooleanSupplier;

/** Upgrades the machine and the state rules by the guide. */
record Upgrades(World world, Operator operator, Changes changes) {
  void upgrade() throws InterruptedException {
    if (install()) {
      awaitSwitch();
      world.count(Event.UPGRADE);
    }
  }

  void switchRules() throws InterruptedException {
    operator.atMembers(
        "the newest state rules", it -> it.state().approveRules(NEWEST), world::hasNewestRules);
    world.count(Event.RULES_SWITCH);
  }

  void outdateLeavers() throws IOException, InterruptedException {
    changes.changeAny(Event.OUTDATED_LEAVERS, this::install);
    awaitSwitch();
  }

  /** Restarts the nodes that stay with the next version, one at a time. False if there is none. */
  boolean install() throws InterruptedException {
    if (world.release == world.workload.versions()) {
      return false;
    }
    world.release++;
    for (Site site : world.shuffled(world.inService())) {
      if (!site.isLeaving && site.version < world.release) {
        operator.upgrade(site);
        world.await(
            site + " to be ready after its upgrade",
            () -> site.isReady() || site.isLeaving || !site.isInService());
      }
    }
    return true;
  }

  /** The switch needs approvals only if a member is faulty or gone. */
  void awaitSwitch() throws InterruptedException {
    for (int next = 2; next <= world.release; next++) {
      int version = next;
      BooleanSupplier isDone =
          () ->
              world.anyShows(it ->
                  it.state().summary().machineVersion() >= version
                      && !it.state().summary().isMigrating());
      BooleanSupplier lacksMember = () -> world.members().size() < world.audit.committee().size();
      world.await("version " + version, () -> isDone.getAsBoolean() || lacksMember.getAsBoolean());
      operator.atMembers(
          "the approved version " + version, it -> it.state().approveUpgrade(version), isDone);
    }
  }
}
