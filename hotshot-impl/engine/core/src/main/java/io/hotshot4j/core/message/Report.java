package io.hotshot4j.core.message;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import java.util.Optional;

/**
 * The reply to a {@link ReportRequest}: the latest views in which the signer has signed. The
 * certificates prove that those views were reachable, so a faulty member cannot claim a view far in
 * the future.
 *
 * <p>A member with no evidence that the network has started replies with a blank report. It has no
 * safety record, or one that holds at most a timeout of view 1.
 *
 * @param epoch the epoch of the views
 * @param nonce the request's nonce
 * @param requester the index of the requesting member, or -1 for a node that is named as a future
 *     member
 * @param signer the index of the replying member
 * @param votedView the view of its last vote
 * @param timeoutView the view of its last timeout, or its signing floor (the highest view in which
 *     it may have signed before it rejoined) if that is higher
 * @param highQc its highest quorum certificate
 * @param highTc its highest timeout certificate, if any
 * @param signature covers all other fields, with the certificates represented by their views
 * @param blank whether the signer may have no safety record at all
 */
public record Report(
    Epoch epoch,
    Hash nonce,
    int requester,
    int signer,
    View votedView,
    View timeoutView,
    QuorumCertificate highQc,
    Optional<TimeoutCertificate> highTc,
    Signature signature,
    boolean blank)
    implements ResponseMessage {
  private static final View FIRST = View.GENESIS.next();

  /** Returns a copy with these verified certificates. */
  public Report with(QuorumCertificate qc, Optional<TimeoutCertificate> tc) {
    return new Report(
        epoch, nonce, requester, signer, votedView, timeoutView, qc, tc, signature, blank);
  }

  /** Returns a copy with this signature. */
  public Report with(Signature signed) {
    return new Report(
        epoch, nonce, requester, signer, votedView, timeoutView, highQc, highTc, signed, blank);
  }

  /** Returns the highest view in the report. */
  public View highestView() {
    return View.max(View.max(votedView, timeoutView), certifiedView());
  }

  /** Returns the view of the highest certificate. */
  public View certifiedView() {
    return View.max(highQc.view(), highTcView());
  }

  /**
   * Returns whether the certificates justify the reported views, which may be at most one above a
   * certificate's. A member that joined a view on others' timeouts alone waits for a certificate
   * before it reports.
   */
  public boolean isPlausible() {
    return blank
        ? knowsNoStart() && highTc.isEmpty()
        : highestView().value() - certifiedView().value() <= 1;
  }

  /**
   * Returns whether the report has no evidence that the network has started: no vote, no
   * certificate except a timeout certificate for view 1, and no later timeout.
   */
  public boolean knowsNoStart() {
    return votedView.equals(View.GENESIS)
        && highQc.view().equals(View.GENESIS)
        && !View.max(timeoutView, highTcView()).isAfter(FIRST);
  }

  private View highTcView() {
    return highTc.map(TimeoutCertificate::view).orElse(View.GENESIS);
  }

  /** Returns the signed statement. */
  public Statement statement(SigningDomain domain) {
    if (blank) {
      return Statement.blankReport(domain, epoch, nonce, requester, timeoutView);
    }
    return Statement.report(
        domain, epoch, nonce, requester, votedView, timeoutView, highQc.view(), highTcView());
  }
}
