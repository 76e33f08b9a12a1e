package io.hotshot4j.light;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.View;

/** Verifies that blocks are final, given a network's genesis and signature scheme. */
public final class FinalityVerifier {
  private final Committee committee;
  private final SigningDomain domain;
  private final Leaf genesis;
  private final QuorumScheme quorums;

  /** Creates a verifier for one network. */
  public FinalityVerifier(Genesis genesis, QuorumScheme quorums) {
    this.committee = genesis.committee();
    this.domain = genesis.domain();
    this.genesis = genesis.block().leaf();
    this.quorums = quorums;
  }

  /** Returns whether this is the genesis leaf, which is final by definition. */
  public boolean isGenesis(Leaf leaf) {
    return leaf.equals(genesis);
  }

  /** Returns whether the proof shows that the leaf is final. */
  public boolean isFinal(Leaf leaf, CommitProof proof) {
    return proof.isAbout(leaf.commitment()) && proof.isLinked() && isCertified(proof.childQc());
  }

  /** Returns whether the proofs show that the leaf is an ancestor of a final block. */
  public boolean isFinal(Leaf leaf, BlockProof below, Block newer, CommitProof proof) {
    return below.verify(leaf, newer) && isFinal(newer.leaf(), proof);
  }

  private boolean isCertified(QuorumCertificate certificate) {
    return certificate.epoch().equals(Epoch.FIRST)
        && certificate.view().isAfter(View.GENESIS)
        && quorums.isProven(
            committee, certificate.statement(domain), certificate.signers(), certificate.proof())
        && committee.weightOf(certificate.signers()) >= committee.quorum();
  }
}
