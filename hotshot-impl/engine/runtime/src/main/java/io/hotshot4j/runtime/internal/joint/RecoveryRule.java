package io.hotshot4j.runtime.internal.joint;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.runtime.internal.context.AbandonedViewRange;
import io.hotshot4j.runtime.internal.joint.SafetySummary.Kind;
import io.hotshot4j.support.internal.text.Setting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides a member's next step in a joint recovery: rules R2 to R6, and B2 and B5 of a recovery
 * from backups. A round maps the index of each participant to its standing, the summary of its
 * safety record.
 */
final class RecoveryRule {
  /**
   * How many views a participant may initially be ahead of this node's highest certificate. Each
   * recovery attempt advances honest members by at most two views.
   */
  private static final long VIEWS_AHEAD = 1000;

  /** The result of a round. */
  sealed interface Step {}

  record Refuse(String reason) implements Step {}

  record Store(SafetyRecord record) implements Step {}

  record Skip(View view) implements Step {}

  /** The members have yet to store a floor or pause, or to confirm it from the same start. */
  record Wait(List<Integer> members) implements Step {}

  private RecoveryRule() {}

  /**
   * Returns whether a node with this record accepts another participant's standing: its quorum
   * certificate must not be higher than the node's own, and its views must be within a limit. The
   * limit grows with time, so that a lying member cannot push honest members beyond it permanently.
   */
  static boolean counts(SafetySummary other, SafetyRecord own, Duration sinceStart) {
    return countsUpTo(
        other, own, SafetySummary.certified(own).value() + VIEWS_AHEAD + sinceStart.toMillis());
  }

  /** Like {@code counts}, but with an explicit limit on the other participant's views. */
  static boolean countsUpTo(SafetySummary other, SafetyRecord own, long highestView) {
    return !other.highQc().isAfter(own.highQc().view())
        && View.max(other.reached(), other.awaited()).value() <= highestView;
  }

  /** Returns why these members cannot recover, whatever their records. */
  static Optional<String> objection(Committee committee, Collection<Integer> participants) {
    long stake = stake(committee, participants.stream());
    return stake >= committee.quorum()
        ? Optional.empty()
        : Optional.of(
            "the members that take part have a stake of %d, but %d is needed; name fewer as absent"
                .formatted(stake, committee.quorum()));
  }

  /** Returns the step after a complete round of participants that are a quorum. */
  static Step next(
      Committee committee,
      SafetyRecord record,
      SafetySummary own,
      Map<Integer, SafetySummary> previous,
      Map<Integer, SafetySummary> round) {
    long intact = intactStake(committee, round);
    long blocking = blockingStake(committee);
    if (intact < blocking) {
      return new Refuse(
          ("the members with intact safety records have a stake of %d, but %d is needed to rule out"
                  + " a fork; another member must take part with its original storage. If none has it, only"
                  + " %s continues the chain, and may lose decided blocks")
              .formatted(intact, blocking, Setting.RECOVER_FROM_BACKUPS));
    }
    if (own.kind() == Kind.LOST) {
      View reached =
          highest(
              round.values().stream()
                  .filter(it -> it.kind() == Kind.INTACT)
                  .map(SafetySummary::reached));
      return new Store(record.withFloor(reached.next()));
    }
    return stopAndSkip(record, own, previous, round, it -> it.kind() == Kind.LOST);
  }

  /**
   * Like {@link #next}, for a recovery from backups.
   *
   * @param clock the floor of a reset at this moment
   */
  static Step nextFromBackups(
      Membership epoch,
      Block block,
      View clock,
      SafetyRecord record,
      SafetySummary own,
      Map<Integer, SafetySummary> previous,
      Map<Integer, SafetySummary> round) {
    Predicate<SafetySummary> needsReset =
        it -> it.kind() == Kind.LOST || !AbandonedViewRange.isJump(block.view(), it.reached());
    if (!needsReset.test(own)) {
      if (record.lastVote().isEmpty()) {
        return new Refuse(
            "this member has begun a forced rejoin; first start it once with %s alone"
                .formatted(Setting.REJOIN));
      }
      Step step = stopAndSkip(record, own, previous, round, needsReset);
      return step instanceof Skip && block.view().isAfter(own.highQc())
          ? new Wait(List.of())
          : step;
    }
    if (intactStake(epoch.committee(), round) >= blockingStake(epoch.committee())) {
      return new Refuse(
          "members with a third of the stake have their safety records, so no block need be lost; use %s instead"
              .formatted(Setting.RECOVER_FROM));
    }
    if (!AbandonedViewRange.isJump(View.max(block.view(), own.reached()), clock)) {
      return new Refuse(
          "the clock is behind the time of an earlier recovery or forced rejoin; correct it, or wait");
    }
    return new Store(
        SafetyRecord.initial(epoch.rootCertificate())
            .withFloor(clock)
            .withVote(block.view(), block.commitment()));
  }

  /**
   * Returns the next step under R5 and R6: waits until every participant has a signing floor,
   * stores a pause up to the highest awaited view, and skips past that view once all participants
   * have confirmed the pause in two rounds.
   */
  private static Step stopAndSkip(
      SafetyRecord record,
      SafetySummary own,
      Map<Integer, SafetySummary> previous,
      Map<Integer, SafetySummary> round,
      Predicate<SafetySummary> lacksFloor) {
    View pause = highest(round.values().stream().map(SafetySummary::awaited));
    List<Integer> lost = members(round, lacksFloor).toList();
    if (!lost.isEmpty() || !pause.isAfter(SafetySummary.certified(record))) {
      return new Wait(lost);
    }
    if (pause.isAfter(own.closed())) {
      return new Store(record.withPause(pause));
    }
    List<Integer> open = new ArrayList<>();
    for (Map.Entry<Integer, SafetySummary> each : round.entrySet()) {
      SafetySummary first = previous.get(each.getKey());
      // Within one start, the closed view never falls.
      if (first == null
          || first.kind() == Kind.LOST
          || pause.isAfter(first.closed())
          || !first.start().equals(each.getValue().start())) {
        open.add(each.getKey());
      }
    }
    return open.isEmpty() ? new Skip(pause.next()) : new Wait(open);
  }

  private static Stream<Integer> members(
      Map<Integer, SafetySummary> round, Predicate<SafetySummary> condition) {
    return round.entrySet().stream()
        .filter(each -> condition.test(each.getValue()))
        .map(Map.Entry::getKey);
  }

  private static long intactStake(Committee committee, Map<Integer, SafetySummary> round) {
    return stake(committee, members(round, it -> it.kind() == Kind.INTACT));
  }

  private static long blockingStake(Committee committee) {
    return committee.totalStake() - committee.quorum() + 1;
  }

  private static View highest(Stream<View> views) {
    return views.reduce(View.GENESIS, View::max);
  }

  private static long stake(Committee committee, Stream<Integer> members) {
    return members.mapToLong(member -> committee.member(member).stake()).sum();
  }
}
