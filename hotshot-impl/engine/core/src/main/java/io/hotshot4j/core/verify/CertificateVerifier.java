package io.hotshot4j.core.verify;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.DaCommittee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.rules.Thresholds;
import java.util.Optional;

/**
 * Verifies all kinds of certificates. The signers must be distinct members of the epoch's committee
 * with enough stake, and the proof must cover exactly the domain-separated statement. The epoch's
 * root certificate is accepted by equality alone, and no certificate of another epoch is valid.
 *
 * <p>Signatures are checked last, because untrusted peers choose the input, and are skipped for
 * {@link KnownCertificates}. Thread-safe; all threads share the known certificates.
 */
public final class CertificateVerifier implements CertificateCheck {
  private final Committee committee;
  private final DaCommittee daCommittee;
  private final SigningDomain domain;
  private final QuorumCertificate root;
  private final Thresholds thresholds;
  private final QuorumScheme quorums;
  private final KnownCertificates known = new KnownCertificates();

  /** Creates a verifier for an epoch. */
  public CertificateVerifier(Membership membership, Thresholds thresholds, QuorumScheme quorums) {
    this.committee = membership.committee();
    this.daCommittee = membership.daCommittee();
    this.domain = membership.domain();
    this.root = membership.rootCertificate();
    this.thresholds = thresholds;
    this.quorums = quorums;
  }

  /** Records a certificate as valid without checking it. It must be formed from verified votes. */
  public void trust(QuorumCertificate formed) {
    known.remember(formed);
  }

  @Override
  public Optional<QuorumCertificate> verified(QuorumCertificate qc) {
    if (qc.equals(root)) {
      return Optional.of(qc);
    }
    Optional<QuorumCertificate> same = known.sameAs(qc);
    if (same.isPresent()) {
      return same;
    }
    if (!isOfMembers(qc.epoch(), qc.view(), qc.signers())
        || committee.weightOf(qc.signers()) < thresholds.quorum()
        || !quorums.isProven(committee, qc.statement(domain), qc.signers(), qc.proof())) {
      return Optional.empty();
    }
    QuorumCertificate proven = CertificateProofCopier.of(qc);
    known.remember(proven);
    return Optional.of(proven);
  }

  @Override
  public Optional<DaCertificate> verified(DaCertificate certificate) {
    Optional<DaCertificate> same = known.sameAs(certificate);
    if (same.isPresent()) {
      return same;
    }
    SignerSet signers = certificate.signers();
    if (!isOfMembers(certificate.epoch(), certificate.view(), signers)
        || !daCommittee.members().union(signers).equals(daCommittee.members())
        || daCommittee.weightOf(signers) < daCommittee.quorum()
        || !quorums.isProven(
            committee, certificate.statement(domain), signers, certificate.proof())) {
      return Optional.empty();
    }
    DaCertificate proven = CertificateProofCopier.of(certificate);
    known.remember(proven);
    return Optional.of(proven);
  }

  /**
   * Returns the certificate, or empty if it is invalid. Commit certificates come only with
   * requested blocks, so they are not cached.
   */
  @Override
  public Optional<CommitCertificate> verified(CommitCertificate certificate) {
    SignerSet signers = certificate.signers();
    return domain.hasCommitVotes()
            && isOfMembers(certificate.epoch(), certificate.view(), signers)
            && committee.weightOf(signers) >= thresholds.quorum()
            && quorums.isProven(
                committee, certificate.statement(domain), signers, certificate.proof())
        ? Optional.of(CertificateProofCopier.of(certificate))
        : Optional.empty();
  }

  /** Returns the certificate with its quorum certificate verified, or empty if it is invalid. */
  @Override
  public Optional<TimeoutCertificate> verified(TimeoutCertificate tc) {
    Optional<TimeoutCertificate> same = known.sameAs(tc);
    if (same.isPresent()) {
      return same;
    }
    Optional<QuorumCertificate> highQc = isSound(tc) ? verified(tc.highQc()) : Optional.empty();
    if (highQc.isEmpty() || !tc.groups().stream().allMatch(group -> isProven(tc, group))) {
      return Optional.empty();
    }
    TimeoutCertificate proven = CertificateProofCopier.of(tc, highQc.get());
    known.remember(proven);
    return Optional.of(proven);
  }

  /**
   * Checks everything but the signatures: the groups of signers, one for each highest-QC view that
   * was signed, are ascending, disjoint and together a quorum, and the quorum certificate is for
   * exactly the highest signed view, below the view that timed out.
   */
  private boolean isSound(TimeoutCertificate tc) {
    SignerSet all = SignerSet.NONE;
    long before = -1;
    for (TimeoutCertificate.Group group : tc.groups()) {
      if (group.highQcView().value() <= before
          || group.signers().intersects(all)
          || !isOfMembers(tc.epoch(), tc.view(), group.signers())) {
        return false;
      }
      before = group.highQcView().value();
      all = all.union(group.signers());
    }
    return committee.weightOf(all) >= thresholds.quorum()
        && tc.highQc().view().equals(tc.highestSignedView())
        && tc.view().isAfter(tc.highQc().view());
  }

  private boolean isProven(TimeoutCertificate tc, TimeoutCertificate.Group group) {
    return quorums.isProven(committee, tc.statement(domain, group), group.signers(), group.proof());
  }

  /**
   * Returns whether the certificate is for this epoch and a view after that of the block from which
   * the epoch starts, and has at least one signer and only members as signers.
   */
  private boolean isOfMembers(Epoch epoch, View view, SignerSet signers) {
    return epoch.equals(root.epoch())
        && view.isAfter(root.view())
        && signers.size() > 0
        && signers.length() <= committee.size();
  }
}
