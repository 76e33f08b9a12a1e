package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.settlement.internal.l1.BridgeCheck;
import io.hotshot4j.support.internal.text.Problems;
import java.io.IOException;
import java.util.Optional;

/**
 * Decides whether a member may sign the first batch of a bridge, or one with a deposit.
 *
 * @param trusted the first epoch whose members the operator trusts; empty for the current one
 */
record Activation(StateBridgeContract contract, Members members, Optional<Epoch> trusted) {
  /** Returns why not. May ask the provider. */
  Optional<String> objectionTo(L1Bridge bridge) {
    try {
      Optional<String> objection =
          BridgeCheck.objection(contract.terms().code(), members, bridge, trusted);
      if (objection.isEmpty() && !bridge.isActive() && contract.isOpen()) {
        return Optional.of(
            ("a chain has opened the bridge %s, but this node has seen no batch; unless it is"
                    + " catching up, the chain was started again from its genesis. Create a new"
                    + " genesis and a new bridge")
                .formatted(contract.address()));
      }
      return objection;
    } catch (IOException e) {
      return Optional.of(Problems.text(e));
    }
  }
}
