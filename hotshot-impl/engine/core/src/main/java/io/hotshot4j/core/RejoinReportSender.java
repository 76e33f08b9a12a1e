package io.hotshot4j.core;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import io.hotshot4j.transport.PeerId;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reports this member's latest views to members that have lost their safety record, and to named
 * future members. Each gets at most two reports a second, because a report costs a signature.
 */
final class RejoinReportSender {
  static final long MIN_INTERVAL_NANOS = 500_000_000L;

  private final ReplicaState state;
  private final Map<PeerId, Long> answered = new TreeMap<>();
  private final Set<PeerId> named = new TreeSet<>();

  /** Whether this node started without a safety record. */
  private final boolean rejoins;

  RejoinReportSender(ReplicaState state, boolean rejoins) {
    this.rejoins = rejoins;
    this.state = state;
  }

  /**
   * Sets the nodes that the application has named for the next committee, which may ask for this
   * member's latest views as members may. Replaces the previous set.
   */
  void onNamed(Collection<PeerId> peers) {
    named.clear();
    named.addAll(peers);
    answered.keySet().removeIf(peer -> !mayAsk(peer));
  }

  private boolean mayAsk(PeerId peer) {
    return named.contains(peer) || state.member(peer).isPresent();
  }

  /**
   * Sends a peer a signed report of this member's latest views, if its certificates can justify
   * those views, and returns whether it did.
   */
  boolean answer(PeerId from, Hash nonce) {
    // Do not answer if this member has a safety record but may not sign: this replica does not see
    // that record, so it could report views that are too low.
    if (state.memberIndex.isEmpty()
        || state.self.isEmpty() && !rejoins
        || state.ending.isKnown()
        || state.isSelf(from)
        || !mayAsk(from)
        || mustKeepTimeout()) {
      return false;
    }
    int requester = state.member(from).orElse(-1);
    Long last = answered.get(from);
    boolean tooSoon = last != null && state.now - last < MIN_INTERVAL_NANOS;
    Optional<UnsignedReport> report =
        tooSoon
            ? Optional.empty()
            : report(nonce, requester).filter(said -> said.draft().isPlausible());
    report.ifPresent(said -> {
      answered.put(from, state.now);
      state.attest(state.record, said, Recipients.only(from));
    });
    return report.isPresent();
  }

  /**
   * Returns whether this member must not report its latest views to a rejoining peer now: every
   * quorum needs this member, and its lock has risen since it timed out in the current view.
   * Reporting would store the new lock, and after a restart a timeout can be repeated only if it
   * names the stored lock. The view could then never end. Nor would the report let the peer help to
   * end it, because the peer may sign only above the reported views.
   */
  private boolean mustKeepTimeout() {
    return state.isInEveryQuorum()
        && state
            .record
            .lastTimeout()
            .filter(timeout -> timeout.view().equals(state.view()))
            .filter(timeout -> state.record.highQc().view().isAfter(timeout.highQcView()))
            .isPresent();
  }

  /**
   * Returns the report to sign for a requester, or empty if this member cannot give one. A member
   * without a safety record gives a blank report, until it learns that the network has started.
   */
  private Optional<UnsignedReport> report(Hash nonce, int requester) {
    int self = state.memberIndex.getAsInt();
    if (state.record.knowsNoStart()) {
      // A member with a decided block but no QC gives no report until it has a QC, because its
      // report would wrongly state that the network has not started.
      return requester < 0 || !state.knowsNoStart()
          ? Optional.empty()
          : Optional.of(UnsignedReport.blank(state.record, nonce, requester, self));
    }
    return state.self.isPresent()
        ? Optional.of(UnsignedReport.of(state.record, nonce, requester, self))
        : Optional.empty();
  }
}
