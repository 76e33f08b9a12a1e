package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeException;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Proposal;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.sim.kit.Dice;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Changes the members by the guide, by hand or through the stake table, and raises the limits. */
final class Changes {
  private static final int DRAWS = 50;

  /** The spare machines that are kept for replacements. */
  private static final int RESERVE = 3;

  private final World world;
  private final Bounds bounds;
  private final Operator operator;
  private final Optional<Stakers> stakers;
  private boolean isBusy;

  Changes(World world, Bounds bounds, Operator operator) throws IOException, InterruptedException {
    this.world = world;
    this.bounds = bounds;
    this.operator = operator;
    stakers = world.plan.isStaked() ? Optional.of(new Stakers(world)) : Optional.empty();
  }

  /** Runs a script while no other changes the members. */
  void exclusively(World.Script script) throws IOException, InterruptedException {
    world.awaitWithoutLimit(() -> !isBusy);
    isBusy = true;
    script.run();
    isBusy = false;
  }

  private Map<Site, Long> current() {
    Map<Site, Long> stakes = new LinkedHashMap<>();
    for (Member member : world.audit.committee().members()) {
      world.sites.stream()
          .filter(it -> it.key().equals(member.key()))
          .forEach(it -> stakes.put(it, stakers.isPresent() ? 1 : member.stake()));
    }
    return stakes;
  }

  private static Committee committee(Map<Site, Long> stakes) {
    return Committee.of(
        stakes.entrySet().stream()
            .map(it -> new Member(it.getKey().key(), it.getValue()))
            .toList());
  }

  /**
   * Makes any change within the bounds.
   *
   * @param preparation runs when the leavers are chosen, before anything else
   */
  void changeAny(Event event, World.Script preparation) throws IOException, InterruptedException {
    exclusively(() -> {
      Optional<Map<Site, Long>> next =
          Stream.generate(() -> draw(event == Event.OUTDATED_LEAVERS))
              .limit(DRAWS)
              .filter(it ->
                  it.size() >= (stakers.isPresent() ? 4 : 1)
                      && !it.equals(current())
                      && bounds.holdIn(committee(it)))
              .findFirst();
      if (next.isPresent()) {
        change(next.get(), preparation);
        world.count(event);
      }
    });
  }

  private Map<Site, Long> draw(boolean needsLeavers) {
    Dice dice = world.dice;
    Map<Site, Long> next = current();
    List<Site> leavers =
        needsLeavers || dice.chance(0.8) ? world.some(List.copyOf(next.keySet())) : List.of();
    leavers.forEach(next::remove);
    world.spares().stream()
        .skip(RESERVE)
        .limit(dice.chance(0.6) ? leavers.size() : dice.below(3))
        .forEach(it -> next.put(it, 1L));
    if (stakers.isEmpty() && dice.chance(0.2)) {
      next.replaceAll((_, _) -> dice.between(1, 3));
    }
    return next;
  }

  /** Gives a member's stake to a new node, if a machine is left. */
  void replace(Site site) throws IOException, InterruptedException {
    exclusively(() -> {
      Map<Site, Long> next = current();
      Long stake = next.remove(site);
      if (stake != null && !world.spares().isEmpty()) {
        next.put(world.spares().getFirst(), stake);
        change(next, () -> {});
      }
    });
  }

  void change(Map<Site, Long> next, World.Script preparation)
      throws IOException, InterruptedException {
    List<Site> leavers = current().keySet().stream().filter(it -> !next.containsKey(it)).toList();
    List<Site> joiners = next.keySet().stream().filter(Site::isSpare).toList();
    world.log("the operator wants the members " + next);
    bounds.next = Optional.of(committee(next));
    leavers.forEach(it -> it.isLeaving = true);
    joiners.forEach(it -> operator.commission(it));
    preparation.run();
    world.await(joiners + " to be ready", () -> joiners.stream().allMatch(Site::isReady));
    if (stakers.isPresent()) {
      byStake(next, joiners, leavers);
    } else {
      byHand(next, joiners, leavers);
    }
    bounds.next = Optional.empty();
  }

