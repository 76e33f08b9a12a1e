package io.hotshot4j.explore;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.rules.AvailabilityRule;
import io.hotshot4j.core.rules.FreshnessRule;
import io.hotshot4j.core.rules.RestartRule;
import io.hotshot4j.core.rules.Ruleset;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.SafetyRecord.LeafChoice;
import io.hotshot4j.core.safety.SafetyRecord.TimeoutChoice;
import io.hotshot4j.core.safety.SigningFloor;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The step of one honest member: asks a real replica. It is made from the member's record in the
 * member's view, is fed what the adversary delivers, and what it attests is the answer. Each
 * question is asked once and the answer remembered.
 *
 * <p>Nothing is lost by starting from the record alone. What a replica learns between two
 * statements matters only for the next statement, and messages are never lost, so the adversary can
 * deliver the same again right before it; the application accepts every block; whatever is fetched
 * is there.
 */
final class LocalStep {
  /** The replica does not do it. */
  static final long REFUSED = -1;

  private final Mutant mutant;
  private final Evidence evidence;
  private final Memo memo = new Memo();
  private final List<String> complaints = new ArrayList<>();

  LocalStep(Mutant mutant, Evidence evidence) {
    this.mutant = mutant;
    this.evidence = evidence;
  }

  /** Questions put to a real replica. */
  int asked() {
    return memo.size();
  }

  /** Returns the violations that have occurred inside a replica. */
  List<String> complaints() {
    return complaints;
  }

  /**
   * The member afterwards, or {@link #REFUSED}.
   *
   * @param highLeaf the leaf its highest certificate is of
   */
  long after(long member, int highLeaf, long act) {
    long own = member & ~Commits.COUNTED;
    long known = memo.answer(own, highLeaf, act, () -> ask(own, highLeaf, act));
    return known == REFUSED ? REFUSED : known | (member & Commits.COUNTED);
  }

  /** The view a member comes back in, as the real rule has it. */
  int resumes(long member, int highLeaf) {
    long act = Act.of(Act.CRASH, 0, 0, 0, 0, 0, 0);
    RestartRule rule = evidence.rules.restart();
    return (int)
        memo.answer(member, highLeaf, act, () -> rule.resume(record(member, highLeaf)).value());
  }

  /** The rules, for a member that is in a view and did not come back just now. */
  Ruleset resumingIn(int view) {
    Ruleset rules = evidence.rules;
    return new Ruleset(
        rules.voting(),
        rules.commit(),
        AvailabilityRule.V6,
        _ -> new View(view),
        rules.thresholds(),
        FreshnessRule.CURRENT_OR_LAST_VIEW,
        Ruleset.VIEW_WINDOW);
  }

  /** The record that the bits stand for. */
  SafetyRecord record(long member, int highLeaf) {
    SafetyRecord record = evidence.initial().learning(evidence.qc(highLeaf));
    int tc = MemberBits.get(member, MemberBits.HIGH_TC);
    int voted = MemberBits.get(member, MemberBits.VOTED);
    int timeout = MemberBits.get(member, MemberBits.TIMEOUT);
    int status = MemberBits.get(member, MemberBits.STATUS);
    View floor = new View(MemberBits.get(member, MemberBits.REPORTED));
    Optional<TimeoutChoice> before =
        status == MemberBits.FOUNDER
            ? record.withFoundersFloor(floor).lastTimeout()
            : Optional.empty();
    return new SafetyRecord(
        record.epoch(),
        voted == 0
            ? Optional.empty()
            : Optional.of(
                new LeafChoice(
                    new View(voted),
                    votedLeaf(voted, MemberBits.get(member, MemberBits.VOTED_SLOT)))),
        timeout == 0
            ? before
            : Optional.of(
                new TimeoutChoice(
                    new View(timeout), new View(MemberBits.get(member, MemberBits.TIMEOUT_HIGH)))),
        Optional.empty(),
        Optional.empty(),
        record.highQc(),
        tc == 0 ? Optional.empty() : Optional.of(evidence.tc(tc, Leaves.GENESIS)),
        status >= MemberBits.BACK ? floor : View.GENESIS);
  }

  /** The highest view in the real report of a member, or {@link #REFUSED} if it does not count. */
  long reports(long member, int highLeaf) {
    long act = Act.of(Act.RECOVERY, Act.REPORT, 0, 0, 0, 0, 0);
    return memo.answer(
        member,
        highLeaf,
        act,
        () -> {
          Report report = report(record(member, highLeaf));
          return report.isPlausible() ? report.highestView().value() : REFUSED;
        });
  }

