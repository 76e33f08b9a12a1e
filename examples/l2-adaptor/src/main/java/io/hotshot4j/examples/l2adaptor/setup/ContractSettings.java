package io.hotshot4j.examples.l2adaptor.setup;

import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/**
 * Where a rollup's contract is.
 *
 * @param address the contract's address on L1
 * @param providers JSON-RPC URLs of L1 providers; empty if the adaptor has no access to L1
 * @param interval the time between readings of the contract
 */
public record ContractSettings(EthereumAddress address, List<URI> providers, Duration interval) {
  /** Copies the list. */
  public ContractSettings {
    providers = List.copyOf(providers);
  }
}
