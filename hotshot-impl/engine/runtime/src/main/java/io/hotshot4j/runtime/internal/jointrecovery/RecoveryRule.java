package io.hotshot4j.runtime.internal.jointrecovery;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.runtime.internal.jointrecovery.SafetyRecordSummary.Kind;
import io.hotshot4j.support.internal.text.SettingName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides a member's next step when the members together restart a chain halted by lost safety
 * records: refuse, wait, store a view up to which it will not sign, or skip past that view (rules
 * R2 to R6; B2 and B5 in a recovery from backups). A round maps each participant's index to the
 * summary of its safety record.
 */
final class RecoveryRule {
  /**
   * How many views a participant may initially be ahead of this node's highest certificate. Each
   * recovery attempt advances honest members by at most two views.
   */
  private static final long VIEWS_AHEAD = 1000;

  /** The action that a member takes after it has collected every participant's safety summary. */
  sealed interface Step {}

  record Refuse(String reason) implements Step {}

  record Store(SafetyRecord record) implements Step {}

  record Skip(View view) implements Step {}

  /**
   * Wait for these members: they have yet to store the view up to which they will not sign, or to
   * confirm it in a second answer without a restart in between.
   */
  record Wait(List<Integer> members) implements Step {}

  private RecoveryRule() {}

  /**
   * Returns whether a node with this record accepts another participant's safety summary: its
   * quorum certificate must not be higher than the node's own, and its views must be within a
   * limit. The limit grows with time, so that a lying member cannot push honest members beyond it
   * permanently.
   */
  static boolean counts(SafetyRecordSummary other, SafetyRecord own, Duration sinceStart) {
    return countsUpTo(
        other,
        own,
        SafetyRecordSummary.certified(own).value() + VIEWS_AHEAD + sinceStart.toMillis());
  }

  /**
   * Returns whether another participant's safety summary is acceptable: its quorum certificate is
   * not higher than this node's, and its views do not exceed {@code highestView}.
   */
  static boolean countsUpTo(SafetyRecordSummary other, SafetyRecord own, long highestView) {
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

  /**
   * Returns this member's next recovery step, given the safety summaries of all participants from
   * this round of requests and the previous one. The participants must be a quorum.
   */
  static Step next(
      Committee committee,
      SafetyRecord record,
      SafetyRecordSummary own,
      Map<Integer, SafetyRecordSummary> previous,
      Map<Integer, SafetyRecordSummary> round) {
    long intact = intactStake(committee, round);
    long blocking = blockingStake(committee);
    if (intact < blocking) {
      return new Refuse(
          ("the members with intact safety records have a stake of %d, but %d is needed to rule out"
                  + " a fork; another member must take part with its original storage. If none has it, only"
                  + " %s continues the chain, and may lose decided blocks")
              .formatted(intact, blocking, SettingName.RECOVER_FROM_BACKUPS));
    }
    if (own.kind() == Kind.LOST) {
      View reached =
          highest(
              round.values().stream()
                  .filter(it -> it.kind() == Kind.INTACT)
                  .map(SafetyRecordSummary::reached));
      return new Store(record.withFloor(reached.next()));
    }
    return stopAndSkip(record, own, previous, round, it -> it.kind() == Kind.LOST);
  }

  /**
   * Returns this member's next step in a recovery from backups, given all participants' safety
   * summaries.
   *
   * @param clock the view, derived from the wall clock, up to which this member will not sign if it
   *     resets its safety record now
   */
  static Step nextFromBackups(
      Membership epoch,
      Block block,
      View clock,
      SafetyRecord record,
      SafetyRecordSummary own,
      Map<Integer, SafetyRecordSummary> previous,
      Map<Integer, SafetyRecordSummary> round) {
    Predicate<SafetyRecordSummary> needsReset =
        it -> it.kind() == Kind.LOST || !it.reached().hasRecoverySince(block.view());
    if (!needsReset.test(own)) {
      if (record.lastVote().isEmpty()) {
        return new Refuse(
            "this member has begun a forced rejoin; first stop it and use %s"
                .formatted(SettingName.REJOIN));
      }
      Step step = stopAndSkip(record, own, previous, round, needsReset);
      return step instanceof Skip && block.view().isAfter(own.highQc())
          ? new Wait(List.of())
          : step;
    }
    if (intactStake(epoch.committee(), round) >= blockingStake(epoch.committee())) {
      return new Refuse(
          "members with a third of the stake have their safety records, so no block need be lost; use %s instead"
              .formatted(SettingName.RECOVER_FROM));
    }
    if (!clock.hasRecoverySince(View.max(block.view(), own.reached()))) {
      return new Refuse(
          "the clock is behind the time of an earlier recovery or forced rejoin; correct it, or wait");
    }
    return new Store(
        SafetyRecord.initial(epoch.rootCertificate())
            .withFloor(clock)
            .withVote(block.view(), block.commitment()));
  }

  /**
   * Returns the next step towards a view in which all participants can sign. Waits until each has a
   * usable safety record, stores a promise not to sign up to the highest view that any of them
   * cannot help to end (rule R5), and skips past that view once all have confirmed that promise in
   * two rounds of answers (R6).
   */
  private static Step stopAndSkip(
      SafetyRecord record,
      SafetyRecordSummary own,
      Map<Integer, SafetyRecordSummary> previous,
      Map<Integer, SafetyRecordSummary> round,
      Predicate<SafetyRecordSummary> lacksFloor) {
    View pause = highest(round.values().stream().map(SafetyRecordSummary::awaited));
    List<Integer> lost = members(round, lacksFloor).toList();
    if (!lost.isEmpty() || !pause.isAfter(SafetyRecordSummary.certified(record))) {
      return new Wait(lost);
    }
    if (pause.isAfter(own.closed())) {
      return new Store(record.withPause(pause));
    }
    List<Integer> open = new ArrayList<>();
    for (Map.Entry<Integer, SafetyRecordSummary> each : round.entrySet()) {
      SafetyRecordSummary first = previous.get(each.getKey());
      // Check only the earlier answer, and that the member has not restarted since. Without a
      // restart, the view up to which it has stopped voting never falls.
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
      Map<Integer, SafetyRecordSummary> round, Predicate<SafetyRecordSummary> condition) {
    return round.entrySet().stream()
        .filter(each -> condition.test(each.getValue()))
        .map(Map.Entry::getKey);
  }

  private static long intactStake(Committee committee, Map<Integer, SafetyRecordSummary> round) {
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
