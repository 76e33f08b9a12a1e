package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.sim.kit.Violation;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * I-4: observes every use of a key, across crashes. No honest key signs two conflicting statements,
 * or a vote or DA vote in a view in which it has timed out. A member whose disk was wiped signs
 * only in views above all that it signed in before, and reports sent to that member omit nothing. A
 * commit vote follows no timeout of its view or a later one, and later timeouts report its
 * certificate.
 */
public final class SignatureChecker {
  private static final String NAME = "I-4 signatures";

  private final Map<Key, Bytes> signed = new HashMap<>();
  private final View[] lastVote;
  private final View[] lastDaVote;
  private final View[] lastTimeout;
  private final View[] highest;
  private final View[] floor;
  private final Map<Integer, NavigableSet<View>> commits = new HashMap<>();
  private final Map<View, BitSet> timedOut = new HashMap<>();
  private final Predicate<BitSet> mayCertify;
  private final Set<Reported> reports = new HashSet<>();

  private record Reported(int member, Statement statement) {}

  private record Key(int member, StatementType type, View view) {}

  /** Returns a checker for a committee in which these seats may sign anything. */
  public static SignatureChecker of(Committee committee, BitSet byzantine) {
    return new SignatureChecker(
        committee.size(),
        signers ->
            IntStream.range(0, committee.size())
                    .filter(member -> signers.get(member) || byzantine.get(member))
                    .mapToLong(member -> committee.member(member).stake())
                    .sum()
                >= committee.quorum());
  }

  /** Creates a checker that asks {@code mayCertify} which timeouts may be part of a certificate. */
  public SignatureChecker(int members, Predicate<BitSet> mayCertify) {
    this.mayCertify = mayCertify;
    lastVote = new View[members];
    lastTimeout = new View[members];
    highest = new View[members];
    floor = new View[members];
    lastDaVote = new View[members];
    for (View[] views : List.of(lastVote, lastDaVote, lastTimeout, highest, floor)) {
      Arrays.fill(views, View.GENESIS);
    }
  }

  /** Records that a member has lost its safety record. */
  public void onWiped(int member) {
    floor[member] = highest[member];
  }

  /** Checks the report of its latest views that a member sends to a rejoining member. */
  public void onReported(int member, Report draft, Statement statement) {
    View signed = View.max(lastVote[member], lastTimeout[member]);
    boolean forgot = draft.blank() && floor[member].isAfter(View.GENESIS);
    Violation.unless(
        forgot || !signed.isAfter(View.max(draft.votedView(), draft.timeoutView())),
        NAME,
        () -> "member " + member + " signed in view " + signed + " but reported " + draft);
    reports.add(new Reported(member, statement));
  }

  /**
   * Checks a member that reports that the network has not started: it must have signed nothing but
   * a timeout of view 1. Statements that it signs later may already be on its disk.
   */
  public void onDenied(int member) {
    View signed = View.max(lastVote[member], lastTimeout[member]);
    boolean voted = lastVote[member].isAfter(View.GENESIS);
    Violation.unless(
        !voted && !signed.isAfter(View.GENESIS.next()),
        NAME,
        () -> "member " + member + " signed in view " + signed + " but reported no start");
  }

  public void onSigned(int member, Statement statement) {
    View view = statement.view();
    Supplier<String> what =
        () -> "member " + member + ", " + statement.type() + " in view " + view + ": ";
    Violation.unless(
        view.isAfter(floor[member]) || isWithoutLock(statement),
        NAME,
        () -> what.get() + "signed in view " + floor[member] + " before its disk was lost");
    highest[member] = View.max(highest[member], view);
    Bytes before = signed.putIfAbsent(new Key(member, statement.type(), view), statement.body());
    if (before != null) {
      Violation.unless(
          before.equals(statement.body()), NAME, () -> what.get() + "signed a conflicting one");
      return;
    }
    if (statement.type() == StatementType.VOTE) {
      Violation.unless(
          view.isAfter(lastTimeout[member]), NAME, () -> what.get() + "already timed out");
      Violation.unless(
          view.isAfter(lastVote[member]), NAME, () -> what.get() + "voted in a later view");
      lastVote[member] = view;
    } else if (statement.type() == StatementType.DA_VOTE) {
      Violation.unless(
          view.isAfter(lastTimeout[member]), NAME, () -> what.get() + "already timed out");
      Violation.unless(
          view.isAfter(lastDaVote[member]), NAME, () -> what.get() + "sent a later DA vote");
      lastDaVote[member] = view;
    } else if (statement.type() == StatementType.TIMEOUT) {
      Violation.unless(
          view.isAfter(lastTimeout[member]), NAME, () -> what.get() + "timed out in a later view");
      for (View commit : commits(member).tailSet(signedView(statement), false)) {
        Violation.unless(
            commit.isAfter(view) || mayHaveLostLock(member, commit, view),
            NAME,
            () -> what.get() + "hides the lock of its commit vote in view " + commit);
      }
      timedOut.computeIfAbsent(view, _ -> new BitSet()).set(member);
      lastTimeout[member] = view;
    } else if (statement.type() == StatementType.COMMIT) {
      Violation.unless(
          statement.domain().hasCommitVotes(), NAME, () -> what.get() + "signed in version 1");
      Violation.unless(
          view.isAfter(lastTimeout[member]),
          NAME,
          () -> what.get() + "already timed out in view " + lastTimeout[member]);
      commits(member).add(view);
    }
  }

  private NavigableSet<View> commits(int member) {
    return commits.computeIfAbsent(member, _ -> new TreeSet<>());
  }

  /**
   * A wiped member gets the lock of its commit vote back before it times out again, unless the view
   * of that vote has a timeout certificate, and therefore no commit certificate (L5a).
   */
  private boolean mayHaveLostLock(int member, View commit, View timeout) {
    return !commit.isAfter(floor[member])
        && timeout.isAfter(commit)
        && mayCertify.test(timedOut.getOrDefault(commit, new BitSet()));
  }

  private static View signedView(Statement timeout) {
    return new View(timeout.body().toLong());
  }

  /** A timeout with the genesis certificate: all there could be when the member came in. */
  private static boolean isWithoutLock(Statement statement) {
    Statement timeout =
        Statement.timeout(statement.domain(), statement.epoch(), statement.view(), View.GENESIS);
    return statement.equals(timeout);
  }

  /** Returns whether an honest member has actually signed a statement. */
  public boolean hasSigned(int member, Statement statement) {
    if (statement.type() == StatementType.REPORT
        || statement.type() == StatementType.BLANK_REPORT) {
      return reports.contains(new Reported(member, statement));
    }
    Bytes body = signed.get(new Key(member, statement.type(), statement.view()));
    return body != null && body.equals(statement.body());
  }
}
