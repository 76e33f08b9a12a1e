package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.node.internal.NodeAdviceNames;
import io.hotshot4j.node.members.ChangeStatus;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Decides whether a member may accept a bridge contract for the chain, or sign its deposits.
 *
 * @param due the next members, if a change is pending
 * @param rosters gives the members of the current epoch and of earlier ones
 */
public record BridgeCheck(
    BridgeKind kind,
    Hash genesis,
    Epoch current,
    Optional<Roster> due,
    Function<Epoch, Optional<Roster>> rosters) {
  /**
   * How many epochs before the first trusted epoch to search for the one in which a bridge's light
   * client starts. Finding it only improves the error message.
   */
  private static final int SEARCHED_EPOCHS = 16;

  /**
   * Returns why a node must not accept a bridge contract, or empty if it may.
   *
   * @param trusted the first epoch whose members the operator trusts; empty for the current one
   */
  public static Optional<String> objection(
      BridgeKind kind, Members members, L1Bridge bridge, Optional<Epoch> trusted) {
    Optional<ChangeStatus> now = members.status();
    if (now.isEmpty()) {
      return Optional.of("cannot check the bridge before the node has started");
    }
    Membership in = now.get().membership();
    return new BridgeCheck(kind, in.genesis().hash(), in.epoch(), now.get().due(), members::roster)
        .objectionTo(bridge, trusted.orElse(in.epoch()));
  }

  /**
   * Returns why a node must not accept a bridge contract, or empty if it may. {@code trusted} is
   * the first epoch whose members the operator trusts.
   */
  public Optional<String> objectionTo(L1Bridge bridge, Epoch trusted) {
    try {
      if (bridge.isActive()) {
        // Check only the code. The genuine code always reports an exit address, so the members
        // recognized it as a bridge and checked the rest at its activation.
        return BridgeCreation.isGenuine(kind, genesis, bridge) ? Optional.empty() : forged(bridge);
      }
      return objectionToActivating(bridge, trusted);
    } catch (IOException e) {
      return Optional.of("cannot check the bridge: " + e.getMessage());
    }
  }

  private Optional<String> objectionToActivating(L1Bridge bridge, Epoch trusted)
      throws IOException {
    if (!hasAddresses(current) || !due.map(Roster::hasAllAddresses).orElse(true)) {
      return Optional.of(noAddress());
    }
    EthereumAddress address = new EthereumAddress(bridge.address());
    long lowest = Math.max(1, trusted.value() - SEARCHED_EPOCHS);
    long lacking = 0;
    for (long e = current.value(); e >= lowest; e--) {
      if (!hasAddresses(new Epoch(e))) {
        lacking = e;
      } else if (startsIn(new Epoch(e), bridge)) {
        if (lacking > 0) {
          return Optional.of(
              ("the light client of the bridge %s may never get past epoch %d, in which a member has"
                      + " no known Ethereum address; deploy a new bridge")
                  .formatted(address, lacking));
        }
        return isTrusted(e, trusted)
            ? Optional.empty()
            : Optional.of(
                ("the light client of the bridge %s trusts the members from epoch %d on, but the"
                        + " chain is in epoch %s; if you trust those members too, start the node"
                        + " with %s")
                    .formatted(address, e, current, kind.trustSetting().with(e)));
      }
    }
    return forged(bridge);
  }

  /** Returns whether all epochs from {@code epoch} to {@code trusted} had the same members. */
  private boolean isTrusted(long epoch, Epoch trusted) {
    Optional<List<Seat>> members = rosters.apply(trusted).map(Roster::seats);
    return LongStream.range(epoch, trusted.value())
        .allMatch(each -> rosters.apply(new Epoch(each)).map(Roster::seats).equals(members));
  }

  private Optional<String> forged(L1Bridge bridge) {
    return Optional.of(
        ("the bridge %s or its light client was not created with this release's code and this"
                + " chain's members, so its deployer may be able to take the funds; use a bridge from"
                + " %s")
            .formatted(new EthereumAddress(bridge.address()), kind.deployer()));
  }

  private boolean hasAddresses(Epoch epoch) {
    return rosters.apply(epoch).filter(Roster::hasAllAddresses).isPresent();
  }

  private boolean startsIn(Epoch epoch, L1Bridge bridge) throws IOException {
    Hash committee = Committees.of(rosters.apply(epoch).orElseThrow()).hash();
    return new BridgeCreation(kind, genesis, epoch, committee, bridge.step(), bridge.window())
        .versionAt(bridge.address())
        .isPresent();
  }

  /** Returns the message that refuses a bridge because a member has no Ethereum address. */
  public static String noAddress() {
    return "a member has no Ethereum address, so less than a third of the stake could freeze a bridge;"
        + " first change the members, with entries from "
        + NodeAdviceNames.MEMBER_ENTRY;
  }
}
