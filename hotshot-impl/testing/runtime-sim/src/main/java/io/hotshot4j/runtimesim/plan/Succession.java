package io.hotshot4j.runtimesim.plan;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DaCommittee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.sim.check.LimitsChecker;
import io.hotshot4j.sim.kit.Dice;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The committees, protocol versions and limits that a network goes through. In some runs the stakes
 * also move in every block while a change is due. One node may be faulty: it may lose its disk,
 * have it altered, or die. It may be a founder of any weight, and a DA committee may depend on it.
 *
 * <p>These cases are left out:
 *
 * <ul>
 *   <li>The faulty node has less than a third of every committee after the genesis, and no second
 *       node is faulty, because the protocol tolerates no more. For the same reason a run ends
 *       early if late members and the faulty one are a third together.
 *   <li>A founder with a third or more of the genesis fails only after a committee that tolerates
 *       it has decided a block, because until then the chain depends on it. If payloads are
 *       dispersed, it fails only after it was told that it may leave, because it may have the only
 *       copies. Its disk is never rolled back or altered: that would make a former committee
 *       Byzantine, from which only a checkpoint protects new nodes.
 *   <li>Faults end after 20 s, so a wiped founder whose key wrongly counts as new reaches a peer
 *       before it would bootstrap again. Any other is safe for longer, as {@code LoneFounderTest}
 *       shows.
 *   <li>With a faulty node the patience is at most 3 s, because a dead member makes each change
 *       take that long. {@code MovingStakesTest} uses the default.
 *   <li>If payloads are dispersed, nothing is pruned, because there are no snapshots from which new
 *       members could start. Retrieval is on, because every application must end up with every
 *       payload. {@code FormerMembersTest} covers both.
 *   <li>Nodes do not lie, because they run the real code. The core simulator has Byzantine members.
 * </ul>
 */
public final class Succession {

  private static final int MAX_LEVELS = 5;
  private static final int LARGE_RAISE_BYTES = 150_000;

  /** How a step differs from the one before. */
  public enum Kind {
    GENESIS,
    ADD,
    REMOVE,
    REPLACE_ONE,
    REPLACE_ALL,
    STAKES,
    ORDER,
    VERSION,
    LIMITS
  }

  /**
   * A committee, and the protocol version that the operators allow with it.
   *
   * @param limits those that the application names, in a run that raises them
   */
  public record Step(Kind kind, Committee committee, int version, Optional<BlockLimits> limits) {
    Step(Kind kind, Committee committee, int version) {
      this(kind, committee, version, Optional.empty());
    }
  }

  /** The size of a named committee, and the limits that an announcement for it adds. */
  private record Named(int size, Optional<BlockLimits> raise) {}

  private final List<PublicKey> keys;
  private final Dice dice;
  private final int mostStake;
  private final List<Step> steps = new ArrayList<>();
  private final Availability availability;
  private final Duration patience;
  private final int faulty;
  private final boolean stakesMove;

  /** The changes that an application has named, by the hash that their announcements have. */
  private final Map<Hash, Named> changes = new HashMap<>();

  private Optional<Shortage> shortage = Optional.empty();

  private boolean isFounderNeeded;
  private int wanted;

  /** Draws 2 to 4 changes among the nodes with these keys. */
  public Succession(List<PublicKey> keys, int firstVersion, Dice dice) {
    this(keys, firstVersion, dice, dice);
  }

  /** The same; {@code variants} chooses the rarer kinds of run without affecting other draws. */
  public Succession(List<PublicKey> keys, int firstVersion, Dice dice, Dice variants) {
    this.keys = keys;
    this.dice = dice;
    mostStake = dice.pick(List.of(1, 1, 4));
    stakesMove = variants.chance(0.2);
    boolean heavyFounder = variants.chance(0.2);
    int drawn = dice.chance(0.7) ? dice.below(keys.size()) : -1;
    faulty = heavyFounder ? 0 : drawn;
    int founders = Math.min(keys.size() - 1, dice.pick(List.of(1, 2, 3, 3, 4, 4, 4, 4)));
    Committee genesis =
        heavyFounder
            ? Committee.of(seat(keys.subList(0, variants.chance(0.7) ? 1 : founders)))
            : tolerating(seat(keys.subList(0, founders)));
    steps.add(new Step(Kind.GENESIS, genesis, firstVersion));
    isFounderNeeded = !tolerates(genesis);
    for (int count = 2 + dice.below(3); steps.size() <= count; ) {
      Step last = steps.getLast();
      Kind kind = Kind.values()[1 + dice.below(Kind.VERSION.ordinal())];
      Committee next = tolerating(change(kind, last.committee()));
      if (kind == Kind.VERSION || !next.equals(last.committee())) {
        steps.add(new Step(kind, next, last.version() + (kind == Kind.VERSION ? 1 : 0)));
      }
    }
    int smallest = steps.stream().mapToInt(step -> step.committee().size()).min().orElseThrow();
    availability = new Availability(dice.chance(0.25) ? 1 + dice.below(smallest) : 0);
    patience =
        faulty < 0 && dice.chance(0.6)
            ? EpochSettings.DEFAULT_CHANGE_TIMEOUT
            : Duration.ofMillis(dice.pick(List.of(0, 300, 1_000, 3_000)));
    // Half of the dispersed runs of version 2 start in version 3. The others may switch to it.
    if (availability.isDispersed() && firstVersion == 2 && variants.chance(0.5)) {
      steps.replaceAll(step -> new Step(step.kind(), step.committee(), step.version() + 1));
    }
  }

