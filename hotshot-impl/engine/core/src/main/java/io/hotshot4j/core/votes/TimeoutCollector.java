package io.hotshot4j.core.votes;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.VoteTally;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.rules.Thresholds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Collects verified timeouts by view, and tracks the highest view in which each member timed out.
 * It holds at most one timeout per member and view in the window.
 */
public final class TimeoutCollector {
  private final Committee committee;
  private final SigningDomain domain;
  private final Thresholds thresholds;
  private final VoteTally<Timeout> timeouts;
  private final View[] highest;

  /** Creates a collector for an epoch. */
  public TimeoutCollector(Membership membership, QuorumScheme quorums, Thresholds thresholds) {
    this.committee = membership.committee();
    this.domain = membership.domain();
    this.timeouts = new VoteTally<>(membership, quorums, Timeout::signer, Timeout::signature);
    this.thresholds = thresholds;
    this.highest = new View[committee.size()];
    Arrays.fill(highest, View.GENESIS);
  }

  /**
   * Counts a timeout.
   *
   * @return the same member's earlier, conflicting timeout for this view, if any
   */
  public Optional<Timeout> add(Timeout timeout) {
    highest[timeout.signer()] = View.max(highest[timeout.signer()], timeout.view());
    return timeouts
        .add(timeout)
        .filter(earlier -> !earlier.highQc().view().equals(timeout.highQc().view()));
  }

  /**
   * Returns the highest view such that enough members to include an honest one have timed out in it
   * or later.
   */
  public View joinable() {
    TreeMap<View, Long> weights = new TreeMap<>();
    for (int i = 0; i < highest.length; i++) {
      weights.merge(highest[i], committee.member(i).stake(), Long::sum);
    }
    long weight = 0;
    for (Map.Entry<View, Long> entry : weights.descendingMap().entrySet()) {
      weight += entry.getValue();
      if (weight >= thresholds.oneHonest()) {
        return entry.getKey();
      }
    }
    return View.GENESIS;
  }

  /** Returns the timeout certificate for a view, if its timeouts have enough stake. */
  public Optional<TimeoutCertificate> certificate(View view) {
    List<Timeout> quorum =
        timeouts.reaching(thresholds.quorum(), timeouts.matching(view, _ -> true));
    return quorum.isEmpty() ? Optional.empty() : Optional.of(assemble(quorum));
  }

  private TimeoutCertificate assemble(List<Timeout> quorum) {
    TreeMap<View, List<Timeout>> byHighQc = new TreeMap<>();
    for (Timeout timeout : quorum) {
      byHighQc.computeIfAbsent(timeout.highQc().view(), _ -> new ArrayList<>()).add(timeout);
    }
    List<TimeoutCertificate.Group> groups = new ArrayList<>();
    byHighQc.values().forEach(same -> groups.add(group(same)));
    Timeout any = quorum.getFirst();
    return new TimeoutCertificate(
        any.view(), any.epoch(), groups, byHighQc.lastEntry().getValue().getFirst().highQc());
  }

  private TimeoutCertificate.Group group(List<Timeout> same) {
    Timeout any = same.getFirst();
    return new TimeoutCertificate.Group(
        any.highQc().view(), timeouts.signers(same), timeouts.proof(same, any.statement(domain)));
  }

  /** Evicts the timeouts below a view. */
  public void forgetBelow(View view) {
    timeouts.forget(view, false);
  }

  /** Returns the number of timeouts held. */
  public int size() {
    return timeouts.size();
  }
}
