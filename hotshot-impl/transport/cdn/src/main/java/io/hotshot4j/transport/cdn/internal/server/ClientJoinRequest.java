package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import java.util.Optional;

/**
 * A client that asks to join the network.
 *
 * @param key the key that its connection has authenticated
 * @param chainId the chain it was told to join
 * @param instance a random value per client object, which distinguishes a reconnect from a restart
 * @param hasRun whether it holds state of the genesis it presents; if it presents none, true means
 *     that it must not become a member of a newly bootstrapped network
 * @param presented the genesis it was given earlier or configured with
 * @param data its contribution to the application's genesis
 * @param latestMembers the size of the latest committee that it claims to know; 0 in the first
 *     epoch
 */
record ClientJoinRequest(
    PublicKey key,
    long chainId,
    Hash instance,
    boolean hasRun,
    Optional<Genesis> presented,
    Bytes data,
    int latestMembers) {

  /** Returns whether the client only wants to observe a network that others bootstrap. */
  boolean onlyObserves() {
    return hasRun && presented.isEmpty();
  }

  /** The genesis it presents, if that has its key among the members. */
  Optional<Genesis> provenGenesis() {
    return presented.filter(genesis -> genesis.committee().indexOf(key).isPresent());
  }
}
