package io.hotshot4j.examples.stake;

import io.hotshot4j.api.crypto.*;
import io.hotshot4j.api.types.*;
import java.util.*;

/** The stakes and rewards after a block. Only a fresh copy is changed. */
final class Ledger {
  final Map<PublicKey, Long> stakes = new LinkedHashMap<>();
  final Map<PublicKey, Long> rewards = new TreeMap<>();
  Leaf last;
  private final EpochHistory epochs;
  private final Verifier verifier;
  private long rewardedView;
  private long pardonedView;

  Ledger(EpochHistory epochs, Verifier verifier) {
    this.epochs = epochs;
    this.verifier = verifier;
    last = epochs.latest().genesis().block().leaf();
  }

  /** Returns a copy for executing the block of a view. */
  Ledger copy(View view) {
    Ledger copy = new Ledger(epochs, verifier);
    copy.stakes.putAll(stakes);
    copy.rewards.putAll(rewards);
    copy.last = last;
    copy.rewardedView = rewardedView;
    // Views jump at a recovery from backups, in which honest members may have voted twice.
    copy.pardonedView = view.value() - last.view().value() > 1_000 ? view.value() : pardonedView;
    return copy;
  }

  Ledger after(Block block, Payload payload) throws DecodeException {
    Ledger next = copy(block.view());
    next.last = block.leaf();
    var header = new CanonicalReader(block.header().application());
    // snippet:rewards
    var votes = Optional.ofNullable(header.remaining() > 0 ? QuorumCertificate.read(header) : null);
    if (votes.flatMap(certificate -> epochs.objectionTo(certificate, block.leaf())).isPresent()
        || !payload.transactions().stream().allMatch(next::execute)) {
      throw new DecodeException("the block has an invalid certificate or invalid evidence");
    }
    next.reward(epochs.missedLeaders(block.leaf()), votes);
    // end:rewards
    return next;
  }

  void reward(List<Proposer> missed, Optional<QuorumCertificate> votes) {
    missed.forEach(leader -> rewards.merge(leader.key(), -5L, Long::sum));
    if (votes.isPresent() && votes.get().view().value() > rewardedView) {
      rewardedView = votes.get().view().value(); // Two blocks may have votes of the same view.
      Committee members = epochs.membership(votes.get().epoch()).orElseThrow().committee();
      for (int signer : votes.get().signers().indices()) {
        rewards.merge(members.member(signer).key(), 1L, Long::sum);
      }
    }
  }

  Hash commitment(View view) {
    return Sha256.hash(Bytes.ofUtf8(view + " " + this));
  }

  boolean admits(Transaction transaction) {
    return copy(last.view()).execute(transaction);
  }

  /** Returns false if it is invalid. Evidence starts with a zero, and the rest are notes. */
  boolean execute(Transaction transaction) {
    if (transaction.bytes().isEmpty() || transaction.bytes().get(0) != 0) {
      return true;
    }
    try {
      // snippet:evidence
      var proof = EquivocationProof.decode(transaction.bytes());
      var epoch = epochs.membership(proof.epoch());
      return proof.view().value() > pardonedView
          && proof.epoch().compareTo(last.epoch()) <= 0 // Only some nodes know later epochs.
          && proof.objectionTo(epoch.orElseThrow(), verifier).isEmpty()
          && stakes.size() > 1
          && stakes.remove(proof.culprit()) != null; // A second proof finds no stake.
      // end:evidence
    } catch (DecodeException e) {
      return false;
    }
  }

  @Override
  public String toString() {
    return "stakes %s rewards %s %s %s".formatted(stakes, rewards, rewardedView, pardonedView);
  }
}
