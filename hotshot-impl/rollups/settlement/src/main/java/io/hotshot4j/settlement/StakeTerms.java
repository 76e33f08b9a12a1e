package io.hotshot4j.settlement;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.internal.l1.Registration;
import io.hotshot4j.settlement.internal.l1.StakeTableContract;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a {@link StakeTable} contract, which never change.
 *
 * @param admitter the account that limits each staker's stakes; empty if anyone may register
 * @param minimumGwei the least stake of a validator
 * @param floorGwei the least total stake that the next validators need for members to approve a
 *     change. Stakers with a third of it can halt the network, and with all of it take it over.
 *     Choose more than three times what may be faulty together, and no more than the running
 *     validators will have
 * @param period the least time between two {@linkplain StakeTable#seal snapshots} of the table
 * @param claimDelay the time from a snapshot until the stakes that it omits can be claimed, and the
 *     longest lifetime of a change of members
 */
public record StakeTerms(
    Optional<String> admitter,
    long minimumGwei,
    long floorGwei,
    Duration period,
    Duration claimDelay) {
  private static final Duration PERIOD = Duration.ofDays(1);
  private static final Duration CLAIM_DELAY = Duration.ofDays(7);

  /** Checks the ranges that the contract allows. */
  public StakeTerms {
    admitter = admitter.map(EthereumAddress::parse).map(EthereumAddress::toString);
    if (admitter.equals(Optional.of(EthereumAddress.ZERO.toString()))) {
      throw new IllegalArgumentException(
          "the admitter cannot be the zero address; name an account, or ask for an open table");
    }
    requireGwei("minimum", minimumGwei, 1, Registration.MAX_STAKE);
    requireGwei("floor", floorGwei, 1, StakeTableContract.MAX_SEATS * Registration.MAX_STAKE);
    requireSeconds("period", period);
    requireSeconds("claim delay", claimDelay);
  }

  /**
   * Returns terms under which the account {@code admitter} sets how much each staker may stake,
   * with a {@link #period} of 1 day and a {@link #claimDelay} of 7 days.
   */
  public static StakeTerms admittedBy(String admitter, long minimumGwei, long floorGwei) {
    return new StakeTerms(Optional.of(admitter), minimumGwei, floorGwei, PERIOD, CLAIM_DELAY);
  }

  /**
   * Like {@link #admittedBy}, but anyone may register. There is no slashing, so borrowed ether can
   * buy a quorum, and nodes refuse such a table together with a bridge.
   */
  public static StakeTerms open(long minimumGwei, long floorGwei) {
    return new StakeTerms(Optional.empty(), minimumGwei, floorGwei, PERIOD, CLAIM_DELAY);
  }

  /**
   * Returns the most that faulty stakers may have together: 33.3333% of {@link #floorGwei}. The
   * rest of a third is a margin for rounding.
   */
  public long toleratedGwei() {
    return floorGwei / 1_000_000 * 333_333 + floorGwei % 1_000_000 * 333_333 / 1_000_000;
  }

  /**
   * Returns a copy with this {@link #period} between snapshots, in whole seconds up to 365 days.
   */
  public StakeTerms withPeriod(Duration time) {
    return new StakeTerms(admitter, minimumGwei, floorGwei, time, claimDelay);
  }

  /** Returns a copy with this claim delay, in whole seconds up to 365 days. */
  public StakeTerms withClaimDelay(Duration time) {
    return new StakeTerms(admitter, minimumGwei, floorGwei, period, time);
  }

  private static void requireGwei(String name, long gwei, long least, long most) {
    if (gwei < least || gwei > most) {
      throw new IllegalArgumentException(
          "the %s must be from %s to %s gwei, not %s".formatted(name, least, most, gwei));
    }
  }

  private static void requireSeconds(String name, Duration time) {
    if (time.getNano() != 0 || time.getSeconds() < 1 || time.compareTo(Duration.ofDays(365)) > 0) {
      throw new IllegalArgumentException(
          "the %s must be whole seconds, from 1 second to 365 days, not %s".formatted(name, time));
    }
  }
}
