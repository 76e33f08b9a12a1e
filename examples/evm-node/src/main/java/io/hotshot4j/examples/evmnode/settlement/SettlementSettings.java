package io.hotshot4j.examples.evmnode.settlement;

import io.hotshot4j.examples.common.seats.TableSettings;
import io.hotshot4j.settlement.LightClient;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of a {@link LightClient}.
 *
 * @param mnemonic that of the account that pays for posting states; empty to only follow
 * @param members API URLs of the nodes that are asked for missing signatures
 * @param finalizes whether the execution client's finalized block follows L1
 * @param inbox the inbox whose deliveries the paying account confirms
 * @param table the stake table whose URLs are asked after the {@code members}
 */
public record SettlementSettings(
    EthereumAddress lightClient,
    List<URI> providers,
    Duration interval,
    long gasPerDay,
    long maxGasPrice,
    Optional<String> mnemonic,
    List<URI> members,
    boolean finalizes,
    Optional<String> inbox,
    Optional<TableSettings> table) {
  /** Copies the lists. */
  public SettlementSettings {
    providers = List.copyOf(providers);
    members = List.copyOf(members);
  }

  /** Returns a builder with these settings. */
  public LightClient.Builder builder() {
    LightClient.Builder builder =
        LightClient.builder(lightClient.toString(), providers)
            .interval(interval)
            .gasPerDay(gasPerDay)
            .maxGasPrice(maxGasPrice)
            .sequencers(members);
    mnemonic.ifPresent(builder::payer);
    inbox.ifPresent(builder::inbox);
    return builder;
  }

  /** Omits the mnemonic and the URLs, which may hold secrets. */
  @Override
  public String toString() {
    return "SettlementSettings[lightClient=" + lightClient + ", finalizes=" + finalizes + "]";
  }
}