  private void byStake(Map<Site, Long> next, List<Site> joiners, List<Site> leavers)
      throws IOException, InterruptedException {
    stakers.orElseThrow().change(joiners, leavers);
    BooleanSupplier isDone = () -> current().equals(next);
    BooleanSupplier hasEnough =
        () ->
            !world.anyShows(
                it -> it.status().stakes().orElseThrow().detail().contains("at least 4 must"));
    while (!isDone.getAsBoolean()) {
      world.await(
          "the members of the seal", () -> isDone.getAsBoolean() || !hasEnough.getAsBoolean());
      if (!world.within(
          Duration.ofMinutes(3), () -> isDone.getAsBoolean() || hasEnough.getAsBoolean())) {
        Site more =
            world.spares().stream()
                .findFirst()
                .orElseThrow(() -> world.timeout("enough seats that count"));
        world.log("too few seats count, so " + more + " registers");
        next.put(more, 1L);
        operator.commission(more);
        stakers.orElseThrow().change(List.of(more), List.of());
      }
    }
    world.count("changes by stake table");
  }

  private void byHand(Map<Site, Long> next, List<Site> joiners, List<Site> leavers)
      throws InterruptedException {
    Consumer<Proposal> edit =
        proposal -> {
          leavers.forEach(it -> proposal.remove(it.key()));
          joiners.forEach(it -> proposal.add(it.seat(1)));
          committee(next).members().forEach(proposal::stake);
        };
    propose("the members " + next, edit, () -> current().equals(next));
  }

  /** A raise needs every member, so the operator stops trying while one is faulty or gone. */
  void raiseLimits() throws IOException, InterruptedException {
    exclusively(() -> {
      BlockLimits now = world.audit.limits.latest();
      var next =
          new BlockLimits(
              now.maxBlockBytes() + world.dice.pick(List.of(0, 1, 100_000)),
              now.maxTransactions() + 1 + world.dice.below(4));
      world.log("the operator wants " + next);
      BooleanSupplier isRaised = () -> !world.audit.limits.latest().equals(now);
      propose(
          next.toString(),
          it -> it.maxBlockBytes(next.maxBlockBytes()).maxTransactions(next.maxTransactions()),
          () -> isRaised.getAsBoolean() || world.members().size() < world.audit.committee().size());
      if (isRaised.getAsBoolean()) {
        world.count(Event.RAISE);
      }
    });
  }

  /** Proposes, approves and submits a change until it is no longer needed. */
  private void propose(String goal, Consumer<Proposal> edit, BooleanSupplier isOver)
      throws InterruptedException {
    Optional<Change> change = Optional.empty();
    Set<String> refusals = new HashSet<>();
    long deadline = world.time.nanoTime() + World.PATIENCE.toNanos();
    do {
      world.requireProgress(world.time.nanoTime() < deadline, goal);
      Optional<Members> node = world.dice.pick(world.members()).node().map(Rollup::members);
      try {
        if (node.isPresent()) {
          change =
              change.or(() -> Optional.of(approved(node.get().propose(Duration.ofDays(7), edit))));
          node.get().submit(change.orElseThrow());
        }
      } catch (ChangeException | SimScheduler.Gone e) {
        if (refusals.add(e.toString())) {
          world.log("the change is refused: " + e.getMessage());
        }
        change = change.filter(it -> it.epoch().equals(world.audit.membership().epoch()));
      }
    } while (!world.within(Duration.ofSeconds(15), isOver));
  }

  private Change approved(Change proposed) {
    Change change = proposed;
    for (Site site : world.inService()) {
      if (site.isIn(change.current())) {
        change = change.approvedBy(Ed25519.signer(site.host.key()));
      }
    }
    return change;
  }

  void awaitLeavers() throws InterruptedException {
    world.await(
        "the former members to be free to stop",
        () -> world.inService().stream().noneMatch(it -> it.isLeaving));
  }
}
