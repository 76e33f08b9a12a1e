package io.hotshot4j.program.internal.seats;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import java.time.Duration;

/**
 * The settings for reading members' API URLs from the stake table, the L1 contract in which they
 * register.
 *
 * @param table the stake table's address
 * @param reach the addresses that the URLs may lead to
 * @param interval the time between polls, which is kept between a second and a minute
 */
public record TableSettings(EthereumAddress table, Reach reach, Duration interval) {
  /** Clamps the polling interval to between a second and a minute. */
  public TableSettings {
    interval = Duration.ofMillis(Math.clamp(interval.toMillis(), 1_000, 60_000));
  }
}
