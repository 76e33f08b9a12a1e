package io.hotshot4j.core;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.ResponderSubsetSelector;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import io.hotshot4j.core.pacemaker.Presence;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the members that collect the current view's timeouts in a large committee, and when a
 * member turns to further ones. A timeout contains a certificate, so a broadcast by every member
 * would cost as much as one healthy view for each member.
 */
final class TimeoutRouting {
  /**
   * The number of pseudorandom samples of the leader schedule that yield the candidates for
   * collecting timeouts. The schedule favours members by their stake.
   */
  private static final int DRAWS = 32;

  /**
   * The transit time that is added to the wait for each member that collects timeouts, in multiples
   * of the time to broadcast one certificate. It is twice the number of certificates per member
   * that such a collector receives and sends.
   */
  private static final int BROADCASTS = 6;

  private static final long LONGEST_WAIT_NANOS = 8_000_000_000L;

  private final ReplicaState state;
  private final Presence presence;
  private final AdaptiveTimeoutRule rule;

  /** How often this member has repeated its timeout in this view. */
  private int repeats;

  /** The view of this member's highest QC when it last retransmitted its timeout. */
  private @Nullable View lastRepeatedWith;

  /**
   * The certified view whose leader was the preferred collector of timeouts in the last earlier
   * view in which this member had to retransmit its timeout. That leader failed to form a timeout
   * certificate, so it is not asked first again.
   */
  private @Nullable View failedToCollect;

  TimeoutRouting(ReplicaState state, Presence presence, AdaptiveTimeoutRule rule) {
    this.state = state;
    this.presence = presence;
    this.rule = rule;
  }

  void onViewEntered() {
    failedToCollect = repeats > 0 ? lastRepeatedWith : failedToCollect;
    repeats = 0;
  }

  /**
   * Returns the first recipients of this member's timeout: everyone in a small committee, otherwise
   * one collector. The leader also broadcasts, because its timeout ends every member's wait.
   */
  Recipients first() {
    return state.votesGoToEveryone() || state.leads(state.view())
        ? Recipients.EVERYONE
        : Recipients.only(state.peer(collectors(0).getFirst()));
  }

  /** Counts a repetition of the timeout, and returns its recipients. */
  List<Integer> repeat() {
    lastRepeatedWith = state.record.highQc().view();
    return collectors(++repeats);
  }

  /**
   * Returns the wait before the timeout is next repeated. It includes the transit time of the
   * traffic that the last transmission causes.
   */
  long waitNanos() {
    long transit =
        BROADCASTS * SlowLinkTransitTime.certificateBroadcastNanos(state.committee.size());
    long first = rule.overdueNanos() * 5 / 4;
    long wait = Math.min(first << Math.min(repeats, 8), Math.max(LONGEST_WAIT_NANOS, 4 * first));
    return wait + collectors(repeats).size() * transit;
  }

  /** Returns whether a member is the first to collect this view's timeouts. */
  boolean isFirst(int member) {
    return collectors(0).contains(member);
  }

  /**
   * Returns whether other members may by now be sending their timeouts to this member as a
   * collector.
   */
  boolean collects(int member) {
    return !state.votesGoToEveryone()
        && (collectors(1).contains(member) || repeats > 0 && isLater(member));
  }

  private boolean isLater(int member) {
    return IntStream.rangeClosed(repeats - 1, repeats + 1)
        .anyMatch(each -> collectors(each).contains(member));
  }

  /** Returns the recipients of a timeout after so many repetitions. */
  private List<Integer> collectors(int repetitions) {
    int size = state.committee.size();
    long view = state.view().value();
    int regular =
        repetitions == 0
            ? 1
            : repetitions == 1 ? ResponderSubsetSelector.FIRST : ResponderSubsetSelector.REGULAR;
    IntStream chosen = preferred().limit(regular);
    if (repetitions > 2) {
      // Adds collectors drawn by stake to those chosen in rotation: faulty members may hold many
      // consecutive indices, but not most of the stake.
      IntStream byStake = draws(-view - repetitions).limit(ResponderSubsetSelector.FIRST);
      IntStream inTurn =
          IntStream.range(0, size)
              .filter(member ->
                  ResponderSubsetSelector.isRotatedIn(size, member, view, repetitions - 1));
      chosen = IntStream.concat(chosen, IntStream.concat(byStake, inTurn));
    }
    return chosen.distinct().boxed().toList();
  }

  private IntStream draws(long seed) {
    return IntStream.range(0, DRAWS)
        .map(i ->
            state.leaders.leader(
                new View(1L + ResponderSubsetSelector.scramble(seed * DRAWS + i))));
  }

  /**
   * Returns the candidates for collector, in order of preference. The leader of the highest
   * certified block comes first, because it has just been working. The others are drawn
   * pseudorandomly, because the next leaders may all be silent.
   */
  private IntStream preferred() {
    View certified = state.record.highQc().view();
    IntStream proven =
        certified.equals(failedToCollect)
            ? IntStream.empty()
            : IntStream.of(state.leaders.leader(View.max(certified, View.GENESIS.next())));
    int[] drawn = IntStream.concat(proven, draws(state.view().value())).toArray();
    IntStream working =
        IntStream.of(drawn)
            .filter(each -> each != state.leader() && presence.isPresent(each))
            .filter(each -> !rule.isSilent(each));
    return IntStream.concat(working, IntStream.of(drawn)).distinct();
  }
}
