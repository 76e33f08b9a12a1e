package io.hotshot4j.node;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.ethereum.internal.types.AddressField;
import io.hotshot4j.node.internal.MemberKeyParser;
import io.hotshot4j.node.internal.NodeAdviceNames;
import io.hotshot4j.storage.GenesisFile.Extension;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Adds the field {@code ethereum} to the members in a genesis file. It holds the address with which
 * a member signs for L1 contracts, and the proof that it owns that address. These fields are an
 * alternative to listing all addresses in {@code application}. A node reads every genesis file with
 * this extension.
 */
public class EthereumFields implements Extension {
  private final Optional<Verifier> scheme;

  /**
   * Creates the extension, which parses members' keys as written, without converting uncompressed
   * secp256k1 keys.
   */
  public EthereumFields() {
    scheme = Optional.empty();
  }

  /**
   * Creates the extension for a network with this verifier. If that is for secp256k1, uncompressed
   * keys (64 or 65 bytes) are converted to the form that a node with that scheme uses.
   */
  public EthereumFields(Verifier verifier) {
    scheme = Optional.of(verifier);
  }

  @Override
  public PublicKey key(String hex) {
    return scheme.map(it -> MemberKeyParser.parse(hex, it)).orElseGet(() -> PublicKey.parse(hex));
  }

  @Override
  public Set<String> memberFields() {
    return Set.of(AddressField.NAME);
  }

  @Override
  public Bytes application(Genesis plain, List<Map<String, String>> members) {
    Bytes given = plain.application();
    Bytes addresses =
        AddressField.genesisOf(plain.committee(), members, NodeAdviceNames.MEMBER_ENTRY.toString());
    if (!given.isEmpty() && !addresses.isEmpty() && !given.equals(addresses)) {
      throw new IllegalArgumentException(
          "'application' conflicts with the members' 'ethereum' fields; remove one");
    }
    return addresses.isEmpty() ? given : addresses;
  }
}
