package io.hotshot4j.examples.evmnode.settlement;

import io.hotshot4j.settlement.internal.l1.WriterSettings;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of a {@link SettlementService}.
 *
 * @param l1 the providers, the light client's address, the interval and the gas limits
 * @param account the key that pays for posting states; empty to only follow
 * @param members API URLs of the nodes that are asked for signatures
 * @param finalizes whether the execution client's finalized block follows L1
 */
public record SettlementSettings(
    WriterSettings l1, Optional<EthereumKey> account, List<URI> members, boolean finalizes) {
  /** Copies the list. */
  public SettlementSettings {
    members = List.copyOf(members);
  }

  /** Omits the key and the URLs, which may hold secrets. */
  @Override
  public String toString() {
    return "SettlementSettings[lightClient=" + l1.contract() + ", finalizes=" + finalizes + "]";
  }
}
