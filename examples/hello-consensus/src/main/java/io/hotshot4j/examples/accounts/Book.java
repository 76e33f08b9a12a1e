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

/** All accounts at one moment. There are never others, and all their money stays the same. */
final class Book {
  private final SortedMap<String, Account> accounts;

  /**
   * An account.
   *
   * @param transfers how many it has made
   */
  private record Account(long balance, long transfers) {}

  private Book(SortedMap<String, Account> accounts) {
    this.accounts = Collections.unmodifiableSortedMap(accounts);
  }

  /** Before the first transfer. */
  static Book of(Map<String, Long> balances) {
    SortedMap<String, Account> accounts = new TreeMap<>();
    balances.forEach((name, balance) -> accounts.put(name, new Account(balance, 0)));
    return new Book(accounts);
  }

  /** The accounts after a transfer; none if it is not its turn or there is too little money. */
  Optional<Book> after(Transfer transfer) {
    Account from = accounts.get(transfer.from());
    Account to = accounts.get(transfer.to());
    if (from == null
        || to == null
        || transfer.from().equals(transfer.to())
        || transfer.number() != from.transfers() + 1
        || transfer.amount() > from.balance()) {
      return Optional.empty();
    }
    SortedMap<String, Account> after = new TreeMap<>(accounts);
    after.put(transfer.from(), new Account(from.balance() - transfer.amount(), transfer.number()));
    after.put(transfer.to(), new Account(to.balance() + transfer.amount(), to.transfers()));
    return Optional.of(new Book(after));
  }

  /** Why a transfer can never be made from here on, if so. */
  Optional<String> objectionTo(Transfer transfer) {
    Account from = accounts.get(transfer.from());
    if (from == null || !accounts.containsKey(transfer.to())) {
      return Optional.of("the accounts are " + accounts.keySet());
    }
    if (transfer.from().equals(transfer.to())) {
      return Optional.of("a transfer goes to another account");
    }
    if (transfer.number() <= from.transfers()) {
      return Optional.of(
          transfer.from()
              + " has made "
              + from.transfers()
              + " transfers, the next one comes after");
    }
    long money = accounts.values().stream().mapToLong(Account::balance).sum();
    return transfer.amount() > money
        ? Optional.of("there is no more than " + money + " in all accounts together")
        : Optional.empty();
  }

  long balance(String name) {
    Account account = accounts.get(name);
    return account == null ? 0 : account.balance();
  }

  /** Reads what {@link #encoded} wrote. */
  static Book decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    SortedMap<String, Account> accounts = new TreeMap<>();
    while (reader.remaining() > 0) {
      String name = reader.bytes(reader.remaining(), "name of an account").utf8();
      accounts.put(name, new Account(reader.i64(), reader.i64()));
    }
    return new Book(accounts);
  }

  Bytes encoded() {
    return written().toBytes();
  }

  /** The hash of the encoding, so it covers everything that a snapshot holds. */
  Hash commitment() {
    return written().sha256();
  }

  private CanonicalWriter written() {
    CanonicalWriter writer = new CanonicalWriter(64);
    accounts.forEach(
        (name, account) ->
            writer.bytes(Bytes.ofUtf8(name)).i64(account.balance()).i64(account.transfers()));
    return writer;
  }

  @Override
  public String toString() {
    return accounts.toString();
  }
}
