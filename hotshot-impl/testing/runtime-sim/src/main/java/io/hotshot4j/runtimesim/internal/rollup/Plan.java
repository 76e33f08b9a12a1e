package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.sim.kit.Dice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The network and the events of a run. The seed also chooses their times, victims and details.
 *
 * @param stakes those of the founders
 * @param isStaked whether the members come from a stake table
 */
record Plan(long seed, List<Long> stakes, boolean isStaked, Bridge bridge, List<Event> events) {
  /** The product scales its intervals by the delay, so minutes can stand for days. */
  static final Duration SHORT_DELAY = Duration.ofMinutes(20);

  /** Draws a few kinds of events, each of which may occur twice. */
  static Plan of(long seed, Workload workload) {
    Dice dice = Dice.of(~seed);
    int members = dice.pick(List.of(1, 2, 3, 4, 4, 4, 4, 4, 4, 5, 5, 7));
    boolean isStaked = members >= 4 && members < 7 && dice.chance(0.2);
    int most = isStaked || dice.chance(0.7) ? 1 : 3;
    List<Long> stakes = Stream.generate(() -> dice.between(1, most)).limit(members).toList();
    List<Event> possible = new ArrayList<>(Event.CRASH.through(Event.EMPTY_PAYER));
    possible.addAll(Collections.nCopies(2, Event.CHANGE));
    if (members < 4) {
      possible.removeIf(Event::needsFaultyMember);
      possible.removeAll(List.of(Event.LOST_MEMBER, Event.LOST_ETHEREUM_KEY));
      possible.add(Event.ALL_DISKS_LOST);
    } else {
      possible.add(Event.JOINT_RECOVERY);
    }
    if (workload.badDeposit().isEmpty()) {
      possible.remove(Event.BAD_MESSAGE);
    }
    if (workload.versions() == 1) {
      possible.removeAll(List.of(Event.UPGRADE, Event.OUTDATED_LEAVERS));
    }
    List<Event> events = new ArrayList<>();
    for (long kinds = dice.between(2, 5); kinds > 0; kinds--) {
      events.addAll(Collections.nCopies(dice.chance(0.25) ? 2 : 1, dice.pick(possible)));
    }
    boolean hasCash = workload.cash().isPresent();
    events.addAll(drawEach(dice, 0.2, Event.RESTARTED_CLIENT.through(Event.PRUNED_PROVIDER)));
    if (hasCash && keepNewestRules(events)) {
      events.addAll(
          drawEach(dice, 0.35, Event.UNSPENDABLE_ACCOUNT.through(Event.WALLET_THAT_REFUSES_ETHER)));
    }
    Bridge bridge =
        dice.pick(Stream.of(Bridge.values()).filter(it -> hasCash || !it.hasExit()).toList());
    if (hasCash && dice.chance(0.55)) {
      bridge = Bridge.BRIDGE_WITH_SHORT_DELAY;
      events.addAll(dice.chance(0.65) ? drawHalt(dice) : drawLulls(dice));
    }
    if (dice.chance(0.4) && allowsRaise(events)) {
      events.addAll(Collections.nCopies(1 + dice.below(2), Event.RAISE));
    }
    return new Plan(seed, stakes, isStaked, bridge, events);
  }

  /** A raise that waits for a missing member could end its epoch after the last backup. */
  private static boolean allowsRaise(List<Event> events) {
    return !events.contains(Event.ALL_DISKS_LOST)
        || events.stream().noneMatch(it -> it.needsFaultyMember() || it == Event.LOST_MEMBER);
  }

  private static List<Event> drawEach(Dice dice, double probability, List<Event> events) {
    return events.stream().filter(_ -> dice.chance(probability)).toList();
  }

  /** Returns a halt, and perhaps an event during which it strikes. */
  private static List<Event> drawHalt(Dice dice) {
    List<Event> events = new ArrayList<>(drawEach(dice, 0.3, List.of(Event.UPGRADE, Event.CHANGE)));
    events.add(dice.chance(0.4) ? Event.ABANDONMENT : Event.NO_SETTLEMENT);
    return events;
  }

  private static List<Event> drawLulls(Dice dice) {
    List<Event> lulls = drawEach(dice, 0.4, Event.IDLE.through(Event.SLOW_MIGRATION));
    return lulls.isEmpty() ? drawLulls(dice) : lulls;
  }

  Optional<Event> halt() {
    return events.stream().filter(Event::isHalt).findFirst();
  }

  /** Returns false if a restore can undo the switch to the rules that Ethereum accounts need. */
  boolean keepsNewestRules() {
    return keepNewestRules(events);
  }

  private static boolean keepNewestRules(List<Event> events) {
    return !events.containsAll(List.of(Event.RULES_SWITCH, Event.ALL_DISKS_LOST));
  }

  /** Returns whether the members cast commit votes, if the protocol version has them. */
  boolean hasCommitVotes() {
    return seed % 3 != 0;
  }
}
