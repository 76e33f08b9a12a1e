package io.hotshot4j.sim.plan;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.sim.kit.Dice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The committees that follow one another in a run. A node keeps its role in all of them, and in
 * each the faulty and the doomed members together hold less than a third of the stake.
 */
final class Succession {
  private static final long SALT = 0x5CC355105CC35510L;
  private static final int ATTEMPTS = 40;
  private static final int LARGEST = 7;
  private static final List<Integer> LENGTHS = List.of(0, 0, 1, 1, 2, 3, 5);

  /** Stands for a node that does not exist yet. */
  private static final int NEW = -1;

  /** The role of each node. */
  final List<Role> roles;

  final BitSet doomed;

  /** The first epoch and all later ones. */
  final List<Term> terms = new ArrayList<>();

  private final Availability availability;
  private final FaultPlan plan;

  /**
   * An epoch.
   *
   * @param nodes the node in each seat
   * @param dueAfter how many blocks the previous epoch has before this one is due
   * @param limits those that the application names, if the run raises them
   */
  record Term(
      List<Integer> nodes,
      List<Long> stakes,
      int version,
      int dueAfter,
      Optional<BlockLimits> limits) {
    Term(List<Integer> nodes, List<Long> stakes, int version, int dueAfter) {
      this(nodes, stakes, version, dueAfter, Optional.empty());
    }

    Term with(BlockLimits named) {
      return new Term(nodes, stakes, version, dueAfter, Optional.of(named));
    }
  }

  Succession(
      SimConfig config,
      Casting founders,
      boolean observer,
      Availability availability,
      FaultPlan plan) {
    this.roles = new ArrayList<>(founders.roles);
    this.doomed = founders.doomed;
    this.availability = availability;
    this.plan = plan;
    terms.add(
        new Term(
            IntStream.range(0, config.nodes()).boxed().toList(),
            Arrays.stream(founders.stakes).boxed().toList(),
            config.protocolVersion(),
            0));
    if (config.raises()) {
      Dice dice = Dice.of(config.seed() ^ SALT);
      terms.set(
          0,
          terms
              .getFirst()
              .with(new BlockLimits((int) dice.between(1_024, 1_500), (int) dice.between(1, 4))));
    }
    List<Long> changes = config.restriction().changes();
    if (observer && !changes.isEmpty()) {
      roles.add(Role.HONEST);
    }
    for (long change : changes) {
      Dice dice = Dice.of(config.seed() * 64 + change ^ SALT);
      terms.add(config.raises() ? raising(terms.getLast(), dice) : after(terms.getLast(), dice));
    }
  }

  /** Returns whether the members that stay can certify payloads in every epoch. */
  boolean isAvailable() {
    return terms.stream().allMatch(this::isAvailable);
  }

  private boolean isAvailable(Term term) {
    return DaCasting.isLive(term.stakes(), availability, seat -> stays(term.nodes().get(seat)));
  }

  private boolean stays(int node) {
    return roles.get(node) == Role.HONEST && !doomed.get(node);
  }

  /** Draws a change that usually raises the limits, or that reaches the version which can. */
  private Term raising(Term last, Dice dice) {
    BlockLimits now = last.limits().orElseThrow();
    if (last.version() < SigningDomain.LIMITS_VERSION) {
      return new Term(last.nodes(), last.stakes(), last.version() + 1, dice.pick(LENGTHS))
          .with(now);
    }
    if (dice.chance(0.15)) {
      return after(last, dice).with(now);
    }
    Term next =
        dice.chance(0.4)
            ? new Term(last.nodes(), last.stakes(), last.version(), dice.pick(LENGTHS))
            : after(last, dice);
    int which = dice.below(4);
    return next.with(
        new BlockLimits(
            now.maxBlockBytes() + (which == 0 ? 0 : dice.pick(List.of(1, 300, 2_000))),
            now.maxTransactions() + (which == 1 ? 0 : dice.pick(List.of(1, 3)))));
  }

