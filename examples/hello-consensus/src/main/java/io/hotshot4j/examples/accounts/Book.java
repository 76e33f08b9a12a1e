package io.hotshot4j.examples.accounts;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** An immutable state of all accounts. The set of accounts and their total balance never change. */
final class Book {
  private final SortedMap<String, Account> accounts;

  /** An account's balance and the number of transfers it has sent. */
  private record Account(long balance, long transfers) {}

  private Book(SortedMap<String, Account> accounts) {
    this.accounts = Collections.unmodifiableSortedMap(accounts);
  }

  /** Returns the initial state for the given balances. */
  static Book of(Map<String, Long> balances) {
    SortedMap<String, Account> accounts = new TreeMap<>();
    balances.forEach((name, balance) -> accounts.put(name, new Account(balance, 0)));
    return new Book(accounts);
  }

  /** Returns the state after a transfer, or empty if the transfer is invalid in this state. */
  Optional<Book> after(Transfer transfer) {
    Account from = accounts.get(transfer.from());
    Account to = accounts.get(transfer.to());
    if (from == null
        || to == null
        || transfer.from().equals(transfer.to())
        || transfer.number() != from.transfers() + 1 // A replay has a used sequence number.
        || transfer.amount() > from.balance()) {
      return Optional.empty();
    }
    SortedMap<String, Account> after = new TreeMap<>(accounts);
    after.put(transfer.from(), new Account(from.balance() - transfer.amount(), transfer.number()));
    after.put(transfer.to(), new Account(to.balance() + transfer.amount(), to.transfers()));
    return Optional.of(new Book(after));
  }

  /** Returns the reason why a transfer can never become valid, or empty if it still can. */
  Optional<String> objectionTo(Transfer transfer) {
    Account from = accounts.get(transfer.from());
    if (from == null || !accounts.containsKey(transfer.to())) {
      return Optional.of("unknown account; the accounts are " + accounts.keySet());
    }
    if (transfer.from().equals(transfer.to())) {
      return Optional.of("the sender and the recipient must be different accounts");
    }
    if (transfer.number() <= from.transfers()) {
      return Optional.of("sequence number already used; the next is " + (from.transfers() + 1));
    }
    long money = accounts.values().stream().mapToLong(Account::balance).sum();
    return transfer.amount() > money
        ? Optional.of("the amount exceeds the total balance of all accounts, " + money)
        : Optional.empty();
  }

  long balance(String name) {
    Account account = accounts.get(name);
    return account == null ? 0 : account.balance();
  }

  /** Decodes the output of {@link #encoded}. */
  static Book decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    SortedMap<String, Account> accounts = new TreeMap<>();
    while (reader.remaining() > 0) {
      String name = reader.bytes(reader.remaining(), "account name").utf8();
      accounts.put(name, new Account(reader.i64(), reader.i64()));
    }
    return new Book(accounts);
  }

  Bytes encoded() {
    return written().toBytes();
  }

  /** Returns the hash of the encoding, which covers everything in a snapshot. */
  Hash commitment() {
    return written().sha256();
  }

  private CanonicalWriter written() {
    CanonicalWriter writer = new CanonicalWriter(64);
    accounts.forEach((name, account) ->
        writer.bytes(Bytes.ofUtf8(name)).i64(account.balance()).i64(account.transfers()));
    return writer;
  }

  @Override
  public String toString() {
    return accounts.toString();
  }
}
