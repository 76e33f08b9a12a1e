package io.hotshot4j.runtimesim.check;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.core.rules.Thresholds;
import io.hotshot4j.core.verify.CertificateVerifier;
import io.hotshot4j.core.verify.CommitProofVerifier;
import io.hotshot4j.sim.check.CertificateChecker;
import io.hotshot4j.sim.check.ChainChecker;
import io.hotshot4j.sim.check.SignatureChecker;
import java.util.BitSet;
import java.util.List;

/** The checkers of one epoch. They identify a member by its seat, the index in the committee. */
final class EpochWatch {
  final Membership membership;
  final ChainChecker chain;
  final SignatureChecker signatures;
  final CertificateChecker certificates;
  private final List<PublicKey> keys;
  private final BitSet tamperedSeats = new BitSet();

  /** Uses a verifier of its own, because that of the nodes may be broken. */
  EpochWatch(Membership membership, List<PublicKey> keys, QuorumScheme quorums) {
    this.membership = membership;
    this.keys = keys;
    Committee committee = membership.committee();
    var sound = new CertificateVerifier(membership, Thresholds.of(committee), quorums);
    chain = new ChainChecker(keys.size(), new CommitProofVerifier(sound));
    signatures = SignatureChecker.of(committee, new BitSet());
    certificates = new CertificateChecker(membership, tamperedSeats, signatures);
  }

  /** Returns the seat of a node, or -1. */
  int seat(int node) {
    return membership.committee().indexOf(keys.get(node)).orElse(-1);
  }

  void onTampered(int node) {
    if (seat(node) >= 0) {
      tamperedSeats.set(seat(node));
    }
  }

  void onWiped(int node) {
    if (seat(node) >= 0) {
      signatures.onWiped(seat(node));
    }
  }
}
