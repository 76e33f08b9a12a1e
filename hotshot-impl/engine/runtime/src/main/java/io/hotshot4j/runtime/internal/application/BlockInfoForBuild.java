package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.Effect;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The information that the application gets about the block that it is building. */
record BlockInfoForBuild(
    Effect.Build build,
    Membership membership,
    long timestampMillis,
    Optional<NextEpoch> end,
    Optional<List<Payload>> undecided,
    QuorumCertificate highQc,
    BuildTransactionOffer offer,
    Duration targetTime)
    implements BlockStamp {
  @Override
  public List<Transaction> withoutUndecided(Collection<Transaction> candidates) {
    return offer.admit(BlockStamp.super.withoutUndecided(candidates));
  }

  @Override
  public void reportFailure(Transaction transaction, Throwable cause) {
    offer.name(transaction, Objects.requireNonNull(cause, "cause"));
  }

  @Override
  public Proposer proposer() {
    return membership.leader(build.view());
  }

  @Override
  public List<Proposer> missedLeaders() {
    return membership.missedLeaders(build.parent().view(), build.view());
  }

  @Override
  public Optional<QuorumCertificate> certificate() {
    Leaf parent = build.parent().leaf();
    boolean isOfAncestor =
        highQc.leaf().equals(parent.commitment()) || highQc.leaf().equals(parent.parent());
    // Omits the placeholder certificate, without signers, of the block from which an epoch starts.
    return Optional.of(highQc).filter(qc -> isOfAncestor && qc.signers().size() > 0);
  }
}
