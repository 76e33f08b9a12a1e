package io.hotshot4j.runtimesim;

import io.hotshot4j.sim.kit.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The network and the load that a seed chooses. Members come first, then observers.
 *
 * @param keepers the size of the DA committee, or 0 for none
 * @param withoutRetrieval the nodes that run with retrieval off
 * @param faulty the members that fail before the load begins
 * @param silent whether these stay connected
 * @param flood whether clients fill the pools, which then hold several blocks each
 * @param pauseMillis the mean time between two submissions
 * @param spacingMillis the block spacing of all nodes
 */
record TrafficPlan(
    long seed,
    int members,
    int observers,
    int keepers,
    int version,
    TreeSet<Integer> withoutRetrieval,
    TreeSet<Integer> faulty,
    boolean silent,
    boolean flood,
    int pauseMillis,
    int spacingMillis) {

  static TrafficPlan of(long seed) {
    Dice dice = Dice.of(seed).split();
    int members = dice.pick(List.of(4, 4, 4, 5, 7, 7, 7, 10, 10, 17));
    int observers = dice.below(3);
    int keepers = dice.pick(List.of(0, members, 1 + dice.below(members), 1 + dice.below(members)));
    TreeSet<Integer> faulty = dice.chance(0.35) ? faulty(members, keepers, dice) : new TreeSet<>();
    double off = keepers == 0 ? 0 : dice.pick(List.of(0.0, 0.5, 1.0));
    TreeSet<Integer> withoutRetrieval = new TreeSet<>();
    IntStream.range(0, members + observers)
        .filter(_ -> dice.chance(off))
        .forEach(withoutRetrieval::add);
    var plan =
        new TrafficPlan(
            seed,
            members,
            observers,
            keepers,
            1 + dice.below(2),
            withoutRetrieval,
            faulty,
            dice.chance(0.5),
            dice.chance(0.3),
            dice.pick(List.of(2, 20, 100)),
            dice.pick(List.of(0, 55)));
    withoutRetrieval.remove(plan.witness());
    return plan;
  }

  /** Chooses less than a third of the members, and of the DA committee. */
  private static TreeSet<Integer> faulty(int members, int keepers, Dice dice) {
    TreeSet<Integer> faulty = new TreeSet<>();
    for (int i = 0; i < (members - 1) / 3; i++) {
      int member = dice.below(members);
      if (member >= keepers || faulty.headSet(keepers).size() < (keepers - 1) / 3) {
        faulty.add(member);
      }
    }
    return faulty;
  }

  List<Integer> running() {
    List<Integer> nodes = new ArrayList<>(IntStream.range(0, members + observers).boxed().toList());
    nodes.removeAll(faulty);
    return nodes;
  }

  /** Returns a running member that gets every payload. */
  int witness() {
    return running().getFirst();
  }
}
