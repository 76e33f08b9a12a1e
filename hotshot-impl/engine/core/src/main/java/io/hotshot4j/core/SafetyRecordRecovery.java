package io.hotshot4j.core;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.SigningFloor;
import io.hotshot4j.core.safety.Unsigned.UnsignedTimeout;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Lets a member without a safety record start signing safely. The member cannot know its earlier
 * statements, so it asks the others for their latest views. With reports from a quorum, it signs
 * only in views that it cannot have reached before. If no member has seen the network start, the
 * network is bootstrapped. A named future member asks the current members in the same way, so it
 * has a record when its epoch begins.
 */
final class SafetyRecordRecovery {
  private static final long FIRST_REPEAT_NANOS = 1_000_000_000L;
  private static final long LONGEST_REPEAT_NANOS = 8_000_000_000L;

  /**
   * How long bootstrapping waits for members that have not replied. One of them may know that the
   * network has started, and a member that is merely late can start with the others.
   */
  private static final long BOOTSTRAP_TIMEOUT_NANOS = 3_000_000_000L;

  private final ReplicaState state;
  private final TimeoutRouting routing;
  private final RejoinReportSender reportSender;
  private final Optional<Hash> nonce;
  private final int self;

  /**
   * Whether this member may bootstrap a new network. False if it has a decided block, or is known
   * to have lost a safety record.
   */
  private final boolean mayFound;

  /**
   * The latest reply, with its highest views, of each member that has a safety record, by member
   * index.
   */
  private final TreeMap<Integer, Report> reports = new TreeMap<>();

  /** The first report of each member that had not seen the network start. */
  private final TreeMap<Integer, Report> unaware = new TreeMap<>();

  private boolean named;
  private boolean complete;
  private long askedFirst;
  private long repeatNanos = FIRST_REPEAT_NANOS;

  SafetyRecordRecovery(ReplicaState state, TimeoutRouting routing, Optional<Hash> nonce) {
    this.state = state;
    this.routing = routing;
    this.reportSender = new RejoinReportSender(state, nonce.isPresent());
    this.self = state.memberIndex.orElse(-1);
    this.mayFound =
        state.epoch().equals(Epoch.FIRST)
            && state.tree.decided().height().equals(BlockHeight.GENESIS)
            && state.record.floor().equals(View.GENESIS);
    this.nonce = nonce;
  }

  /**
   * Records the nodes that the application has named as the next committee. If this node is one of
   * them and has no safety record, it starts to ask the current members for their latest views,
   * from which it creates one.
   */
  void onNamed(Collection<PeerId> peers) {
    boolean wasOpen = isOpen();
    reportSender.onNamed(peers);
    named = peers.contains(state.config.self().toPeerId());
    if (!wasOpen) {
      repeatNanos = FIRST_REPEAT_NANOS;
      ask();
    }
  }

  /**
   * Whether this node still waits for members to report their latest views, which it needs to
   * create its safety record.
   */
  private boolean isOpen() {
    return nonce.isPresent() && !complete && (self >= 0 || named) && !state.ending.isKnown();
  }

  /**
   * Returns the progress of rejoining, or empty if this node need not rejoin or has passed its
   * signing floor, the highest view in which it may have signed before. The floor may date from an
   * earlier start, whose reports were not kept.
   */
  Optional<Homecoming> progress() {
    boolean observes =
        self < 0 || state.ending.isKnown() || nonce.isEmpty() && state.self.isEmpty();
    if (observes || state.maySign()) {
      return Optional.empty();
    }
    List<Integer> onlyUnaware = new ArrayList<>(unaware.keySet());
    onlyUnaware.removeAll(reports.keySet());
    return Optional.of(
        new Homecoming(
            new ArrayList<>(reports.keySet()),
            onlyUnaware,
            SigningFloor.weight(state.committee, reports.values()),
            quorum(),
            state.committee.totalStake() - state.committee.member(self).stake(),
            isOpen() ? Optional.empty() : Optional.of(state.record.silentUpTo())));
  }

  private long quorum() {
    return state.config.rules().thresholds().quorum();
  }

