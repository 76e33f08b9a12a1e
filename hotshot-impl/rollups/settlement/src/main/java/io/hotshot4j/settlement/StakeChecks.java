package io.hotshot4j.settlement;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.internal.l1.Registration;
import io.hotshot4j.settlement.internal.l1.StakeTableContract;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;

/**
 * Checks before a transaction whether the {@link StakeTable} contract would refuse it from this
 * account. If so, it throws an exception that says what to do instead.
 */
record StakeChecks(
    StakeTableContract contract, StakeTableContract.Terms terms, EthereumAddress account) {
  void requireAdmitted(long added) throws IOException {
    long total = contract.stakedBy(account) + added;
    long limit = contract.limitOf(account);
    require(
        terms.isOpen() || total <= limit,
        "the account %s may stake %s, and its unclaimed stakes would be %s; ask the admitter %s to"
            + " admit it with that limit",
        account,
        ether(limit),
        ether(total),
        terms.admitter());
  }

  static void requireSeat(List<Registration> seats, long gwei) throws IOException {
    long lowest = seats.stream().mapToLong(Registration::gwei).min().orElse(0);
    require(
        seats.size() < StakeTableContract.MAX_SEATS || gwei > lowest,
        "the table is full; stake more than its lowest seat, which has %s",
        ether(lowest));
  }

  StakeTableContract.Stake requireOwner(EthereumAddress member, StakeTableContract.Stake stake)
      throws IOException {
    require(
        stake.gwei() > 0,
        "the member %s has no stake in this table: it never registered, or has been paid back",
        member);
    require(
        stake.owner().equals(account),
        "the stake of the member %s belongs to the account %s, not %s; use that account's secret",
        member,
        stake.owner(),
        account);
    return stake;
  }

  void requireReached(Instant time, String what) throws IOException {
    Instant now = contract.now();
    require(
        !now.isBefore(time),
        "%s from %s, and L1's latest block is from %s; try again then",
        what,
        time,
        now);
  }

  static void require(boolean condition, String format, Object... values) throws IOException {
    if (!condition) {
      throw new IOException(format.formatted(values));
    }
  }

  static String ether(long gwei) {
    return BigDecimal.valueOf(gwei, 9).stripTrailingZeros().toPlainString() + " ether";
  }
}
