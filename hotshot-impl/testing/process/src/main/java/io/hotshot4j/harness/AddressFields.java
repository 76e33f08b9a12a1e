package io.hotshot4j.harness;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.storage.GenesisFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a genesis file in which every member has an {@code ethereum} field. It stands in for {@code
 * EthereumFields}, whose module depends on this one for its tests.
 */
final class AddressFields implements GenesisFile.Extension {
  private static final String FIELD = "ethereum";

  @Override
  public Set<String> memberFields() {
    return Set.of(FIELD);
  }

  @Override
  public Bytes application(Genesis plain, List<Map<String, String>> members) {
    try {
      List<Optional<MemberAddress>> addresses = new ArrayList<>();
      for (Map<String, String> member : members) {
        Bytes encoded = Bytes.ofHex(member.getOrDefault(FIELD, ""));
        addresses.add(Optional.of(MemberAddress.decode(encoded)));
      }
      return EthereumCommittee.genesisOf(plain.committee(), addresses);
    } catch (DecodeException e) {
      throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
    }
  }
}
