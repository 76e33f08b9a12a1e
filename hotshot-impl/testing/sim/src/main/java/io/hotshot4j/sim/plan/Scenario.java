package io.hotshot4j.sim.plan;

import io.hotshot4j.api.Ratio;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.sim.internal.pacing.PacingPlan;
import io.hotshot4j.sim.internal.pacing.TimeScale;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** The parameters that a seed generates, other than its faults. */
public final class Scenario {
  private static final long MILLI = VirtualTime.MILLI;

  public final Timing timing;
  public final long viewTimeoutNanos;
  public final long leastLatencyNanos;
  public final long mostLatencyNanos;
  public final long diskLatencyNanos;
  public final long applicationLatencyNanos;
  public final long transactionGapNanos;
  public final boolean observer;

  /** The stake of each member of the first epoch. */
  public final List<Long> stakes;

  /** The role of each member, by the index of its node. */
  public final List<Role> roles;

  /** The honest members that go down permanently, at the latest when the network heals. */
  public final BitSet doomed;

  /** How payloads are kept available. */
  public final Availability availability;

  public final boolean byzantineDies;
  public final double restartBeforeHealing;
  public final boolean dropsInFlightAtHealing;
  public final boolean silenceBeforeHealing;
  public final boolean losesQuorumInTheEnd;

  private final Succession succession;
  private final PacingPlan pacing;

  /** Creates a scenario whose changes of members are of the kinds that a plan enables. */
  public Scenario(SimConfig config, Dice dice, FaultPlan plan) {
    long drawn = dice.pick(List.of(60L, 120L, 250L, 600L, TimeScale.LONGEST_MILLIS));
    long timeoutMillis =
        TimeScale.hasDefaultTimeout(config.seed())
            ? Timing.defaults().viewTimeout().toMillis()
            : drawn;
    viewTimeoutNanos = timeoutMillis * MILLI;
    long scale = TimeScale.nanos(viewTimeoutNanos);
    long most = dice.pick(List.of(0L, timeoutMillis / 8, timeoutMillis / 2, 4 * timeoutMillis));
    long least = dice.chance(0.3) ? Math.min(most, scale / MILLI / 10) : 0;
    timing =
        new Timing(
            Duration.ofMillis(timeoutMillis),
            dice.pick(List.of(new Ratio(11, 10), new Ratio(3, 2), new Ratio(1, 1))),
            Duration.ofMillis(least),
            Duration.ofMillis(most),
            dice.chance(0.7) ? 1 : 3,
            Duration.ofMillis(dice.chance(0.2) ? 1 : 0));
    leastLatencyNanos = dice.between(20_000, MILLI);
    mostLatencyNanos =
        leastLatencyNanos + dice.between(0, scale / dice.pick(List.of(64, 16, 6))) / steps(config);
    long disk = dice.chance(0.3) ? 0 : dice.between(10_000, scale / 40);
    applicationLatencyNanos = dice.chance(0.5) ? 0 : dice.between(1_000, scale / 40);
    transactionGapNanos = scale / dice.pick(List.of(1, 4, 20));
    observer = dice.chance(0.2);
    Casting casting = new Casting(config.nodes(), dice.split());
    stakes = Arrays.stream(casting.stakes).boxed().toList();

    doomed = casting.doomed;
    byzantineDies = dice.chance(0.6);
    restartBeforeHealing = dice.pick(List.of(0.0, 0.4, 0.6, 1.0));
    dropsInFlightAtHealing = dice.chance(0.6);
    silenceBeforeHealing = dice.chance(0.6);
    losesQuorumInTheEnd = dice.chance(0.4);
    availability =
        config.dispersed()
            ? DaCasting.of(stakes, casting::stays, Dice.of(config.seed()))
            : Availability.ALL;
    succession = new Succession(config, casting, observer, availability, plan);
    pacing = PacingPlan.of(config.seed());
    roles = List.copyOf(succession.roles);
    diskLatencyNanos = Math.max(quickestDiskNanos(), disk);
  }

  /** A view in which payloads are dispersed takes two more messages, one after the other. */
  private static int steps(SimConfig config) {
    return config.dispersed() ? 3 : 1;
  }

  /** Returns the number of nodes: the first members, any observer, and then all later members. */
  public int nodes() {
    return Math.max(roles.size(), stakes.size() + (observer ? 1 : 0));
  }

  /** Returns whether a node is a member of no epoch. */
  public boolean isObserver(int node) {
    return observer && node == stakes.size();
  }

  /** Returns the committee and version that each end must declare, given the key of each node. */
  public List<NextEpoch> changes(List<PublicKey> keys) {
    List<NextEpoch> changes = new ArrayList<>();
    for (Succession.Term term : succession.terms.subList(1, succession.terms.size())) {
      List<Member> members = new ArrayList<>();
      for (int seat = 0; seat < term.nodes().size(); seat++) {
        members.add(new Member(keys.get(term.nodes().get(seat)), term.stakes().get(seat)));
      }
      changes.add(NextEpoch.of(term.version(), Committee.of(members)));
    }
    return changes;
  }

  /** Returns the limits that the genesis or the application names for an epoch, if they rise. */
  public Optional<BlockLimits> limits(Epoch epoch) {
    return succession.terms.get((int) (epoch.value() - Epoch.FIRST.value())).limits();
  }

  /** Returns how many blocks an epoch, other than the last, has before its change is due. */
  public int blocksUntilChange(Epoch epoch) {
    return succession.terms.get((int) epoch.value()).dueAfter();
  }

  /** Returns whether blocks with transactions can be certified once the network has healed. */
  public boolean isAvailable() {
    return succession.isAvailable();
  }

  /** Returns whether a member is honest. */
  public boolean isHonest(int member) {
    return member >= roles.size() || roles.get(member) == Role.HONEST;
  }

  /**
   * A member alone waits for nobody but its disk. An observer must be able to ask for what it
   * missed before the next block is there.
   */
  private long quickestDiskNanos() {
    return succession.terms.stream().anyMatch(term -> term.nodes().size() == 1)
        ? 2 * mostLatencyNanos
        : 1_000;
  }

  /** Returns enough virtual time for this many views, even if each takes the longest timeout. */
  public long boundNanos(long views) {
    return views * (viewTimeoutNanos * Timing.MAX_BACKOFF * 5 / 4) + 60_000 * MILLI;
  }

  @Override
  public String toString() {
    return String.format(
        "view timeout %s x%s, propose %s..%s%s, latency %d..%d us, disk %d us, stakes %s, roles %s%s,"
            + " doomed %s%s, availability %s%s",
        timing.viewTimeout(),
        timing.timeoutRatio(),
        timing.minProposeTime(),
        timing.maxProposeTime(),
        pacing,
        leastLatencyNanos / 1000,
        mostLatencyNanos / 1000,
        diskLatencyNanos / 1000,
        stakes.stream().distinct().count() == 1 ? "equal" : stakes,
        roles,
        byzantineDies ? " (faulty ones die)" : "",
        doomed,
        observer ? ", an observer" : "",
        availability,
        succession);
  }
}