  /**
   * Gives the genesis small limits, and adds raises to the steps and between them. One run in four
   * starts in the last version without raises, which its first step leaves.
   */
  public void addRaises(Dice raises) {
    List<Step> plain = List.copyOf(steps);
    Step genesis = plain.getFirst();
    int shift = SigningDomain.LIMITS_VERSION - genesis.version();
    var limits = new BlockLimits((int) raises.between(1_024, 4_000), (int) raises.between(2, 6));
    List<BlockLimits> levels = new ArrayList<>(List.of(limits));
    steps.clear();
    steps.add(
        new Step(
            Kind.GENESIS,
            genesis.committee(),
            SigningDomain.LIMITS_VERSION - (raises.chance(0.25) ? 1 : 0),
            Optional.of(limits)));
    for (Step step : plain.subList(1, plain.size())) {
      while (raises.chance(0.35) && levels.size() < MAX_LEVELS) {
        levels.add(raised(levels.getLast(), raises));
        Step last = steps.getLast();
        int upgrade = raises.chance(0.4) ? 1 : 0;
        shift += upgrade;
        steps.add(
            new Step(
                Kind.LIMITS,
                last.committee(),
                Math.max(last.version(), SigningDomain.LIMITS_VERSION) + upgrade,
                Optional.of(levels.getLast())));
      }
      if (raises.chance(0.6)) {
        levels.add(raised(levels.getLast(), raises));
      }
      BlockLimits named = raises.chance(0.1) ? impossible(levels, raises) : levels.getLast();
      steps.add(
          new Step(step.kind(), step.committee(), step.version() + shift, Optional.of(named)));
    }
    if (raises.chance(0.6)) {
      Committee members = raises.pick(steps).committee();
      int node = keys.indexOf(raises.pick(members.members()).key());
      shortage =
          Optional.of(
              new Shortage(
                  node, raises.chance(0.5), levels.get(raises.below((levels.size() + 1) / 2))));
    }
  }

  /** Some raises exceed the frames that every genesis allows. */
  private static BlockLimits raised(BlockLimits now, Dice dice) {
    int which = dice.below(4);
    int bytes = dice.chance(0.15) ? LARGE_RAISE_BYTES : dice.pick(List.of(1, 500, 3_000));
    return new BlockLimits(
        now.maxBlockBytes() + (which == 0 ? 0 : bytes),
        now.maxTransactions() + (which == 1 ? 0 : dice.pick(List.of(1, 4))));
  }

  /** Returns limits of which one is higher than any so far, and the other too low or too high. */
  private static BlockLimits impossible(List<BlockLimits> levels, Dice dice) {
    return new BlockLimits(
        levels.getLast().maxBlockBytes() + 1,
        dice.chance(0.5)
            ? levels.getFirst().maxTransactions() - 1
            : LimitsChecker.CEILING.maxTransactions() + 1);
  }

  /** Returns the size of the largest block that the run may have, if it raises the limits. */
  public OptionalInt mostBlockBytes() {
    return steps.stream()
        .flatMap(step -> step.limits().stream())
        .mapToInt(BlockLimits::maxBlockBytes)
        .max();
  }

  /**
   * Returns whether the transport of a release carries blocks of this size. A raise that comes with
   * a new version needs that version's release, so that both tend to share an end.
   */
  public boolean carries(EpochSettings release, int blockBytes) {
    return steps.stream()
        .filter(step -> step.version() <= release.highestVersion())
        .anyMatch(step ->
            step.limits().stream().allMatch(limits -> blockBytes <= limits.maxBlockBytes()));
  }

  /** Returns the node that cannot take some of the limits, until {@link #endShortage}. */
  public Optional<Shortage> shortage() {
    return shortage;
  }

  /** The operator has upgraded that node's machine. */
  public void endShortage() {
    shortage = Optional.empty();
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
      members.set(one, new Member(others.getFirst().key(), members.get(one).stake()));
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
    if (tolerates(committee)) {
      return committee;
    }
    if (members.size() == 1) {
      members.add(new Member(keys.get((faulty + 1) % keys.size()), 1));
    }
    members.replaceAll(each ->
        each.key().equals(keys.get(faulty)) ? each : new Member(each.key(), each.stake() + 1));
    return tolerating(members);
  }

