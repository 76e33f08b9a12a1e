package io.hotshot4j.runtimesim.linear;

import static io.hotshot4j.runtimesim.linear.Cluster.SECOND;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.state.internal.exec.ExecutionVersions;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The operators. Of four seeds, one keeps the first rules, one starts with the second, and two
 * switch to them. Under the second rules, the nodes are restarted one at a time with version 2 of
 * the machine. Either all declare it, or the Byzantine member stays behind and the others approve.
 * Each step waits for a confirmed write, so the history has writes on both sides of each switch.
 */
final class Upgrades {
  private static final ExecutionVersions SECOND_RULES = new ExecutionVersions(2, 1, false);
  private static final ExecutionVersions MIGRATING = new ExecutionVersions(2, 2, true);
  private static final ExecutionVersions MIGRATED = new ExecutionVersions(2, 2, false);

  private final Cluster cluster;
  private final Dice dice;
  private final ExecutionVersions first;
  private final ExecutionVersions last;
  private final boolean needsApproval;

  /** The regime after each block. */
  private final TreeMap<BlockHeight, ExecutionVersions> regimes = new TreeMap<>();

  private final Set<ExecutionVersions> withWrites = new HashSet<>();

  Upgrades(Cluster cluster, long seed, Dice dice) {
    this.cluster = cluster;
    this.dice = dice;
    this.first = seed % 4 == 2 ? SECOND_RULES : ExecutionVersions.FIRST;
    this.last = seed % 4 == 0 ? ExecutionVersions.FIRST : MIGRATED;
    this.needsApproval = dice.chance(0.4);
    regimes.put(BlockHeight.GENESIS, first);
  }

  Genesis withFirstRules(Genesis genesis) {
    return first.equals(SECOND_RULES)
        ? new GenesisRulesAndMachineVersion(2, 1).applyTo(genesis)
        : genesis;
  }

  private ExecutionVersions current() {
    return regimes.lastEntry().getValue();
  }

  private ExecutionVersions of(BlockHeight block) {
    return regimes.lowerEntry(block).getValue();
  }

  /** Takes the next step, and schedules another until the last switch is over. */
  void run(List<Server> servers) {
    if (current().equals(last)) {
      return;
    }
    if (withWrites.contains(current())) {
      Optional<Server> outdated =
          (needsApproval ? cluster.honest : servers)
              .stream().filter(server -> server.machineVersion == 1).findFirst();
      if (current().equals(SECOND_RULES) && outdated.isPresent()) {
        outdated.get().machineVersion = 2;
        outdated.get().crash(false);
      } else if (current().equals(ExecutionVersions.FIRST) || needsApproval) {
        cluster.honest.forEach(server -> server.approveEndOf(current()));
      }
    }
    cluster.universe.time.after(dice.between(SECOND / 4, 2 * SECOND), () -> run(servers));
  }

  /** Is told of each block that an honest node has applied. */
  void onApplied(Server server, BlockHeight height, ExecutionVersions after) {
    ExecutionVersions known = regimes.putIfAbsent(height, after);
    if (known != null && !known.equals(after)) {
      cluster.universe.found("agreement", server + " has " + after + " at " + height, null);
    }
    if (cluster.universe.faults.isHealed()) {
      return;
    }
    if (known == null && !after.equals(of(height))) {
      if (after.equals(SECOND_RULES)) {
        cluster.count(Event.RULES_SWITCHED_UNDER_FAULTS);
      } else if (after.equals(MIGRATING)) {
        cluster.count(
            needsApproval
                ? Event.VERSION_APPROVED_UNDER_FAULTS
                : Event.VERSION_DECLARED_UNDER_FAULTS);
      }
    }
    if (after.isMigrating() && dice.chance(0.05)) {
      cluster.universe.time.after(0, () -> server.crash(true));
      cluster.count(Event.POWER_LOSS_IN_MIGRATION);
    }
  }

  /** Is told of each write that a client sees confirmed. */
  void onWritten(BlockHeight height) {
    Violation.unless(!of(height).isMigrating(), "migration", () -> "a call ran at " + height);
    withWrites.add(of(height));
  }

  boolean hasSecondRules() {
    return current().rules() == 2;
  }

  /** Returns whether a node may stop for lack of version 2. */
  boolean hasNewVersion() {
    return current().machineVersion() == 2;
  }

  boolean isComplete() {
    return withWrites.contains(last);
  }

  /** Requires the switches of this seed, in order, with writes before and after each. */
  void verify() {
    List<ExecutionVersions> all =
        List.of(ExecutionVersions.FIRST, SECOND_RULES, MIGRATING, MIGRATED);
    List<ExecutionVersions> planned = all.subList(all.indexOf(first), all.indexOf(last) + 1);
    long steps = regimes.values().stream().filter(ExecutionVersions::isMigrating).count();
    Violation.unless(
        regimes.values().stream().distinct().toList().equals(planned)
            && planned.stream().allMatch(each -> each.isMigrating() || withWrites.contains(each))
            && (last.equals(ExecutionVersions.FIRST) || steps >= Registers.MIGRATION_BLOCKS),
        "upgrades",
        () -> "expected " + planned + ", but saw " + regimes + " and writes under " + withWrites);
  }
}
