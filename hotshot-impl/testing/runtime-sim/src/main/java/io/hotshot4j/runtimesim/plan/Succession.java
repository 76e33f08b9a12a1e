package io.hotshot4j.runtimesim.plan;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DaCommittee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.sim.kit.Dice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The committees and protocol versions that a network goes through. One node may be faulty: it has
 * less than a third of the stake in each of them, and only its disk is ever wiped or altered.
 */
public final class Succession {
  /** No succession goes beyond this protocol version. */
  public static final int HIGHEST_VERSION = 6;

  /** How a step differs from the one before. */
  public enum Kind {
    GENESIS,
    ADD,
    REMOVE,
    REPLACE_ONE,
    REPLACE_ALL,
    STAKES,
    ORDER,
    VERSION
  }

  /** A committee, and the protocol version that the operators allow with it. */
  public record Step(Kind kind, Committee committee, int version) {}

  private final List<PublicKey> keys;
  private final Dice dice;
  private final int mostStake;
  private final List<Step> steps = new ArrayList<>();
  private final Availability availability;
  private final Duration patience;
  private int faulty;
  private int wanted;

  /** Draws 2 to 4 changes among the nodes with these keys. */
  public Succession(List<PublicKey> keys, int firstVersion, Dice dice) {
    this.keys = keys;
    this.dice = dice;
    mostStake = dice.pick(List.of(1, 1, 4));
    faulty = dice.chance(0.7) ? dice.below(keys.size()) : -1;
    int founders = Math.min(keys.size() - 1, dice.pick(List.of(1, 2, 3, 3, 4, 4, 4, 4)));
    steps.add(new Step(Kind.GENESIS, tolerating(seat(keys.subList(0, founders))), firstVersion));
    for (int changes = 2 + dice.below(3); steps.size() <= changes; ) {
      Step last = steps.get(steps.size() - 1);
      Kind kind = Kind.values()[1 + dice.below(Kind.values().length - 1)];
      Committee next = tolerating(change(kind, last.committee()));
      if (kind == Kind.VERSION || !next.equals(last.committee())) {
        steps.add(new Step(kind, next, last.version() + (kind == Kind.VERSION ? 1 : 0)));
      }
    }
    int smallest = steps.stream().mapToInt(step -> step.committee().size()).min().orElseThrow();
    availability = new Availability(dice.chance(0.25) ? 1 + dice.below(smallest) : 0);
    if (steps.stream().anyMatch(step -> daCommitteeNeedsFaulty(step.committee()))) {
      faulty = -1;
    }
    // A faulty node may die, and then each change takes as long as the patience.
    patience =
        faulty < 0 && dice.chance(0.6)
            ? EpochSettings.PATIENCE
            : Duration.ofMillis(dice.pick(List.of(0, 300, 1_000, 3_000)));
  }

  private List<Member> change(Kind kind, Committee before) {
    List<Member> members = new ArrayList<>(before.members());
    List<Member> others =
        shuffled(seat(keys.stream().filter(key -> before.indexOf(key).isEmpty()).toList()));
    int one = dice.below(members.size());
    if (kind == Kind.ADD && !others.isEmpty()) {
      members.addAll(one, others.subList(0, 1 + dice.below(others.size())));
    } else if (kind == Kind.REMOVE && members.size() > 1) {
      members.remove(one);
    } else if (kind == Kind.REPLACE_ONE && !others.isEmpty()) {
      members.set(one, new Member(others.get(0).key(), members.get(one).stake()));
    } else if (kind == Kind.REPLACE_ALL && !others.isEmpty()) {
      return others;
    } else if (kind == Kind.STAKES) {
      members.replaceAll(member -> new Member(member.key(), dice.between(1, 5)));
    } else if (kind == Kind.ORDER) {
      return shuffled(members);
    }
    return members;
  }

  private List<Member> seat(List<PublicKey> chosen) {
    return chosen.stream().map(key -> new Member(key, dice.between(1, mostStake))).toList();
  }

  private List<Member> shuffled(List<Member> members) {
    List<Member> result = new ArrayList<>();
    members.forEach(member -> result.add(dice.below(result.size() + 1), member));
    return result;
  }

  /** Raises the stakes of the other members until they are a quorum without the faulty one. */
  private Committee tolerating(List<Member> chosen) {
    List<Member> members = new ArrayList<>(chosen);
    Committee committee = Committee.of(members);
    if (faultySeat(committee).stream().noneMatch(committee::isInEveryQuorum)) {
      return committee;
    }
    if (members.size() == 1) {
      members.add(new Member(keys.get((faulty + 1) % keys.size()), 1));
    }
    members.replaceAll(
        each ->
            each.key().equals(keys.get(faulty)) ? each : new Member(each.key(), each.stake() + 1));
    return tolerating(members);
  }

  private boolean daCommitteeNeedsFaulty(Committee committee) {
    DaCommittee keepers = DaCommittee.of(committee, availability);
    int seat = faultySeat(committee).orElse(-1);
    int[] others = IntStream.range(0, committee.size()).filter(each -> each != seat).toArray();
    return availability.isDispersed() && keepers.weightOf(SignerSet.of(others)) < keepers.quorum();
  }

  private OptionalInt faultySeat(Committee committee) {
    return faulty < 0 ? OptionalInt.empty() : committee.indexOf(keys.get(faulty));
  }

  /** Returns a step; step 0 is the genesis. */
  public Step step(int index) {
    return steps.get(index);
  }

  /** Returns the index of the step that leaders put into the state. */
  public int wanted() {
    return wanted;
  }

  public boolean hasNext() {
    return wanted + 1 < steps.size();
  }

  /** Makes leaders name the next step, and returns it. */
  public Step advance() {
    return steps.get(++wanted);
  }

  /** Returns the index of the step that a state names, which is its first byte. */
  public static int namedBy(Hash state) {
    return state.toByteArray()[0];
  }

  /** Returns the state that names a step and is otherwise the same. */
  public static Hash naming(int step, Hash state) {
    byte[] bytes = state.toByteArray();
    bytes[0] = (byte) step;
    return Hash.of(bytes);
  }

  public boolean isFaulty(int node) {
    return node == faulty;
  }

  public Availability availability() {
    return availability;
  }

  /** Returns the settings of a release that implements and allows this version. */
  public EpochSettings settings(int version) {
    return new EpochSettings(version, version, patience, Optional.empty());
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (Step step : steps) {
      text.append(step.kind())
          .append(
              step.committee().members().stream()
                  .map(member -> keys.indexOf(member.key()) + ":" + member.stake())
                  .toList())
          .append(", ");
    }
    return text + "availability " + availability + ", patience " + patience + ", faulty " + faulty;
  }
}