  /** Whether the real report of a member shows no start of the network. */
  boolean knowsNoStart(long member, int highLeaf) {
    long act = Act.of(Act.RECOVERY, Act.FOUND, 0, 0, 0, 0, 0);
    LongSupplier ask = () -> report(record(member, highLeaf)).knowsNoStart() ? 1 : 0;
    return memo.answer(member, highLeaf, act, ask) == 1;
  }

  /** Whether the real rule lets a member found the network with these, who know of no start. */
  boolean isFounding(int member, int others) {
    SafetyRecord blank = evidence.initial();
    List<Report> reports = new ArrayList<>();
    for (int other = 0; other < Evidence.HONEST; other++) {
      if ((others >> other & 1) != 0) {
        reports.add(UnsignedReport.blank(blank, Hash.ZERO, member, other).draft());
      }
    }
    return SigningFloor.isFounding(evidence.genesis.committee(), reports, member);
  }

  /** The floor that the real rule sets when this is the highest view reported. */
  int floor(int highest) {
    SafetyRecord blank = evidence.initial();
    View view = new View(highest);
    return (int) SigningFloor.of(List.of(report(blank.withVote(view, Hash.ZERO)))).value();
  }

  private static Report report(SafetyRecord record) {
    return UnsignedReport.of(record, Hash.ZERO, 0, 1).draft();
  }

  /** Stands for the leaf a member voted for: which one it was is the network's to know. */
  private Hash votedLeaf(int view, int slot) {
    return evidence.leaves.block(evidence.leaves.id(view, view, Leaves.GENESIS, slot)).commitment();
  }

  private long ask(long member, int highLeaf, long act) {
    int kind = Act.kind(act);
    if (MemberBits.get(member, MemberBits.STATUS) == MemberBits.FOUNDER) {
      // A founder gives up its view before anything else.
      Conversation first = conversation(member, highLeaf, act, Leaves.GENESIS);
      if (first.signsAtOnce()) {
        return kind == Act.TIMEOUT ? answer(first, member, act) : REFUSED;
      }
    }
    int known = Act.needs(act, evidence.leaves, Leaves.GENESIS);
    Conversation conversation = conversation(member, highLeaf, act, known);
    if (kind == Act.RESTATE) {
      return conversation.restated();
    }
    conversation.bringTo(act);
    return answer(conversation, member, act);
  }

  private Conversation conversation(long member, int highLeaf, long act, int known) {
    SafetyRecord kept = record(member, highLeaf);
    boolean forgetsFloor =
        mutant == Mutant.TIMEOUTS_BELOW_THE_FLOOR && Act.kind(act) != Act.VOTE && !Act.commits(act);
    return new Conversation(
        evidence,
        evidence.key(Evidence.BYSTANDER),
        Optional.of(forgetsFloor ? kept.withFloor(View.GENESIS) : kept),
        resumingIn(MemberBits.get(member, MemberBits.VIEW)),
        evidence.stored(known),
        complaints);
  }

  private long answer(Conversation conversation, long member, long act) {
    SafetyRecord after = conversation.recordAfter(act).orElse(null);
    if (after == null) {
      return REFUSED;
    }
    if (Act.commits(act) && mutant == Mutant.COMMIT_VOTE_BEFORE_DURABLE) {
      return member;
    }
    long next = member;
    next = MemberBits.set(next, MemberBits.VIEW, conversation.view());
    next = MemberBits.set(next, MemberBits.VOTED, (int) after.lastVotedView().value());
    if (Act.kind(act) == Act.VOTE) {
      next = MemberBits.set(next, MemberBits.VOTED_SLOT, Act.slot(act));
    }
    next = MemberBits.set(next, MemberBits.TIMEOUT, (int) after.lastTimeoutView().value());
    next =
        MemberBits.set(
            next,
            MemberBits.TIMEOUT_HIGH,
            after.lastTimeout().map(choice -> (int) choice.highQcView().value()).orElse(0));
    next = MemberBits.set(next, MemberBits.HIGH_QC, (int) after.highQc().view().value());
    return MemberBits.set(next, MemberBits.HIGH_TC, (int) after.highTcView().value());
  }
}
