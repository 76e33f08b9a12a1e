package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.transport.cdn.ApplicationGenesis;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the Ethereum addresses of the initial members to the genesis, so that contracts can identify
 * the committee.
 */
public final class MemberAddresses implements ApplicationGenesis {
  private static final Logger LOG = LoggerFactory.getLogger(MemberAddresses.class);

  /**
   * Encodes the members' Ethereum addresses as the genesis's application data. A member that
   * supplies none, or someone else's, is recorded without an address.
   */
  @Override
  public Bytes of(Committee committee, List<Bytes> memberData) {
    List<Optional<MemberAddress>> addresses = new ArrayList<>();
    Set<EthereumAddress> seen = new HashSet<>();
    for (int i = 0; i < committee.size(); i++) {
      Optional<MemberAddress> address = read(memberData.get(i));
      int member = i;
      boolean isItsOwn =
          address
              .filter(one -> one.belongsTo(committee.member(member).key()))
              .filter(one -> seen.add(one.address()))
              .isPresent();
      if (!isItsOwn) {
        LOG.warn(
            "member {} has no Ethereum address, so contracts will not count its signature;"
                + " no action is needed if the network uses no contracts",
            i);
      }
      addresses.add(isItsOwn ? address : Optional.empty());
    }
    try {
      return EthereumCommittee.genesisOf(committee, addresses);
    } catch (DecodeException e) {
      throw new IllegalStateException("addresses that passed validation were rejected", e);
    }
  }

  private static Optional<MemberAddress> read(Bytes data) {
    try {
      return data.isEmpty() ? Optional.empty() : Optional.of(MemberAddress.decode(data));
    } catch (DecodeException _) {
      return Optional.empty();
    }
  }
}
