package io.hotshot4j.client;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.light.FinalityVerifier;
import java.util.Optional;

/** The genesis that a client trusts, and the epochs that it has verified since. */
final class Network {
  private final Genesis genesis;
  private final QuorumScheme quorums;
  private final Optional<Checkpoint> checkpoint;
  private final FinalityVerifier finality;
  private final TreeCertificates certificates = new TreeCertificates();

  Network(Genesis genesis, QuorumScheme quorums) {
    this(genesis, quorums, Optional.empty());
  }

  private Network(Genesis genesis, QuorumScheme quorums, Optional<Checkpoint> checkpoint) {

    this.genesis = genesis;
    this.quorums = quorums;
    this.checkpoint = checkpoint;
    this.finality =
        checkpoint
            .map(trusted -> new FinalityVerifier(genesis, quorums, trusted))
            .orElseGet(() -> new FinalityVerifier(genesis, quorums));
  }

  Network with(QuorumScheme other) {
    return new Network(genesis, other, checkpoint);
  }

  Network with(Checkpoint other) {
    return new Network(genesis, quorums, Optional.of(other));
  }

  static QuorumScheme defaultScheme() {
    return Ed25519.quorumScheme();
  }

  Genesis genesis() {
    return genesis;
  }

  boolean hasDaCommittee() {
    return genesis.availability().isDispersed();
  }

  TreeCertificates certificates() {
    return certificates;
  }

  FinalityVerifier finality() {
    return finality;
  }

  /**
   * Returns a checkpoint at the latest verified block that ends an epoch, or else the checkpoint
   * that was given.
   */
  Optional<Checkpoint> latestCheckpoint() {
    Block root = finality.epochs().latest().root();
    return finality.isEnd(root.leaf())
        ? Optional.of(new Checkpoint(root.height(), root.commitment()))
        : checkpoint;
  }

  /** Fails if the block at this height is known to need a newer release. */
  void requireSupported(BlockHeight height) {
    finality
        .upgradeFor(height)
        .ifPresent(reason -> {
          throw NodeFault.upgrade(reason);
        });
  }

  void requireSame(Genesis other) {
    if (!other.hash().equals(genesis.hash())) {
      throw NodeFault.of(
          "the node belongs to another network: its genesis is "
              + other.hash()
              + ", expected "
              + genesis.hash());
    }
  }
}
