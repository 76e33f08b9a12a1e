package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.support.internal.text.SettingName;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps the nodes running as the guides say. It knows who the members are, and otherwise only the
 * public signals of the nodes, and stops a former member as soon as one of them allows that.
 */
final class Operator {
  private static final Duration ROUND = Duration.ofMillis(500);
  private static final Duration HASTE = Duration.ofMillis(5);

  private static final Pattern STUCK = Pattern.compile("failL1Message\\((\\d+)\\)");
  private static final Pattern IN_VAIN =
      Pattern.compile(SettingName.RECOVER_FROM + "|" + SettingName.FORCE_REJOIN);

  private final World world;

  Operator(World world) {
    this.world = world;
  }

  /** Prepares a founder, whose genesis may have older versions, and commissions it. */
  void found(Site site) {
    site.host.foundAsEarlierRelease(world.genesis);
    commission(site);
  }

  /** Starts a node, and looks after it until it is retired. */
  void commission(Site site) {
    site.commission();
    site.checkpoint = checkpoint();
    world.spawn(() -> lookAfter(site));
  }

  private void lookAfter(Site site) throws IOException, InterruptedException {
    BooleanSupplier hasDuty = () -> duty(site).isPresent();
    while (site.isInService()) {
      world.time.until(() -> hasDuty.getAsBoolean() || isRemoved(site), ROUND, World.PATIENCE);
      // A signal to stop that comes too early may do so by only milliseconds.
      if (!world.time.until(hasDuty, HASTE, ROUND.multipliedBy(4))) {
        world.within(World.PATIENCE, hasDuty);
      }
      duty(site).orElse(() -> {}).run();
    }
  }

  /** Returns the latest epoch that a running node shows, if the members have changed. */
  Optional<Membership> checkpoint() {
    return world.inService().stream()
        .flatMap(it -> it.node().stream())
        .map(Operator::membership)
        .filter(it -> !it.epoch().equals(Epoch.FIRST))
        .max(Comparator.comparingLong(it -> it.epoch().value()));
  }

  private static Membership membership(Rollup<?> node) {
    return node.state().engine().epochStatus().membership();
  }

  private boolean isRemoved(Site site) {
    return site.isLeaving && !site.isMember();
  }

  private Optional<World.Script> duty(Site site) {
    if (!site.isInService()) {
      return Optional.of(() -> {});
    }
    if (site.node().isEmpty()) {
      return site.canStart() ? Optional.of(() -> start(site)) : Optional.empty();
    }
    Rollup<?> node = site.node().get();
    if (site.liar.isPresent()) {
      return Optional.empty();
    }
    if (site.isLeaving
        && (node.state().engine().epochStatus().mayLeave() || node.reasonToStay().isEmpty())) {
      return Optional.of(() -> {
        Violation.unless(
            !site.isMember(), "early leave", () -> site + " may stop, but is a member");
        retire(site);
      });
    }
    NodeReadiness readiness = node.state().readiness();
    if (readiness.reason() == NodeReadiness.Reason.VERSION_UNKNOWN) {
      return Optional.<World.Script>of(() -> upgrade(site)).filter(_ -> !isRemoved(site));
    }
    if (node.state().ended().toCompletableFuture().isDone()) {
      world.universe.found("failed node", site + " has stopped: " + readiness.detail(), null);
    }
    if (site.isForced && site.isReady()) {
      return Optional.of(() -> {
        site.isForced = false;

        world.count("forced rejoins");
      });
    }
    return Optional.empty();
  }

  private void start(Site site) throws InterruptedException {
    try {
      site.start();
    } catch (HotShotException e) {
      if (site.liar.isEmpty()) {
        world.universe.found("failed node", site + " does not start: " + e.getMessage(), e);
      }
      site.keepDown(World.PATIENCE);
    }
  }

  void upgrade(Site site) throws InterruptedException {
    site.version = world.release;
    site.stop();
  }

  /** Forces a member's rejoin before its next start. */
  void force(Site site) {
    site.prepare(next -> next.forceRejoin(world.genesis, site.key()));
    site.isForced = true;
    site.recoversFromBackups = false;
  }

  /** Has a member take part in a recovery from backups, from its next start. */
  void recoverFromBackups(Site site, Block last) {
    site.prepare(next -> next.recoverFromBackups(last.height(), last.commitment(), List.of()));
    site.isForced = false;
    site.recoversFromBackups = true;
    world.count("recoveries from backups");
  }

