package io.hotshot4j.settlement.internal.l1;

import java.time.Instant;
import java.util.List;

/**
 * A seal: a snapshot of a stake table's validator entries, which the contract stores.
 *
 * @param number counts from 1
 * @param l1Block the number of the L1 block in which it was taken
 * @param time that block's time
 * @param seats in the table's order, without invalid and repeated ones
 */
public record Seal(long number, long l1Block, Instant time, List<StakedSeat> seats) {
  /** Creates a snapshot with an unmodifiable copy of {@code seats}. */
  public Seal {
    seats = List.copyOf(seats);
  }
}
