package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The stored state from which a replica resumes.
 *
 * @param record the durable safety record, or an initial one
 * @param decided the last decided block
 * @param proof its commit proof; empty for the genesis block, or to build on the decided block
 *     itself
 * @param undecided the stored blocks above it
 * @param wayBack the nonce with which a rejoining member asks the others for their latest views,
 *     which must be new at every start; empty unless the member has lost its safety record
 */
public record Recovered(
    SafetyRecord record,
    Block decided,
    Optional<CommitProof> proof,
    List<Undecided> undecided,
    Optional<Hash> wayBack) {

  /**
   * A stored block that may still be decided.
   *
   * @param block the leaf and header
   * @param justify the parent's certificate
   * @param available whether it was stored with its payload or this node's share; always true
   *     without dispersal
   */
  public record Undecided(Block block, QuorumCertificate justify, boolean available) {}

  /** Copies the list. */
  public Recovered {
    undecided = List.copyOf(undecided);
  }

  /**
   * Returns the view of the block that the last commit proof finalizes by its own certificate or
   * certified child: the last decided block or a descendant. Without a proof, returns the last
   * decided block's view.
   */
  View settled() {
    return proof.map(last -> last.directlyDecided().view()).orElse(decided.view());
  }

  /**
   * Returns the safety record, updated with the quorum certificate in the decided block's proof.
   */
  SafetyRecord learnt() {
    return proof.flatMap(CommitProof::quorumCertificate).map(record::learning).orElse(record);
  }

  /** Returns the state of a node in a network that has not started. */
  public static Recovered fresh(Genesis genesis) {
    return new Recovered(
        SafetyRecord.initial(genesis.quorumCertificate()),
        genesis.block(),
        Optional.empty(),
        List.of(),
        Optional.empty());
  }

  /**
   * Returns the part of this stored chain that belongs to an epoch, with the safety guard's record
   * for that epoch. If the guard is in a later epoch, the replica only follows the chain and does
   * not try to rejoin.
   *
   * @param guard the safety guard, which has {@linkplain SafetyGuard#enter entered} the epoch
   * @param nonce supplies a new nonce if the node has no safety record
   */
  public Recovered in(Membership membership, SafetyGuard guard, Supplier<Hash> nonce) {
    Epoch epoch = membership.epoch();
    return new Recovered(
        guard.record().epoch().equals(epoch)
            ? guard.record()
            : SafetyRecord.initial(membership.rootCertificate()),
        decided,
        proof.filter(last -> last.childQc().epoch().equals(epoch)),
        undecided.stream().filter(each -> each.block().leaf().epoch().equals(epoch)).toList(),
        guard.hasRecord() ? Optional.empty() : Optional.of(nonce.get()));
  }
}
