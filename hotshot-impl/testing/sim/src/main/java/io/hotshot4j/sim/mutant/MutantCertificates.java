package io.hotshot4j.sim.mutant;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.rules.Thresholds;
import io.hotshot4j.core.verify.CertificateCheck;
import io.hotshot4j.core.verify.CertificateVerifier;
import java.util.Optional;

/** A certificate verifier that skips the check, if any, that the mutant disables. */
public final class MutantCertificates implements CertificateCheck {
  private final Mutant mutant;
  private final CertificateVerifier sound;
  private final Membership membership;
  private final Thresholds thresholds;
  private final QuorumScheme quorums;

  /** Creates a verifier for one epoch. */
  public MutantCertificates(
      Mutant mutant, Membership membership, Thresholds thresholds, QuorumScheme quorums) {
    this.mutant = mutant;
    this.sound = new CertificateVerifier(membership, thresholds, quorums);
    this.membership = membership;
    this.thresholds = thresholds;
    this.quorums = quorums;
  }

  @Override
  public Optional<QuorumCertificate> verified(QuorumCertificate qc) {
    return mutant == Mutant.GENESIS_ALWAYS_VALID && qc.view().equals(View.GENESIS)
            || mutant == Mutant.OLD_CERTIFICATES_COUNT
                && qc.epoch().next().equals(membership.epoch())
        ? Optional.of(qc)
        : sound.verified(qc);
  }

  @Override
  public Optional<TimeoutCertificate> verified(TimeoutCertificate tc) {
    Optional<TimeoutCertificate> verdict = sound.verified(tc);
    boolean tolerant =
        mutant == Mutant.SIGNER_COUNTED_TWICE || mutant == Mutant.TC_JUSTIFICATION_UNCHECKED;
    return verdict.isEmpty() && tolerant && isGoodEnough(tc) ? Optional.of(tc) : verdict;
  }

  @Override
  public Optional<DaCertificate> verified(DaCertificate certificate) {
    return sound.verified(certificate);
  }

  @Override
  public Optional<CommitCertificate> verified(CommitCertificate certificate) {
    return sound.verified(certificate);
  }

  /** Everything but the test that is missing. */
  private boolean isGoodEnough(TimeoutCertificate tc) {
    long weight = 0;
    SignerSet all = SignerSet.NONE;
    for (TimeoutCertificate.Group group : tc.groups()) {
      if (group.signers().length() > membership.committee().size()
          || !quorums.verify(
              membership.committee(),
              tc.statement(membership.domain(), group),
              group.signers(),
              group.proof())) {
        return false;
      }
      weight += membership.committee().weightOf(group.signers());
      all = all.union(group.signers());
    }
    if (mutant == Mutant.TC_JUSTIFICATION_UNCHECKED) {
      weight = membership.committee().weightOf(all);
    }
    return weight >= thresholds.quorum()
        && tc.view().isAfter(tc.highQc().view())
        && (mutant == Mutant.TC_JUSTIFICATION_UNCHECKED
            || tc.highQc().view().equals(tc.highestSignedView()))
        && sound.verified(tc.highQc()).isPresent();
  }
}
