package io.hotshot4j.core.verify;

import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import java.util.Optional;

/**
 * Caches the valid certificates of the latest views, so that each is verified once.
 *
 * <p>Only certificates signed by a quorum are added, and only later views evict earlier ones, so
 * replaying old certificates cannot evict a useful one. The cache holds {@link #QUORUM_VIEWS}
 * quorum certificates and a few of the other kinds, at 64 bytes per signer.
 */
public final class KnownCertificates {
  /**
   * The number of views whose quorum certificates are cached. It matches the fork detector, which
   * holds the same certificates.
   */
  static final int QUORUM_VIEWS = 256;

  /**
   * The number of views whose timeout certificates and DA certificates are cached. It is small,
   * because they are obsolete once their view has ended.
   */
  static final int OTHER_VIEWS = 8;

  private final LatestViewsCache<QuorumCertificate> quorums = new LatestViewsCache<>(QUORUM_VIEWS);
  private final LatestViewsCache<TimeoutCertificate> timeouts = new LatestViewsCache<>(OTHER_VIEWS);
  private final LatestViewsCache<DaCertificate> available = new LatestViewsCache<>(OTHER_VIEWS);

  /** Adds a certificate that is known to be valid. */
  public void remember(QuorumCertificate qc) {
    quorums.add(qc.view(), qc, qc::certifiesSameAs);
  }

  /** Remembers a certificate known to be valid, with the quorum certificate in it. */
  void remember(TimeoutCertificate tc) {
    timeouts.add(tc.view(), tc, known -> isSame(known, tc));
  }

  /** Remembers a certificate known to be valid. */
  void remember(DaCertificate certificate) {
    available.add(certificate.view(), certificate, certificate::equals);
  }

  /**
   * Returns a valid certificate for the same statement, if known, regardless of signers. The caller
   * uses it in place of {@code qc}, whose proof is neither verified nor forwarded.
   */
  public Optional<QuorumCertificate> sameAs(QuorumCertificate qc) {
    return quorums.find(qc.view(), qc::certifiesSameAs);
  }

  /** A valid certificate with the same signers and signatures, if there is one. */
  Optional<TimeoutCertificate> sameAs(TimeoutCertificate tc) {
    return timeouts.find(tc.view(), known -> isSame(known, tc));
  }

  /** Returns an equal certificate, if one is known to be valid. */
  Optional<DaCertificate> sameAs(DaCertificate certificate) {
    return available.find(certificate.view(), certificate::equals);
  }

  /** Compares two timeout certificates, ignoring the signers of their quorum certificates. */
  private static boolean isSame(TimeoutCertificate one, TimeoutCertificate other) {
    return one.view().equals(other.view())
        && one.epoch().equals(other.epoch())
        && one.highQc().certifiesSameAs(other.highQc())
        && one.groups().equals(other.groups());
  }
}