  /** Waits until a node without a safety record is ready, and forces its rejoin if it must. */
  void rejoin(Site site) throws InterruptedException {
    BooleanSupplier isOver = () -> site.isReady() || !site.isInService();
    world.await(site + " to rejoin", () -> isOver.getAsBoolean() || needsForce(site));
    if (needsForce(site)) {
      force(site);
      site.stop();
    }
    world.await(
        site + " to be ready",
        () -> isOver.getAsBoolean() && (!site.isForced || !site.isInService()));
  }

  private boolean needsForce(Site site) {
    return !site.isForced
        && !site.recoversFromBackups
        && site.shows(it ->
            site.isInEveryQuorum(membership(it).committee())
                && it.state().engine().status().rejoining().isPresent())
        && world.members().stream()
            .allMatch(it -> it.node().isPresent() && it.height() <= site.height());
  }

  void retire(Site site) throws InterruptedException {
    world.log(site + " is gone for good");
    site.retire();
    List<Site> others = world.inService();
    if (others.stream().noneMatch(it -> it.pays)) {
      Site heir = world.dice.pick(others);
      makePayer(heir);
      heir.stop();
    }
  }

  void makePayer(Site site) {
    site.pays = true;
    world.fund(site.toString());
  }

  /** Fails each message that a node reports as stuck, until the run ends. */
  void failStuckMessages() throws InterruptedException {
    Set<Long> named = new TreeSet<>();
    while (true) {
      world.sleep(1, 10);
      runningMembers()
          .flatMap(it -> it.state().l1Status().problem().stream())
          .flatMap(it -> STUCK.matcher(it).results())
          .forEach(it -> named.add(Long.valueOf(it.group(1))));
      for (long index : List.copyOf(named)) {
        world.audit.checkIsBad(index);
        atMembers(it -> it.state().failL1Message(index));
        if (world.hasDelivered(index)) {
          world.log("the operators have failed message " + index);
          world.count(Event.BAD_MESSAGE);
          named.remove(index);
        }
      }
    }
  }

  private Stream<Rollup<?>> runningMembers() {
    return world.members().stream().flatMap(it -> it.node().stream());
  }

  /** Returns the highest member's status, if it is above a height and a member waits in vain. */
  private Optional<NodeStatus> recoveryPoint(long above) {
    return runningMembers()
        .map(it -> it.state().engine().status())
        .max(Comparator.comparingLong(it -> it.decidedHeight().value()))
        .filter(it ->
            it.decidedHeight().value() > above
                && runningMembers()
                    .anyMatch(node -> IN_VAIN.matcher(node.state().readiness().detail()).find()));
  }

  /** Restarts all members with their last decided block, until the lost ones are ready. */
  void recoverJointly(List<Site> lost) throws InterruptedException {
    BooleanSupplier isOver = () -> lost.stream().allMatch(it -> it.isReady() || !it.isInService());
    for (long agreed = -1; !isOver.getAsBoolean(); ) {
      long before = agreed;
      world.await(
          "the joint recovery", () -> isOver.getAsBoolean() || recoveryPoint(before).isPresent());
      world.sleep(0, 10);
      for (NodeStatus point : recoveryPoint(before).stream().toList()) {
        agreed = point.decidedHeight().value();
        world.log("the operators agree to recover from height " + agreed);
        for (Site site : world.shuffled(world.members())) {
          site.prepare(next -> join(next, point));
          site.stop();
          world.sleep(0, 5);
        }
        world.count(Event.JOINT_RECOVERY);
      }
    }
  }

  private static void join(NextStart next, NodeStatus point) {
    try {
      next.recoverJointly(point.decidedHeight(), point.decidedLeaf(), List.of());
    } catch (HotShotException e) {
      // The member has decided a later block meanwhile, so the operators need a new plan or none.
      if (!String.valueOf(e.getMessage()).contains("has decided the blocks up to")) {
        throw e;
      }
    }
  }

  /** Repeats a command on every running member, until a condition holds. */
  void atMembers(String goal, Consumer<Rollup<?>> command, BooleanSupplier isDone)
      throws InterruptedException {
    world.await(
        goal,
        () -> {
          atMembers(command);
          return isDone.getAsBoolean();
        });
  }

  private void atMembers(Consumer<Rollup<?>> command) {
    for (Rollup<?> node : runningMembers().toList()) {
      try {
        command.accept(node);
      } catch (IllegalStateException _) {
        // The node is behind, and is asked again.
      }
    }
  }
}
