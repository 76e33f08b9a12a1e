package io.hotshot4j.core.verify;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import java.util.ArrayList;
import java.util.List;

/**
 * Copies the proofs of certificates. A decoded proof is a slice of its frame, so keeping the
 * certificate would retain the frame, which may hold megabytes of blocks.
 */
final class CertificateProofCopier {
  private CertificateProofCopier() {}

  static QuorumCertificate of(QuorumCertificate qc) {
    return new QuorumCertificate(qc.leaf(), qc.view(), qc.epoch(), qc.signers(), copy(qc.proof()));
  }

  static CommitCertificate of(CommitCertificate commits) {
    return new CommitCertificate(
        commits.leaf(), commits.view(), commits.epoch(), commits.signers(), copy(commits.proof()));
  }

  static DaCertificate of(DaCertificate certificate) {
    return new DaCertificate(
        certificate.payload(),
        certificate.vid(),
        certificate.view(),
        certificate.epoch(),
        certificate.signers(),
        copy(certificate.proof()));
  }

  /**
   * Returns a timeout certificate with copied proofs, and with the equivalent {@code highQc} in
   * place of its quorum certificate.
   */
  static TimeoutCertificate of(TimeoutCertificate tc, QuorumCertificate highQc) {
    List<TimeoutCertificate.Group> groups = new ArrayList<>();
    for (TimeoutCertificate.Group group : tc.groups()) {
      groups.add(
          new TimeoutCertificate.Group(group.highQcView(), group.signers(), copy(group.proof())));
    }
    return new TimeoutCertificate(tc.view(), tc.epoch(), groups, highQc);
  }

  private static Bytes copy(Bytes proof) {
    return Bytes.wrap(proof.toByteArray());
  }
}
