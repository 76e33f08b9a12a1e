package io.hotshot4j.examples.l2adaptor.feed;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.chain.Inputs;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the transactions of one block, as {@code doc/spec/rollup.md} specifies. */
final class BlockRule {
  /** The number of accounts that a block's first request reads, and the most that any does. */
  private static final int FIRST_READ = 8;

  private static final int MAX_READ = 128;

  private final Accounts node;
  private final BigInteger baseFee;
  private final long gasLimit;

  /** The state at the start of the block, less the nonces and maximum costs of its transactions. */
  private final Map<EthereumAddress, Account> accounts = new HashMap<>();

  private final List<SignedTransaction> included = new ArrayList<>();
  private long gas;

  /** An account's next nonce and its balance in wei. */
  record Account(BigInteger nonce, BigInteger balance) {}

  /** The state after the last block. */
  interface Accounts {
    /** Returns the state of each of these accounts. */
    Map<EthereumAddress, Account> accounts(Set<EthereumAddress> addresses) throws IOException;
  }

  /** An entry, and why it is skipped if it is. */
  record Outcome(Inputs.Entry entry, Optional<Skip> skip) {}

  private BlockRule(Accounts node, BigInteger baseFee, long gasLimit) {
    this.node = node;
    this.baseFee = baseFee;
    this.gasLimit = gasLimit;
  }

  /**
   * Fills the next block under rules 2.
   *
   * @return the outcomes of the entries up to the end of the block, which are at least one
   */
  static List<Outcome> nextBlock(
      List<Inputs.Entry> entries, Accounts node, BigInteger baseFee, long gasLimit)
      throws IOException {
    return new BlockRule(node, baseFee, gasLimit).fill(entries);
  }

  /** Returns why a transaction cannot be the first of a block, under either set of rules. */
  static Optional<Skip> objection(
      EthereumTransaction transaction, Account sender, BigInteger baseFee, long gasLimit) {
    return misfit(transaction, sender, gasLimit).or(() -> unpaid(transaction, sender, baseFee));
  }

  private List<Outcome> fill(List<Inputs.Entry> entries) throws IOException {
    List<Outcome> outcomes = new ArrayList<>();
    for (Inputs.Entry entry : entries) {
      EthereumAddress address = entry.transaction().sender();
      if (!accounts.containsKey(address)) {
        accounts.putAll(node.accounts(senders(entries.subList(outcomes.size(), entries.size()))));
      }
      Account sender = Objects.requireNonNull(accounts.get(address));
      EthereumTransaction next = entry.transaction().transaction();
      Optional<Skip> skip = misfit(next, sender, gasLimit);
      if (skip.isEmpty() && endsBefore(next, sender)) {
        break;
      }
      skip = skip.or(() -> unpaid(next, sender, baseFee));
      if (skip.isEmpty()) {
        include(entry.transaction(), sender);
      }
      outcomes.add(new Outcome(entry, skip));
    }
    return outcomes;
  }

  /**
   * The next unread senders. Reading as many as this block has read so far keeps the work small for
   * short blocks, and the requests few for long runs of skipped transactions.
   */
  private Set<EthereumAddress> senders(List<Inputs.Entry> ahead) {
    int limit = Math.clamp(accounts.size(), FIRST_READ, MAX_READ);
    return ahead.stream()
        .map(entry -> entry.transaction().sender())
        .filter(sender -> !accounts.containsKey(sender))
        .distinct()
        .limit(limit)
        .collect(Collectors.toSet());
  }

  private boolean endsBefore(EthereumTransaction next, Account sender) {
    return !included.isEmpty()
        && (next.gasLimit() > gasLimit - gas
            || next.upfrontCost().compareTo(sender.balance()) > 0
            || next.maxFee().compareTo(included.getLast().transaction().maxFee()) > 0);
  }

  private void include(SignedTransaction next, Account sender) {
    included.add(next);
    gas += next.transaction().gasLimit();
    accounts.put(
        next.sender(),
        new Account(
            sender.nonce().add(BigInteger.ONE),
            sender.balance().subtract(next.transaction().upfrontCost())));
  }

  private static Optional<Skip> misfit(EthereumTransaction next, Account sender, long gasLimit) {
    int order = BigInteger.valueOf(next.nonce()).compareTo(sender.nonce());
    if (order != 0) {
      return Optional.of(
          new Skip(
              "nonce is " + next.nonce() + ", but the account's next nonce is " + sender.nonce(),
              order > 0));
    }
    if (next.gasLimit() > gasLimit) {
      return skip("gas limit is " + next.gasLimit() + ", but the block limit is " + gasLimit);
    }
    return Optional.empty();
  }

  private static Optional<Skip> unpaid(
      EthereumTransaction next, Account sender, BigInteger baseFee) {
    if (next.upfrontCost().compareTo(sender.balance()) > 0) {
      return skip(
          "costs up to " + next.upfrontCost() + " wei, but the balance is " + sender.balance());
    }
    if (next.maxFee().compareTo(baseFee) < 0) {
      return skip("fee cap is " + next.maxFee() + " wei, but the base fee is " + baseFee);
    }
    return Optional.empty();
  }

  private static Optional<Skip> skip(String reason) {
    return Optional.of(new Skip(reason, false));
  }
}
