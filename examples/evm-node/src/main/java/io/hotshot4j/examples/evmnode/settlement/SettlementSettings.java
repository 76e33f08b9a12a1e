package io.hotshot4j.examples.evmnode.settlement;

import io.hotshot4j.examples.common.seats.TableSettings;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * How a node settles on L1.
 *
 * @param mnemonic that of the account that pays for posting states; empty to only follow
 * @param members API URLs of the nodes that are asked for missing signatures
 * @param finalizes whether the execution client's finalized block follows L1
 * @param table the stake table whose URLs are asked after the {@code members}
 */
public record SettlementSettings(
    EthereumAddress lightClient,
    long gasPerDay,
    long maxGasPrice,
    Optional<String> mnemonic,
    List<URI> members,
    boolean finalizes,
    Optional<TableSettings> table) {
  /** Copies the list. */
  public SettlementSettings {

    members = List.copyOf(members);
  }

  /** Applies these settings, given the current URLs of the {@link #table}. */
  public void applyTo(Ethereum.Builder ethereum, Supplier<List<URI>> seats) {
    ethereum.lightClient(lightClient.toString()).gasPerDay(gasPerDay).maxGasPrice(maxGasPrice);

    mnemonic.ifPresent(ethereum::payer);
    if (!members.isEmpty() || table.isPresent()) {
      ethereum.sequencers(
          () -> Stream.concat(members.stream(), seats.get().stream()).distinct().toList());
    }
  }

  /** Omits the mnemonic and the URLs, which may hold secrets. */
  @Override
  public String toString() {
    return "SettlementSettings[lightClient=" + lightClient + ", finalizes=" + finalizes + "]";
  }
}