  private Term after(Term last, Dice dice) {
    int dueAfter = dice.pick(LENGTHS);
    boolean upgrades = plan.has(FaultKind.PROTOCOL_UPGRADE) && dice.chance(0.4);
    int version = last.version() + (upgrades ? 1 : 0);
    if (upgrades && dice.chance(0.4)) {
      return new Term(last.nodes(), last.stakes(), version, dueAfter);
    }
    boolean total = plan.has(FaultKind.TOTAL_REPLACEMENT) && dice.chance(0.35);
    int known = roles.size();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      List<Integer> nodes = new ArrayList<>(last.nodes());
      List<Long> stakes = new ArrayList<>(last.stakes());
      if (total) {
        nodes.replaceAll(_ -> NEW);
        drawStakes(stakes, dice);
      } else {
        do {
          alter(nodes, stakes, dice);
        } while (dice.chance(0.4));
      }
      Term next = new Term(nodes, stakes, version, dueAfter);
      if (fill(next, last, dice)
          && !(nodes.equals(last.nodes()) && stakes.equals(last.stakes()))
          && nodes.size() >= availability.committeeSize()
          && (isAvailable(next) || !isAvailable(last))) {
        return next;
      }
      doomed.clear(known, roles.size());
      roles.subList(known, roles.size()).clear();
    }
    return new Term(last.nodes(), last.stakes(), last.version() + 1, dueAfter);
  }

  /** Adds, removes or replaces a member, or changes the stakes or the order. */
  private static void alter(List<Integer> nodes, List<Long> stakes, Dice dice) {
    int seat = dice.below(nodes.size());
    switch (dice.below(5)) {
      case 0 -> {
        if (nodes.size() < LARGEST) {
          nodes.add(seat, NEW);
          stakes.add(seat, dice.pick(stakes));
        }
      }
      case 1 -> {
        if (nodes.size() > 1) {
          nodes.remove(seat);
          stakes.remove(seat);
        }
      }
      case 2 -> nodes.set(seat, NEW);
      case 3 -> drawStakes(stakes, dice);
      default -> {
        List<Integer> order = Casting.shuffled(nodes.size(), dice);
        Collections.copy(nodes, order.stream().map(nodes::get).toList());
        Collections.copy(stakes, order.stream().map(stakes::get).toList());
      }
    }
  }

  private static void drawStakes(List<Long> stakes, Dice dice) {
    Collections.copy(stakes, Arrays.stream(Casting.stakes(stakes.size(), dice)).boxed().toList());
  }

  /**
   * Gives the open seats to former members and to new nodes, and returns whether the members that
   * stay are a quorum.
   */
  private boolean fill(Term next, Term last, Dice dice) {
    List<Integer> nodes = next.nodes();
    long budget = (next.stakes().stream().mapToLong(Long::longValue).sum() - 1) / 3;
    for (int seat = 0; seat < nodes.size(); seat++) {
      if (nodes.get(seat) == NEW && dice.chance(0.4)) {
        int former = dice.pick(dice.pick(terms).nodes());
        if (!nodes.contains(former) && !last.nodes().contains(former)) {
          nodes.set(seat, former);
        }
      }
      if (nodes.get(seat) != NEW && !stays(nodes.get(seat))) {
        budget -= next.stakes().get(seat);
      }
    }
    for (int seat : Casting.shuffled(nodes.size(), dice)) {
      if (nodes.get(seat) == NEW) {
        long stake = next.stakes().get(seat);
        boolean expendable = stake <= budget;
        boolean faulty = expendable && dice.chance(0.7);
        nodes.set(seat, roles.size());
        doomed.set(roles.size(), expendable && !faulty);
        roles.add(faulty ? dice.pick(Casting.FAULTY) : Role.HONEST);
        budget -= expendable ? stake : 0;
      }
    }
    return budget >= 0;
  }

  @Override
  public String toString() {
    return limitsOf(terms.getFirst())
        + terms.stream()
            .skip(1)
            .map(term ->
                ", then members %s with stakes %s and version %d after %d blocks%s"
                    .formatted(
                        term.nodes(),
                        term.stakes(),
                        term.version(),
                        term.dueAfter(),
                        limitsOf(term)))
            .collect(Collectors.joining());
  }

  private static String limitsOf(Term term) {
    return term.limits().map(limits -> " (" + limits + ")").orElse("");
  }
}
