package io.hotshot4j.examples.common.seats;

import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/**
 * Where to find the URLs of members.
 *
 * @param table the stake table's address
 * @param providers JSON-RPC URLs of L1, at least one, which may hold secrets
 * @param reach the addresses that the URLs may lead to
 * @param interval the time between polls, which is kept between a second and a minute
 */
public record TableSettings(
    EthereumAddress table, List<URI> providers, Reach reach, Duration interval) {
  /** Copies the list and limits the interval. */
  public TableSettings {
    providers = List.copyOf(providers);
    interval = Duration.ofMillis(Math.max(1_000, Math.min(60_000, interval.toMillis())));
  }

  @Override
  public String toString() {
    return "TableSettings[table=" + table + ", reach=" + reach + "]";
  }
}
