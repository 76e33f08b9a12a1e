package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.runtimesim.mutant.RuntimeMutant;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A member comes after the others. Its operator acts only if nothing else can help. */
class LateMembersTest {
  private static final long MINUTE = 60_000 * VirtualTime.MILLI;

  private final RuntimeSimulation simulation =
      new RuntimeSimulation(
          new RunConfig(7, 4, 0, RuntimeMutant.NONE),
          options -> options.withRetainedBlocks(NodeOptions.RETAIN_ALL),
          null);
  private final VirtualTime time = simulation.universe().time;
  private final List<Host> early = simulation.hosts().subList(0, 3);
  private final Host late = simulation.hosts().get(3);

  LateMembersTest() {
    simulation.universe().faults.heal();
  }

  @AfterEach
  void nothingIsViolated() {
    simulation.hosts().forEach(Host::bury);
    assertEquals(Optional.empty(), simulation.universe().violation());
  }

  @Test
  void withoutAQuorumOfOthersItWaitsUntilItIsStartedAsAFounder() {
    start(early);
    decide();
    early.get(0).bury();
    start(List.of(late));
    runAMinute();
    long height = simulation.height();
    runAMinute();
    assertEquals(height, simulation.height());

    simulation.late().admitIfNeeded();
    decide();
    assertEquals(2, late.starts());
  }

  @Test
  void whileTheOthersAreAQuorumItIsLeftToItself() {
    start(early);
    decide();
    start(List.of(late));

    simulation.late().admitIfNeeded();
    runUntil(late::isBack);
    assertEquals(1, late.starts());
  }

  @Test
  void onceTheOthersHavePassedItsFloorItIsLeftToItself() {
    start(early);
    decide();
    start(List.of(late));
    runUntil(late::knowsOfStart);
    late.turnOff(MINUTE / 2);
    decide();
    early.get(0).bury();
    runUntil(() -> late.node() != null);
    assertTrue(Objects.requireNonNull(late.node()).node().status().rejoining().isPresent());

    simulation.late().admitIfNeeded();
    decide();
    assertEquals(2, late.starts());
  }

  @Test
  void inANetworkThatHasNotBegunItIsLeftToItself() {
    early.get(0).bury();
    start(List.of(early.get(1), early.get(2), late));

    simulation.late().admitIfNeeded();
    decide();
    assertEquals(1, late.starts());
  }

  private void start(List<Host> hosts) {
    hosts.forEach(Host::start);
    runUntil(() -> hosts.stream().allMatch(host -> host.node() != null));
  }

  private void decide() {
    long height = simulation.height();
    runUntil(() -> simulation.height() > height + 2);
  }

  private void runAMinute() {
    long end = time.nowNanos() + MINUTE;
    time.at(end, () -> {});
    Runs.until(simulation, () -> time.nowNanos() >= end, 61);
  }

  private void runUntil(BooleanSupplier condition) {
    Runs.until(simulation, condition, 60);
  }
}