  /**
   * Asks the members for their latest views, except those that have already answered from a safety
   * record, and schedules a retry.
   */
  void ask() {
    if (!isOpen()) {
      return;
    }
    if (repeatNanos == FIRST_REPEAT_NANOS) {
      askedFirst = state.now;
      state.send(Recipients.EVERYONE, new ReportRequest(nonce.get()));
    } else {
      for (int member = 0; member < state.committee.size(); member++) {
        ask(state.peer(member));
      }
      progress().ifPresent(progress -> state.trace(new TraceEvent.ReportsAwaited(progress)));
    }
    state.setTimer(TimerKind.REPORTS, state.now + repeatNanos);
    repeatNanos = Math.min(2 * repeatNanos, LONGEST_REPEAT_NANOS);
    comeBackIfPossible();
  }

  /**
   * Asks a member that may just have connected for its latest views, unless it has already answered
   * from a safety record.
   */
  void ask(PeerId peer) {
    boolean answers =
        state.member(peer).isPresent() && !reports.containsKey(state.member(peer).getAsInt());
    if (isOpen() && answers && !state.isSelf(peer)) {
      state.send(Recipients.only(peer), new ReportRequest(nonce.get()));
    }
  }

  /**
   * Answers a peer's report request. If this member still needs that peer's report, it also asks
   * the peer again, which may have missed the earlier request.
   */
  void answer(PeerId from, Hash itsNonce) {
    boolean answered = reportSender.answer(from, itsNonce);
    if (answered && isOpen() && !unaware.containsKey(state.member(from).orElse(-1))) {
      ask(from);
    }
  }

  /**
   * Counts a member's verified report of its latest views, if it carries the nonce that this node
   * chose at startup.
   */
  void onReport(Report report) {
    if (!isOpen()
        || !report.nonce().equals(nonce.get())
        || report.requester() != self
        || report.signer() == self) {
      return;
    }
    if (report.knowsNoStart()) {
      unaware.putIfAbsent(report.signer(), report);
    }
    if (!report.blank() && reports.put(report.signer(), report) == null) {
      progress().ifPresent(progress -> state.trace(new TraceEvent.ReportsAwaited(progress)));
    }
    comeBackIfPossible();
  }

  /**
   * Bootstraps the network or rejoins it, if the reports allow that. A member that reported no sign
   * of a started network counts towards the bootstrap quorum while no certificate is known. Once
   * one is, such a member counts only if it has since reported a safety record, which shows that
   * the network started with it. The others may have lost their records in an older network, and
   * would bootstrap it a second time.
   */
  private void comeBackIfPossible() {
    boolean begun = !state.knowsNoStart();
    List<Report> founders =
        unaware.values().stream()
            .filter(report -> !begun || reports.containsKey(report.signer()))
            .toList();
    boolean allAnswered = unaware.size() == state.committee.size() - 1;
    boolean waited = state.now - askedFirst >= BOOTSTRAP_TIMEOUT_NANOS;
    boolean certain = begun ? !founders.isEmpty() : allAnswered || waited;
    if (mayFound && certain && SigningFloor.isFounding(state.committee, founders, self)) {
      View floor = SigningFloor.of(founders);
      comeBack(
          state.record.highQc().view().equals(View.GENESIS)
              ? state.record.withFoundersFloor(floor)
              : state.record.withFloor(floor),
          founders);
    } else if (SigningFloor.weight(state.committee, reports.values()) >= quorum()) {
      comeBack(state.record.withFloor(SigningFloor.of(reports.values())), reports.values());
    }
  }

  private void comeBack(SafetyRecord after, Collection<Report> because) {
    adopt(after);
    state.emit(new Effect.Return(after, List.copyOf(because)));
  }

  /**
   * Makes this the replica's safety record, and stops asking the members for their latest views.
   */
  void adopt(SafetyRecord record) {
    complete = true;
    state.cancelTimer(TimerKind.REPORTS);
    state.record = record;
  }

  /**
   * Times out at once in a view at or below the signing floor (the highest view in which this
   * member may have signed before), if this member joined before anything was certified. It may
   * sign nothing else in those views, and the others may need its timeouts.
   */
  void giveUpToFloor() {
    View view = state.view();
    if (state.self.isPresent()
        && view.isAfter(state.record.lastTimeoutView())
        && state.record.isFoundersTimeout(view)) {
      state.attest(
          state.record.withTimeout(view),
          new UnsignedTimeout(
              view,
              state.epoch(),
              self,
              state.record.highQc(),
              state.openingTc(),
              Optional.empty()),
          routing.first());
    }
  }
}
