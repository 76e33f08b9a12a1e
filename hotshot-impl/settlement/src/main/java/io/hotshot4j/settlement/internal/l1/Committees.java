package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.support.internal.ethereum.EthereumCommittee;

/**
 * Reads from the chain which committee a light client starts with. All methods throw an {@link
 * IllegalArgumentException} if no contract could follow that committee.
 */
public final class Committees {
  private Committees() {}

  /** Returns the hash of an epoch's committee, from the genesis or the previous epoch's end. */
  public static Hash hashOf(Membership membership) {
    Epoch epoch = membership.epoch();
    if (epoch.equals(Epoch.FIRST)) {
      EthereumCommittee first = first(membership.genesis());
      requireCanSign(first, epoch);
      return first.hash();
    }
    return EthereumCommittee.nextHash(membership.root().header())
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "the block before epoch " + epoch + " names no Ethereum addresses"));
  }

  static EthereumCommittee first(Genesis genesis) {
    try {
      return EthereumCommittee.of(genesis)
          .orElseThrow(
              () ->
                  new IllegalArgumentException(
                      "the genesis lacks the Ethereum addresses that contracts need"));
    } catch (DecodeException e) {
      throw new IllegalArgumentException(
          "the Ethereum addresses in the genesis are not valid: " + e.getMessage(), e);
    }
  }

  static void requireCanSign(EthereumCommittee committee, Epoch epoch) {
    if (!committee.canSign()) {
      throw new IllegalArgumentException(
          ("the members of epoch %s that have Ethereum addresses are not a quorum, so no contract"
                  + " could follow them; add the addresses with a change of members")
              .formatted(epoch));
    }
  }
}
