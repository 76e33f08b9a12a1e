package io.hotshot4j.harness;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.types.AddressField;
import io.hotshot4j.storage.GenesisFile;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads a genesis file in which every member has an {@code ethereum} field. It stands in for {@code
 * EthereumFields}, whose module depends on this one for its tests.
 */
final class AddressFields implements GenesisFile.Extension {
  @Override
  public Set<String> memberFields() {
    return Set.of(AddressField.NAME);
  }

  @Override
  public Bytes application(Genesis plain, List<Map<String, String>> members) {
    return AddressField.genesisOf(plain.committee(), members, "keygen");
  }
}
