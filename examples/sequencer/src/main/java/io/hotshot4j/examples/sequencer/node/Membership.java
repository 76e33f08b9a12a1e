package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.examples.ethereum.EthereumKey;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a node knows about its place in the network.
 *
 * @param ethereumKey the key that signs for contracts
 * @param genesis empty until it is known
 * @param member the node's index in the committee; empty for an observer, and without a genesis
 */
record Membership(EthereumKey ethereumKey, Optional<Genesis> genesis, OptionalInt member) {
  Membership in(Genesis network, PublicKey key) {
    return new Membership(ethereumKey, Optional.of(network), network.committee().indexOf(key));
  }
}
