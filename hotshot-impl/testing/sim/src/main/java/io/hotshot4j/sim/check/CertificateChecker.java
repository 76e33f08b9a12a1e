package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.DaCommittee;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.sim.kit.Violation;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

/**
 * I-6: every certificate that an honest node accepts has enough weight. Its honest signers are
 * checked against what their keys actually signed, not against the certificate's proof.
 */
public final class CertificateChecker {
  private static final String NAME = "I-6 certificates";

  private final Committee committee;
  private final DaCommittee daCommittee;
  private final SigningDomain domain;
  private final QuorumCertificate root;
  private final BitSet byzantine;
  private final SignatureChecker signatures;
  private final Set<QuorumCertificate> seen = new HashSet<>();
  private final Set<DaCertificate> seenDa = new HashSet<>();
  private final Set<TimeoutCertificate> seenTcs = new HashSet<>();

  /** Creates a checker for one epoch. Both other arguments go by the index in its committee. */
  public CertificateChecker(Membership membership, BitSet byzantine, SignatureChecker signatures) {
    this.committee = membership.committee();
    this.daCommittee = membership.daCommittee();
    this.domain = membership.domain();
    this.root = membership.rootCertificate();
    this.byzantine = byzantine;
    this.signatures = signatures;
  }

  public void onBelieved(QuorumCertificate qc) {
    if (!qc.equals(root) && seen.add(qc)) {
      checkSigners(qc.statement(domain), qc.signers(), qc);
      checkWeight(qc.signers(), qc);
    }
  }

  /** Checks the certificate of a proof of either form. */
  public void onBelieved(CommitProof proof) {
    proof.quorumCertificate().ifPresent(this::onBelieved);
    proof.commitCertificate().ifPresent(this::checkCommits);
  }

  private void checkCommits(CommitCertificate commits) {
    Violation.unless(domain.hasCommitVotes(), NAME, () -> commits + " counts in version 1");
    checkSigners(commits.statement(domain), commits.signers(), commits);
    checkWeight(commits.signers(), commits);
  }

  public void onBelieved(TimeoutCertificate tc) {
    if (seenTcs.add(tc)) {
      tc.groups().forEach(group -> checkSigners(tc.statement(domain, group), group.signers(), tc));
      checkWeight(tc.signers(), tc);
      Violation.unless(
          tc.highQc().view().equals(tc.highestSignedView()), NAME, () -> tc + " has the wrong QC");
      onBelieved(tc.highQc());
    }
  }

  public void onBelieved(DaCertificate certificate) {
    if (seenDa.add(certificate)) {
      checkSigners(certificate.statement(domain), certificate.signers(), certificate);
      Violation.unless(
          daCommittee.weightOf(certificate.signers()) >= daCommittee.quorum(),
          NAME,
          () -> certificate + " has weight " + daCommittee.weightOf(certificate.signers()));
    }
  }

  private void checkSigners(Statement statement, SignerSet signers, Object what) {
    Violation.unless(
        statement.epoch().equals(root.epoch()),
        NAME,
        () -> what + " of epoch " + statement.epoch() + " counts in epoch " + root.epoch());
    for (int signer : signers.indices()) {
      Violation.unless(
          byzantine.get(signer) || signatures.hasSigned(signer, statement),
          NAME,
          () -> what + " names member " + signer + ", which never signed it");
    }
  }

  private void checkWeight(SignerSet signers, Object what) {
    Violation.unless(
        committee.weightOf(signers) >= committee.quorum(),
        NAME,
        () -> what + " has weight " + committee.weightOf(signers));
  }
}
