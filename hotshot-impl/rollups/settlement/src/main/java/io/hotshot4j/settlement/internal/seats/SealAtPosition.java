package io.hotshot4j.settlement.internal.seats;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.members.Seat;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The snapshot (seal) of the stake table that applies at the last L1 block that the chain has read,
 * with the limits that a change of members must respect.
 *
 * @param seats the validators, with their stakes in gwei
 * @param floor the least total stake, in gwei, to which the network may be entrusted
 * @param expires the expiry of a change that is approved now
 * @param l1Time the time of that L1 block
 */
public record SealAtPosition(
    long number, List<Seat> seats, long floor, Instant expires, Instant l1Time) {
  /**
   * Returns when a change of members expires if it is based on a stake table snapshot from the time
   * {@code sealed} that is still the latest at {@code l1Time}. A stake that the snapshot lists
   * cannot be claimed before {@code l1Time} plus {@code delay}. The expiry moves in halves of the
   * delay, so that members who have read L1 to slightly different blocks agree on it.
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
