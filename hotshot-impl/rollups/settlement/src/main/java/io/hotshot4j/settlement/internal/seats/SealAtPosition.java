package io.hotshot4j.settlement.internal.seats;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.members.Seat;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A seal, with what a change needs from the table and from the position at which it was read.
 *
 * @param seats with their stakes in gwei
 * @param floor the least stake, in gwei, to which the network may be entrusted
 * @param expires the expiry of a change that is approved now
 * @param l1Time the time of the position's L1 block
 */
public record SealAtPosition(
    long number, List<Seat> seats, long floor, Instant expires, Instant l1Time) {
  /**
   * Returns the expiry for a seal that is still the latest at an L1 time. A stake that it lists
   * cannot be claimed before that time plus the delay. The expiry moves in halves of the delay, so
   * that members whose positions differ a little agree on it.
   */
  static Instant expiry(Instant sealed, Instant l1Time, Duration delay) {
    long half = Math.max(1, delay.toSeconds() / 2);
    long age = Math.max(0, Duration.between(sealed, l1Time).toSeconds());
    return sealed.plusSeconds(age - age % half).plus(delay);
  }

  Set<PublicKey> keys() {
    return seats.stream().map(Seat::key).collect(Collectors.toSet());
  }
}
