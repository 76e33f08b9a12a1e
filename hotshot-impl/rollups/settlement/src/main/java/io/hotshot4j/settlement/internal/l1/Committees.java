package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the committee with which a light client starts. Methods throw an {@link
 * IllegalArgumentException} if no contract could follow that committee.
 */
public final class Committees {
  private Committees() {}

  /**
   * Converts a list of members to the Ethereum addresses and stakes that contracts use, even if too
   * few members have an address to form a quorum.
   */
  public static EthereumCommittee of(Roster roster) {
    return EthereumCommittee.ofAddresses(roster.committee(), roster.addresses());
  }

  /** Returns a genesis with a roster's members and addresses. */
  public static Genesis genesis(Roster roster) {
    hashOf(of(roster), Epoch.FIRST);
    try {
      List<Optional<MemberAddress>> addresses = new ArrayList<>();
      for (Seat seat : roster.seats()) {
        Optional<Bytes> proven = seat.ethereum();
        addresses.add(
            proven.isEmpty() ? Optional.empty() : Optional.of(MemberAddress.decode(proven.get())));
      }
      return Genesis.of(roster.committee())
          .withApplication(EthereumCommittee.genesisOf(roster.committee(), addresses));
    } catch (DecodeException e) {
      throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Returns the hash by which contracts know an epoch's committee, from the genesis or the previous
   * epoch's last block.
   */
  public static Hash hashOf(Membership membership) {
    requireStates(membership);
    Epoch epoch = membership.epoch();
    if (epoch.equals(Epoch.FIRST)) {
      return hashOf(first(membership.genesis()), epoch);
    }
    return EthereumCommittee.nextHash(membership.root().header())
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the block before epoch " + epoch + " names no Ethereum addresses"));
  }

  /** Throws if an epoch's protocol version does not let its members sign states for L1. */
  public static void requireStates(Membership membership) {
    if (!membership.supportsSettlement()) {
      throw new IllegalArgumentException(
          ("epoch %s has a DA committee and protocol version %d, so its members sign nothing for"
                  + " contracts; start in an epoch of version 3 (%s on all members)")
              .formatted(
                  membership.epoch(),
                  membership.protocolVersion(),
                  L1AdviceNames.PROTOCOL_VERSION.with(3)));
    }
  }

  static EthereumCommittee first(Genesis genesis) {
    try {
      return EthereumCommittee.of(genesis)
          .orElseThrow(() ->
              new IllegalArgumentException(
                  "the genesis lacks the Ethereum addresses that contracts need"));
    } catch (DecodeException e) {
      throw new IllegalArgumentException(
          "the Ethereum addresses in the genesis are not valid: " + e.getMessage(), e);
    }
  }

  /** Returns a committee's hash, or throws if its members with Ethereum addresses are no quorum. */
  public static Hash hashOf(EthereumCommittee committee, Epoch epoch) {
    if (!committee.canSign()) {
      throw new IllegalArgumentException(
          ("the members of epoch %s that have Ethereum addresses are not a quorum, so no contract"
                  + " could follow them; add the addresses with a change of members")
              .formatted(epoch));
    }
    return committee.hash();
  }
}
