package io.hotshot4j.examples.stake;

import io.hotshot4j.api.types.*;
import java.util.*;

/** The whole state after a block. Only a fresh copy is changed. */
final class Ledger {
  record Account(long balance, long nonce, long reward) {}

  private static final Account NONE = new Account(0, 0, 0);
  final Map<PublicKey, Account> accounts = new TreeMap<>();
  final Map<PublicKey, Long> stakes = new LinkedHashMap<>(); // An ejected member stays, with 0.
  Hash hash = Hash.ZERO;
  long number;
  long height;
  long view;
  long rewardedView;
  long pardonedView;

  Ledger withNextNumber() {
    Ledger next = new Ledger();
    next.accounts.putAll(accounts);
    next.stakes.putAll(stakes);
    next.hash = hash;
    next.number = number + 1;
    next.rewardedView = rewardedView;
    return next;
  }

  void add(PublicKey key, long balance, long nonce, long reward) {
    var old = accounts.getOrDefault(key, NONE);
    accounts.put(key, new Account(old.balance + balance, old.nonce + nonce, old.reward + reward));
  }

  /** Returns how many orders must come first. Negative for a used nonce or a lack of funds. */
  long ahead(Order order) {
    var from = accounts.getOrDefault(order.from(), NONE);
    return order.amount() <= from.balance ? order.nonce() - from.nonce : -1;
  }

  List<Member> members() {
    var seated = stakes.entrySet().stream().filter(it -> it.getValue() > 0);
    return seated.map(it -> new Member(it.getKey(), it.getValue())).toList();
  }

  /** Sets the block's own hash, which links it to all earlier blocks, old and new. */
  Ledger seal(Payload payload) {
    hash = new CanonicalWriter(72).hash(hash).i64(number).hash(payload.merkleRoot()).sha256();
    return this;
  }

  Hash commitment() {
    var out = new CanonicalWriter(1_024).hash(hash).i64(number).i64(height);
    out.i64(view).i64(rewardedView).i64(pardonedView).i32(stakes.size());
    stakes.forEach((key, stake) -> out.bytes(key.encoded()).i64(stake));
    accounts.forEach(
        (key, it) -> out.bytes(key.encoded()).i64(it.balance).i64(it.nonce).i64(it.reward));
    return out.sha256();
  }
}
