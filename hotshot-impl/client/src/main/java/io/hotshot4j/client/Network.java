package io.hotshot4j.client;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.light.RangeProof;
import java.util.Optional;

/** A trusted genesis and the signature scheme, which together verify what nodes return. */
final class Network {
  private final Genesis genesis;
  private final FinalityVerifier finality;

  /** Throws an {@link IllegalArgumentException} if the network disperses its payloads. */
  Network(Genesis genesis, QuorumScheme quorums) {
    if (genesis.availability().isDispersed()) {
      throw new IllegalArgumentException(
          "the network with genesis "
              + genesis.hash()
              + " stores its payloads with a committee of "
              + genesis.availability().committeeSize()
              + "; the client can verify namespaces only if every member stores every payload");
    }
    this.genesis = genesis;
    this.finality = new FinalityVerifier(genesis, quorums);
  }

  static QuorumScheme defaultScheme() {
    return Ed25519.quorumScheme();
  }

  Genesis genesis() {
    return genesis;
  }

  boolean isFinal(Leaf leaf, CommitProof proof) {
    return finality.isFinal(leaf, proof);
  }

  Optional<String> objection(RangeProof range, long namespace, long from) {
    return range.objection(namespace, from, finality);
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
