package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.runtimesim.internal.l1.ModelProvider;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Ends a rollup's settlement for good, in the middle of whatever else happens. */
final class Halt {
  private static final Duration FOR_GOOD = Duration.ofDays(1);

  private final World world;
  private final Bounds bounds;

  /** The payers' transactions that have not reached L1. */
  private final List<EthereumTransaction> withheld = new ArrayList<>();

  Halt(World world, Bounds bounds) {
    this.world = world;
    this.bounds = bounds;
  }

  /** Returns when only the exit is left to run. */
  void strike(Event event) throws InterruptedException {
    awaitMoment();
    world.log("begins: " + event);
    world.isHalting = true;
    world.count(event);
    if (world.isMigrating()) {
      world.count("halts during a migration");
    }
    if (isChanging()) {
      world.count("halts during a change of members");
    }
    if (event == Event.NO_SETTLEMENT) {
      cutOff();
      long delay = Plan.SHORT_DELAY.toSeconds();
      Duration time = world.seconds(0, world.dice.pick(List.of(120L, delay / 2 + 180, 2 * delay)));
      if (world.within(time, world::isFreezable)) {
        world.count("freezes of running chains");
        return;
      }
    }
    endAll();
    for (Holder holder : world.books.holders) {
      holder.depositWithoutClient();
    }
    sendWithheld();
  }

  /** Kills the nodes, and ends all that the operator and the holders do. */
  void endAll() {
    world.endScripts();
    world.books.holders.forEach(it -> it.client.restart());
    for (Site site : world.allSites()) {
      if (world.dice.chance(0.5)) {
        site.host.cutPower();
      } else {
        site.host.kill();
      }
    }
    world.log("all nodes are gone");
  }

  private boolean isChanging() {
    return bounds.next.isPresent() || world.inService().stream().anyMatch(it -> it.isLeaving);
  }

  /** Prefers migrations and changes of members, which random times would rarely hit. */
  private void awaitMoment() throws InterruptedException {
    Membership first = world.audit.membership();
    List<BooleanSupplier> moments = new ArrayList<>();
    if (world.plan.events().contains(Event.UPGRADE)) {
      moments.add(world::isMigrating);
    }
    if (world.plan.events().contains(Event.CHANGE)) {
      moments.add(
          world.dice.pick(
              List.of(this::isChanging, () -> !world.audit.membership().equals(first))));
    }
    if (moments.isEmpty() || world.dice.chance(0.2)) {
      world.sleep(0, 400);
    } else {
      world.time.until(world.dice.pick(moments), World.HASTE, Duration.ofMinutes(6));
      world.time.sleep(Duration.ofMillis(world.dice.between(0, 100)));
    }
  }

  /** If only confirmations are lost, the light client moves on without the bridge. */
  private void cutOff() {
    int way = world.dice.below(4);
    world.log(
        "L1 gets no more "
            + List.of("requests", "transactions", "confirmations", "confirmations").get(way));
    for (Site site : world.allSites()) {
      if (way == 0) {
        site.provider.fail(ModelProvider.Fault.DOWN, FOR_GOOD);
      } else {
        site.provider.withhold(
            it -> (way == 1 || it.to().orElseThrow().equals(world.bridge)) && withheld.add(it));
      }
    }
    if (way == 0) {
      world.count("halts by an outage of L1");
    }
  }

  /**
   * A third party makes some of the calls that the payers have signed, which may move the anchor.
   */
  private void sendWithheld() throws InterruptedException {
    long anchor = world.exit().orElseThrow().anchorHeight();
    for (int i = 0; i < 3 && !withheld.isEmpty(); i++) {
      EthereumTransaction it = world.dice.pick(withheld);
      world.l1.transact(
          World.address("third party"), it.to().orElseThrow(), it.data(), BigInteger.ZERO);
      world.awaitL1Block();
    }
    if (world.exit().orElseThrow().anchorHeight() > anchor) {
      world.log("a third party has moved the anchor");
      world.count("anchors of third parties");
    }
  }
}