  /** Returns whether the faulty node has less than a third of this committee. */
  public boolean tolerates(Committee committee) {
    return faultySeat(committee).stream().noneMatch(committee::isInEveryQuorum);
  }

  /**
   * The faulty node is dead. If the wanted DA committee has no quorum without it, makes leaders
   * name a committee without it, and returns true. Enough members remain, because a DA committee of
   * all members does not depend on the faulty one.
   */
  public boolean removeFaultyIfNeeded() {
    Step step = step(wanted);
    if (!daCommitteeNeedsFaulty(step.committee())) {
      return false;
    }
    List<Member> members = new ArrayList<>(step.committee().members());
    members.remove(faultySeat(step.committee()).orElseThrow());
    steps.add(
        ++wanted, new Step(Kind.REMOVE, Committee.of(members), step.version(), step.limits()));
    return true;
  }

  /** Returns whether the DA committee of these members has no quorum without the faulty one. */
  public boolean daCommitteeNeedsFaulty(Committee committee) {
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

  /** Returns how often the stakes have moved, which the next two bytes of a state count. */
  private static int moves(Hash state) {
    return ByteBuffer.wrap(state.toByteArray()).getChar(1);
  }

  /** Returns the committee that a state names. A move multiplies all stakes alike. */
  public Committee committeeOf(Hash state) {
    Committee named = scaled(step(namedBy(state)).committee(), 1L + moves(state));
    NextEpoch next = NextEpoch.of(1, named);
    changes.put(next.committeeHash(), new Named(named.size(), Optional.empty()));
    limitsOf(state)
        .ifPresent(limits ->
            changes.put(
                next.raisingTo(limits).committeeHash(),
                new Named(named.size(), Optional.of(limits))));
    return named;
  }

  /** Returns the limits that a state names. */
  public Optional<BlockLimits> limitsOf(Hash state) {
    return step(namedBy(state)).limits();
  }

  private static Committee scaled(Committee committee, long factor) {
    return Committee.of(
        committee.members().stream()
            .map(each -> new Member(each.key(), each.stake() * factor))
            .toList());
  }

  /** Returns whether a hash is that of a named change with no fewer members and no lower limits. */
  public boolean covers(Hash announced, NextEpoch next) {
    Named named = changes.get(announced);
    return named != null
        && named.size() >= next.committee().size()
        && next.raisedLimits().stream()
            .allMatch(raise -> named.raise().filter(limits -> limits.covers(raise)).isPresent());
  }

  /** Returns the step and the moves that a leader wants after this parent, for {@link #naming}. */
  public int wantedAfter(Hash parent, Committee latest) {
    Committee step = step(wanted).committee();
    boolean hasTakenOver =
        scaled(step, latest.totalStake()).equals(scaled(latest, step.totalStake()));
    return wanted | (moves(parent) + (stakesMove && !hasTakenOver ? 1 : 0)) << Byte.SIZE;
  }

  /** Returns the step and the moves of a state, for {@link #naming}. */
  public static int nameOf(Hash state) {
    return namedBy(state) | moves(state) << Byte.SIZE;
  }

  /** Returns a state that is the same but for its step (the low byte) and moves (the next two). */
  public static Hash naming(int name, Hash state) {
    ByteBuffer bytes = ByteBuffer.wrap(state.toByteArray());
    return Hash.of(bytes.put((byte) name).putChar((char) (name >> Byte.SIZE)).array());
  }

  /** Returns whether a node may lose its disk or die from now on. */
  public boolean isFaulty(int node) {
    return node == faulty && !isFounderNeeded;
  }

  /** Returns whether a node's disk may be rolled back or altered. */
  public boolean mayBeTampered(int node) {
    return node == faulty && tolerates(step(0).committee());
  }

  /** Returns whether this is the faulty node, and it is a founder that must not fail yet. */
  public boolean isNeededFounder(int node) {
    return node == faulty && isFounderNeeded;
  }

  /** The network no longer depends on that founder. */
  public void releaseFounder() {
    isFounderNeeded = false;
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
          .append(" v")
          .append(step.version())
          .append(
              step.committee().members().stream()
                  .map(member -> keys.indexOf(member.key()) + ":" + member.stake())
                  .toList())
          .append(step.limits().map(limits -> " (" + limits + ")").orElse(""))
          .append(", ");
    }
    return "%savailability %s, patience %s, faulty %s%s%s"
        .formatted(
            text,
            availability,
            patience,
            faulty,
            stakesMove ? ", stakes move" : "",
            shortage.map(it -> ", " + it).orElse(""));
  }
}
