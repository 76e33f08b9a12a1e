package io.hotshot4j.core.safety;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Report;
import java.util.BitSet;
import java.util.Collection;

/**
 * Computes the highest view in which a member may have signed before it lost its safety record. To
 * sign in view v, the member, or the members that it followed, needed a certificate for view v - 1.
 * A quorum signed that certificate, so any quorum of reports includes an honest signer of it.
 */
public final class SigningFloor {
  private SigningFloor() {}

  /** Returns the view at or below which nothing may be signed. */
  public static View of(Collection<Report> reports) {
    return reports.stream().map(Report::highestView).reduce(View.GENESIS, View::max).next();
  }

  /**
   * Returns whether the network had not started when a member without a record requested these
   * reports of the other members' highest views. That holds if members with no evidence of a start
   * form a quorum together with it, because one of them would have signed, and recorded, anything
   * certified by then.
   */
  public static boolean isFounding(Committee committee, Collection<Report> reports, int self) {
    return self >= 0
        && reports.stream().allMatch(Report::knowsNoStart)
        && weight(committee, reports) + committee.member(self).stake() >= committee.quorum();
  }

  /** Returns the total stake of the reports' signers. */
  public static long weight(Committee committee, Collection<Report> reports) {
    BitSet signers = new BitSet(committee.size());
    long weight = 0;
    for (Report report : reports) {
      if (!signers.get(report.signer())) {
        signers.set(report.signer());
        weight += committee.member(report.signer()).stake();
      }
    }
    return weight;
  }
}
