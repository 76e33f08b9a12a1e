package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.ViewMessage;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Removes obsolete certificates from messages before their signatures are verified. Attached
 * certificates are not covered by a message's signature, so any peer can replay any number of them.
 *
 * <p>A certificate is old if the replica already has its information, or would discard it at once.
 * The replica keeps the certificates of {@link #VIEWS} views, to detect forks and own signatures
 * that its record lacks. A quorum certificate is never old until its block is decided, since the
 * block may have arrived after it, or while it would raise the lock; nor is a timeout certificate
 * until its view is over. One thread.
 */
final class ObsoleteCertificateFilter {
  /** The number of views whose certificates the replica keeps. */
  static final int VIEWS = 256;

  /**
   * A summary of the timeout certificates that the replica has received for one view.
   *
   * @param highQcView the lowest QC view that any of them requires
   * @param signers the signers of all of them
   */
  private record TimedOutView(View highQcView, SignerSet signers) {
    static TimedOutView of(TimeoutCertificate tc) {
      return new TimedOutView(tc.highestSignedView(), tc.signers());
    }

    TimedOutView and(TimedOutView other) {
      return new TimedOutView(
          highQcView.isAfter(other.highQcView) ? other.highQcView : highQcView,
          signers.union(other.signers));
    }
  }

  private final TreeMap<View, Hash> certified = new TreeMap<>();
  private final TreeMap<View, TimedOutView> timedOut = new TreeMap<>();

  /** Returns the message without its obsolete certificates, or empty if nothing useful remains. */
  Optional<Message> leaveOut(Message message, ReplicaConsensusPosition progress) {
    return switch (message) {
      case Certificates pair -> {
        Optional<TimeoutCertificate> tc = notOld(pair.highTc(), pair.highQc(), progress);
        yield tc.isEmpty() && isOld(pair.highQc(), progress)
            ? Optional.empty()
            : Optional.of(new Certificates(pair.highQc(), tc));
      }
      case Timeout timeout ->
          Optional.of(
              new Timeout(
                  timeout.view(),
                  timeout.epoch(),
                  timeout.signer(),
                  timeout.highQc(),
                  notOld(timeout.timeoutCertificate(), timeout.highQc(), progress),
                  timeout.vote(),
                  timeout.signature()));
      case Proposal proposal -> leaveOut(proposal, progress);
      case ViewMessage _, PayloadMessage _, RequestMessage _, ResponseMessage _ ->
          Optional.of(message);
    };
  }

  /**
   * Returns a proposal without its obsolete certificates, or empty if nothing useful remains. The
   * certificates that justify it, of its parent and of the previous view, are always kept.
   */
  private Optional<Message> leaveOut(Proposal proposal, ReplicaConsensusPosition progress) {
    QuorumCertificate justify = proposal.justify();
    Optional<TimeoutCertificate> tc = proposal.timeoutCertificate();
    if (tc.isPresent() && !proposal.view().follows(tc.get().view())) {
      tc = notOld(tc, justify, progress);
    }
    boolean justified = justify.leaf().equals(proposal.block().leaf().parent());
    return !justified && tc.isEmpty() && isOld(justify, progress)
        ? Optional.empty()
        : Optional.of(
            new Proposal(proposal.view(), proposal.block(), justify, tc, proposal.signature()));
  }

  /** Records the certificates of a verified message that goes to the replica. */
  void onTold(Message message) {
    switch (message) {
      case Certificates pair -> told(pair.highQc(), pair.highTc());
      case Timeout timeout -> told(timeout.highQc(), timeout.timeoutCertificate());
      case Proposal proposal -> told(proposal.justify(), proposal.timeoutCertificate());
      case ViewMessage _, PayloadMessage _, RequestMessage _, ResponseMessage _ -> {}
    }
  }

  private void told(QuorumCertificate qc, Optional<TimeoutCertificate> tc) {
    told(qc);
    if (tc.isPresent()) {
      told(tc.get().highQc());
      timedOut.merge(tc.get().view(), TimedOutView.of(tc.get()), TimedOutView::and);
      trim(timedOut);
    }
  }

  private void told(QuorumCertificate qc) {
    certified.putIfAbsent(qc.view(), qc.leaf());
    trim(certified);
  }

  private static void trim(TreeMap<View, ?> byView) {
    if (byView.size() > VIEWS) {
      byView.pollFirstEntry();
    }
  }

  private boolean isOld(QuorumCertificate qc, ReplicaConsensusPosition progress) {
    Hash known = certified.get(qc.view());
    return !qc.view().isAfter(progress.decided())
        && !qc.view().isAfter(progress.highQc())
        && (known == null
            ? isForgotten(certified, qc.view(), progress.decided())
            : known.equals(qc.leaf()));
  }

  /**
   * Returns the timeout certificate unless it is obsolete. {@code beside} is the quorum certificate
   * that stays in the same message, so an equivalent one inside the timeout certificate is nothing
   * new.
   */
  private Optional<TimeoutCertificate> notOld(
      Optional<TimeoutCertificate> tc,
      QuorumCertificate beside,
      ReplicaConsensusPosition progress) {
    return tc.filter(some ->
        !progress.view().isAfter(some.view())
            || !isTold(some, progress)
            || !some.highQc().certifiesSameAs(beside) && !isOld(some.highQc(), progress));
  }

  private boolean isTold(TimeoutCertificate tc, ReplicaConsensusPosition progress) {
    TimedOutView known = timedOut.get(tc.view());
    return known == null
        ? isForgotten(timedOut, tc.view(), progress.decided())
        : known.and(TimedOutView.of(tc)).equals(known);
  }

  /** Returns whether a view is below all recorded ones, and too old for the replica to keep. */
  private static boolean isForgotten(TreeMap<View, ?> byView, View view, View decided) {
    return (byView.isEmpty() || byView.firstKey().isAfter(view))
        && (byView.size() == VIEWS || decided.value() - view.value() >= VIEWS);
  }
}
