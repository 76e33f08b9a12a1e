package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * What a node reads on L1.
 *
 * @param follower the follower of the inbox
 * @param provider the follower's JSON-RPC URL, which may hold a secret
 * @param stakeTable the contract that names the members; empty if operators approve changes
 * @param stakePoll the time between reads of that contract
 */
public record L1Settings(
    L1Follower.Builder follower,
    URI provider,
    Optional<EthereumAddress> stakeTable,
    Duration stakePoll) {
  @Override
  public String toString() {
    return "L1Settings[stakeTable=" + stakeTable + "]";
  }
}
