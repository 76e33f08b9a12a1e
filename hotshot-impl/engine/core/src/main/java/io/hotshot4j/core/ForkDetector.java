package io.hotshot4j.core;

import io.hotshot4j.api.ForkEvidence;
import io.hotshot4j.api.ForkEvidence.Accusation;
import io.hotshot4j.api.ForkEvidence.BrokenCommit;
import io.hotshot4j.api.ForkEvidence.DoubleCertificate;
import io.hotshot4j.api.ForkEvidence.ForgottenLock;
import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.tree.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Detects forks, which need at least a third of the stake to be faulty. A fork is two certified
 * blocks in one view, or a certified block that does not descend from the decided block although
 * its view is later than that of the last directly decided one. The replica then stops, with
 * evidence against the faulty members.
 */
final class ForkDetector {
  /** The number of views whose certificates are kept. */
  static final int VIEWS = 256;

  private final ReplicaState state;
  private final TreeMap<View, QuorumCertificate> certificates = new TreeMap<>();
  private final TreeMap<View, TimeoutCertificate> timeouts = new TreeMap<>();
  private Optional<CommitProof> commit = Optional.empty();

  ForkDetector(ReplicaState state) {
    this.state = state;
  }

  /** Records a verified certificate, and stops the replica if it conflicts with another. */
  void onCertificate(QuorumCertificate qc) {
    QuorumCertificate known = certificates.putIfAbsent(qc.view(), qc);
    if (known != null && !known.leaf().equals(qc.leaf())) {
      throw new ForkException(
          new ForkEvidence(
              "two blocks of view " + qc.view() + " are certified",
              List.of(new DoubleCertificate(known, qc))));
    }
    if (known == null && commit.isPresent() && commit.get().child().view().equals(qc.view())) {
      commit.get().commitCertificate().ifPresent(this::compare);
    }
    if (certificates.size() > VIEWS) {
      certificates.pollFirstEntry();
    }
  }

  /**
   * Stops the replica if the known QC for a commit certificate's view is for another leaf. These
   * two certificates alone prove no member faulty, because an honest member may vote for one leaf
   * and then learn the QC of the other.
   */
  void compare(CommitCertificate commits) {
    QuorumCertificate known = certificates.get(commits.view());
    if (known != null && !known.leaf().equals(commits.leaf())) {
      throw fork("the " + commits + " conflicts with the " + known);
    }
  }

  /**
   * Records a verified timeout certificate. For each view, keeps the one whose highest signed QC
   * view is lowest, because that is the best evidence after a fork.
   */
  void onCertificate(TimeoutCertificate tc) {
    timeouts.merge(
        tc.view(),
        tc,
        (known, other) ->
            known.highestSignedView().isAfter(other.highestSignedView()) ? other : known);
    if (timeouts.size() > VIEWS) {
      timeouts.pollFirstEntry();
    }
  }

  /** Remembers the proof of the last decided block. */
  void onDecided(CommitProof proof) {
    commit = Optional.of(proof);
  }

  /** Stops the replica if a certified block conflicts with the decided one. */
  void check() {
    Optional<Entry> conflict = state.tree.conflict();
    if (conflict.isPresent()) {
      throw fork(
          conflict.get() + " is certified but does not descend from " + state.tree.decided());
    }
  }

  /** Returns the exception that stops the replica, with the evidence of the fork. */
  ForkException fork(String what) {
    return fork(what, List.of());
  }

  /**
   * Returns the exception that stops the replica after a fork. Its evidence also draws on the given
   * proofs of final blocks that this replica has not decided.
   */
  ForkException fork(String what, List<CommitProof> undecided) {
    List<Accusation> accusations = new ArrayList<>();
    commit.ifPresent(proof -> accuse(proof, accusations));
    for (Entry entry : state.tree.entries()) {
      Optional<Leaf> parent =
          state.tree.find(entry.block().leaf().parent()).map(known -> known.block().leaf());
      if (parent.isPresent() && entry.certificate().isPresent()) {
        accuse(
            entry.block().view(),
            tc ->
                new ForgottenLock(
                    parent.get(), entry.block().leaf(), entry.certificate().get(), tc),
            accusations);
      }
    }
    undecided.forEach(proof -> accuse(proof, accusations));
    return new ForkException(new ForkEvidence(what, accusations));
  }

  private void accuse(CommitProof proof, List<Accusation> accusations) {
    Optional<CommitCertificate> commits = proof.commitCertificate();
    accuse(
        proof.child().view(),
        tc ->
            commits.isPresent()
                ? new BrokenCommit(commits.get(), tc)
                : new ForgottenLock(proof.directlyDecided(), proof.child(), proof.childQc(), tc),
        accusations);
  }

  private void accuse(
      View from, Function<TimeoutCertificate, Accusation> charge, List<Accusation> accusations) {
    for (TimeoutCertificate tc : timeouts.tailMap(from, true).values()) {
      Accusation accusation = charge.apply(tc);
      if (accusation.culprits().size() > 0 && !accusations.contains(accusation)) {
        accusations.add(accusation);
      }
    }
  }
}
