package io.hotshot4j.api.crypto;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Follows a network's committees from its genesis. Each {@linkplain #add added} epoch end (an
 * epoch's last block with its finality proof) is verified against the committee that the previous
 * end declared. Thread-safe; reads do not lock.
 */
public final class Epochs implements EpochHistory {
  private final QuorumScheme quorums;
  private final int highestVersion;
  private final Function<Leaf, Optional<Leaf>> parents;

  // The last block of each finished epoch, with its proof. Written while holding this object's
  // lock, and before the next epoch's membership, which that block declares, is added.
  private final List<EpochEnd> ends;
  private final List<Membership> memberships;

  /** Starts with the first epoch of a network. */
  public Epochs(Genesis genesis, QuorumScheme quorums) {
    this(genesis, quorums, SigningDomain.highestVersion());
  }

  /** Starts with the first epoch, and verifies no epoch above the given protocol version. */
  public Epochs(Genesis genesis, QuorumScheme quorums, int highestVersion) {
    this.quorums = quorums;
    this.highestVersion = highestVersion;
    parents = _ -> Optional.empty();
    ends = new CopyOnWriteArrayList<>();
    memberships = new CopyOnWriteArrayList<>(List.of(Membership.of(genesis)));
  }

  private Epochs(Epochs shared, Function<Leaf, Optional<Leaf>> parents) {
    this.parents = parents;
    quorums = shared.quorums;
    highestVersion = shared.highestVersion;
    ends = shared.ends;
    memberships = shared.memberships;
  }

  /**
   * Returns a view of this history that finds the parent of a leaf with the given function, for the
   * queries that need a block's parent. The view also shows epochs that are added later.
   */
  public EpochHistory withParents(Function<Leaf, Optional<Leaf>> finder) {
    return new Epochs(this, finder);
  }

  /**
   * Adds the end of the latest epoch: its last block and finality proof, which is verified. An end
   * that is already known is accepted and changes nothing.
   *
   * @return why the end was not added, or empty if it is part of the history now
   */
  public synchronized Optional<String> add(EpochEnd end) {
    if (end(end.epoch()).filter(known -> known.block().equals(end.block())).isPresent()) {
      return Optional.empty();
    }
    Optional<String> objection = objectionTo(end);
    if (objection.isEmpty()) {
      addVerified(end);
    }
    return objection;
  }

  /**
   * Adds the last block of the latest epoch without verifying its finality proof, for example from
   * trusted storage.
   *
   * @throws IllegalArgumentException if it is the end of another epoch
   */
  public synchronized void addVerified(EpochEnd end) {
    Membership next = latest().next(end.block());
    ends.add(end);
    memberships.add(next);
  }

  /**
   * Returns why the given block and finality proof do not validly end the latest epoch, or empty if
   * they do.
   */
  public Optional<String> objectionTo(EpochEnd end) {
    return objectionTo(latest(), end);
  }

  /**
   * Returns why the given block and finality proof do not validly end the given epoch, or empty if
   * they do. For verifiers that keep only their latest epoch instead of adding the ends to this
   * history.
   */
  public Optional<String> objectionTo(Membership latest, EpochEnd end) {
    if (!end.epoch().equals(latest.epoch())) {
      return Optional.of(
          "it ends epoch %s, but the latest known epoch is %s"
              .formatted(end.epoch(), latest.epoch()));
    }
    if (!end.isLinked()) {
      return Optional.of("its closing leaves do not prove that the block is final");
    }
    return objectionTo(latest, end.block().leaf(), () -> isCertified(latest, end.certificate()))
        .or(() -> latest.objectionTo(end.next()))
        .or(() -> latest.limits().objectionTo(end.block().header()));
  }

  @Override
  public Optional<String> objectionTo(CommitProof proof) {
    if (!proof.isLinked()) {
      return Optional.of("its leaves do not prove that the block is final");
    }
    Leaf subject = proof.subject();
    Optional<Membership> membership = membership(subject.epoch());
    if (membership.isEmpty()) {
      return Optional.of(
          "it is from epoch %s, but the latest known epoch is %s"
              .formatted(subject.epoch(), latest().epoch()));
    }
    Optional<Leaf> last = end(subject.epoch()).map(end -> end.block().leaf());
    if (last.isPresent() && !last.get().equals(subject) && !isBelow(subject, last.get())) {
      return Optional.of(
          "epoch %s ended with another block at height %s"
              .formatted(subject.epoch(), last.get().height()));
    }
    if (proof.commitCertificate().isPresent()) {
      if (!membership.get().domain().hasCommitVotes()) {
        return Optional.of(
            "it has commit votes, but epoch %s uses protocol version %d"
                .formatted(subject.epoch(), membership.get().protocolVersion()));
      }
      if (last.isPresent() && !isBelow(proof.directlyDecided(), last.get())) {
        return Optional.of("its commit votes are not for a block below the end of its epoch");
      }
    }
    return objectionTo(membership.get(), subject, () -> isCertified(proof));
  }

