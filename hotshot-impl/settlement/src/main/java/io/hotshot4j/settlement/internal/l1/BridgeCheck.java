package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides whether a member may activate a bridge.
 *
 * @param due the members that an approved change names
 * @param rosters the members of the current epoch and of earlier ones
 */
public record BridgeCheck(
    Hash genesis, Epoch current, Optional<Roster> due, Function<Epoch, Optional<Roster>> rosters) {
  /** The reason to refuse a bridge for a committee in which a member has no address. */
  public static final String NO_ADDRESS =
      "a member has no Ethereum address, so less than a third of the stake could freeze a bridge;"
          + " first change the members, with entries from 'keygen --member'";

  /** How far below the trusted epoch a bridge is recognized, for a better message. */
  private static final int SEARCHED_EPOCHS = 16;

  /** Returns why not, given the first epoch whose members the operator trusts. */
  public Optional<String> objectionTo(L1Bridge bridge, Epoch trusted) {
    if (rosters.apply(current).filter(Roster::hasAllAddresses).isEmpty()
        || !due.map(Roster::hasAllAddresses).orElse(true)) {
      return Optional.of(NO_ADDRESS);
    }
    EthereumAddress address = new EthereumAddress(bridge.address());
    long lowest = Math.max(1, trusted.value() - SEARCHED_EPOCHS);
    try {
      for (long e = current.value(); e >= lowest; e--) {
        if (startsIn(new Epoch(e), bridge)) {
          return e >= trusted.value()
              ? Optional.empty()
              : Optional.of(
                  ("the light client of the bridge %s trusts the members from epoch %d on, but the"
                          + " chain is in epoch %s; if you trust those members too, start the node"
                          + " with --bridge-epoch %d")
                      .formatted(address, e, current, e));
        }
      }
    } catch (IOException e) {
      return Optional.of("cannot check the bridge: " + e.getMessage());
    }
    return Optional.of(
        ("the bridge %s or its light client was not created with this release's code and this"
                + " chain's members, so its deployer may be able to take the funds; use a bridge from"
                + " 'evm-node deploy --bridge'")
            .formatted(address));
  }

  private boolean startsIn(Epoch epoch, L1Bridge bridge) throws IOException {
    Optional<Hash> committee =
        rosters
            .apply(epoch)
            .filter(Roster::hasAllAddresses)
            .map(known -> Committees.of(known).hash());
    return committee.isPresent()
        && new BridgeCreation(genesis, epoch, committee.get(), bridge.step(), bridge.window())
            .bridge()
            .bytes()
            .equals(bridge.address());
  }
}