  @Override
  public Optional<String> objectionTo(QuorumCertificate certificate, Leaf block) {
    if (!certificate.epoch().equals(block.epoch()) || !isCertified(certificate)) {
      return Optional.of("the certificate is not from a quorum of epoch " + block.epoch());
    }
    Hash leaf = certificate.leaf();
    return leaf.equals(block.parent()) || leaf.equals(parentOf(block).parent())
        ? Optional.empty()
        : Optional.of("the certificate is for neither of the two preceding blocks");
  }

  private Optional<String> objectionTo(
      Membership membership, Leaf subject, BooleanSupplier certified) {
    if (!supports(membership)) {
      return Optional.of(
          "epoch %s uses protocol version %d, which needs a newer release"
              .formatted(membership.epoch(), membership.protocolVersion()));
    }
    if (!isBelow(membership.root().leaf(), subject)) {
      return Optional.of(
          "epoch %s begins above height %s"
              .formatted(membership.epoch(), membership.root().height()));
    }
    return certified.getAsBoolean()
        ? Optional.empty()
        : Optional.of(
            "its certificate is not from a quorum of epoch "
                + membership.epoch()
                + schemeHint(membership));
  }

  /**
   * Returns a hint for the error message if the committee's keys are not Ed25519 keys, or else an
   * empty string. Most verifiers default to Ed25519, and then reject every certificate of another
   * scheme.
   */
  private static String schemeHint(Membership membership) {
    return membership.committee().member(0).key().encoded().length() == 32
        ? ""
        : ", or this verifier lacks the network's signature scheme, which is not Ed25519";
  }

  private static boolean isBelow(Leaf lower, Leaf higher) {
    return higher.height().isAfter(lower.height()) && higher.view().isAfter(lower.view());
  }

  /** Returns whether a quorum of a known, supported epoch has signed this certificate. */
  public boolean isCertified(QuorumCertificate qc) {
    return membership(qc.epoch())
        .filter(each -> supports(each) && isCertified(each, qc))
        .isPresent();
  }

  /**
   * Returns whether a quorum of a known, supported epoch has signed the proof's certificate: its
   * commit certificate if it has one, or else the quorum certificate of the decided leaf's child.
   * The leaves are not checked.
   */
  public boolean isCertified(CommitProof proof) {
    return proof
        .commitCertificate()
        .map(this::isCertified)
        .orElseGet(() -> isCertified(proof.childQc()));
  }

  private boolean isCertified(CommitCertificate commits) {
    return membership(commits.epoch())
        .filter(each -> supports(each) && each.domain().hasCommitVotes())
        .filter(each ->
            isSigned(each, commits.statement(each.domain()), commits.signers(), commits.proof()))
        .isPresent();
  }

  private boolean isCertified(Membership membership, QuorumCertificate qc) {
    return isSigned(membership, qc.statement(membership.domain()), qc.signers(), qc.proof());
  }

  private boolean isSigned(
      Membership membership, Statement statement, SignerSet signers, Bytes proof) {
    Committee committee = membership.committee();
    return statement.view().isAfter(membership.root().view())
        && signers.length() <= committee.size()
        && committee.weightOf(signers) >= committee.quorum()
        && quorums.isProven(committee, statement, signers, proof);
  }

  /**
   * Returns whether this release implements the protocol version and certificate scheme of an
   * epoch.
   */
  public boolean supports(Membership membership) {
    return membership.protocolVersion() <= highestVersion
        && membership.root().header().end().map(NextEpoch::hasKnownScheme).orElse(true);
  }

  @Override
  public Membership latest() {
    return memberships.getLast();
  }

  @Override
  public Optional<Membership> membership(Epoch epoch) {
    return element(memberships, epoch);
  }

  @Override
  public Optional<EpochEnd> end(Epoch epoch) {
    return element(ends, epoch);
  }

  private static <T> Optional<T> element(List<T> byEpoch, Epoch epoch) {
    long index = epoch.value() - Epoch.FIRST.value();
    return index >= 0 && index < byEpoch.size()
        ? Optional.of(byEpoch.get((int) index))
        : Optional.empty();
  }

  @Override
  public Membership at(BlockHeight height) {
    int low = 0;
    int high = memberships.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (height.isAfter(memberships.get(middle).root().height())) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return memberships.get(low);
  }

  @Override
  public List<EpochEnd> ends(Epoch from, int most) {
    List<EpochEnd> found = new ArrayList<>();
    for (Optional<EpochEnd> next = end(from);
        next.isPresent() && found.size() < most;
        next = end(next.get().epoch().next())) {
      found.add(next.get());
    }
    return found;
  }

  @Override
  public Proposer leader(Epoch epoch, View view) {
    return known(epoch).leader(view);
  }

  @Override
  public List<Proposer> missedLeaders(Leaf block) {
    return known(block.epoch()).missedLeaders(parentOf(block).view(), block.view());
  }

  private Leaf parentOf(Leaf block) {
    return Optional.of(known(block.epoch()).root().leaf())
        .filter(block::isChildOf)
        .or(() -> parents.apply(block).filter(block::isChildOf))
        .orElseThrow(() ->
            new IllegalStateException(
                ("the parent of the block at height %s is not available; if the node's log is damaged,"
                        + " restore it from a backup, or start with an empty one")
                    .formatted(block.height())));
  }

  private Membership known(Epoch epoch) {
    return membership(epoch)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "epoch " + epoch + " is not known; the latest is " + latest().epoch()));
  }
}
