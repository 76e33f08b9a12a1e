package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.MessageQueue.Entry;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out from a bridge's own queue whether a deposit has been made. The queue has every deposit
 * of the account, whichever transaction made it, and needs neither logs nor old states.
 */
record DepositSearch(
    L1Client l1, PaymentJournal journal, EthereumAddress account, Deposit deposit) {
  private static final int SELECTOR = 4;

  /**
   * A message of the queue.
   *
   * @param block the L1 block in which it was sent
   */
  record Found(long index, long block) {}

  /**
   * Returns the account's deposits with this amount and data that were made after the payment
   * began, the oldest first.
   */
  List<Found> equalTo(NonceTransactions attempt) throws IOException {
    MessageQueue queue = deposit.queue();
    long head = l1.head();
    List<Found> found = new ArrayList<>();
    for (Entry each : queue.sentBy(account, firstAfter(attempt.start()), head)) {
      if (deposit.matches(each)) {
        found.add(new Found(each.index(), queue.sentAt(each.index()).block()));
      }
    }
    return found;
  }

  /**
   * Returns the first of those deposits that is known to belong neither to another payment nor to
   * one of the attempt's own transactions.
   */
  Optional<Found> unexplained(NonceTransactions attempt) throws IOException {
    List<Found> equal = equalTo(attempt);
    Set<Long> explained = equal.isEmpty() ? Set.of() : messagesOfJournal(attempt);
    for (Found each : equal) {
      if (!explained.contains(each.index()) && !isOtherOrder(each)) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  /** Returns the index of the first message that is later than {@code start}, by bisection. */
  private long firstAfter(NonceTransactions.Start start) throws IOException {
    long low = 0;
    for (long high = deposit.queue().count(); low < high; ) {
      long middle = (low + high) >>> 1;
      MessageQueue.Place place = deposit.queue().sentAt(middle);
      // After a reorganization, a later message can have the same block number, but not time.
      if (place.block() > start.block() || place.seconds() > start.seconds()) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private Set<Long> messagesOfJournal(NonceTransactions attempt) throws IOException {
    Set<Long> indices = new HashSet<>(attempt.otherMessages());
    for (Hash other : attempt.otherTransactions()) {
      indices.addAll(indicesIn(NonceTransactions.receipt(l1, other)));
    }
    for (NonceTransactions each : journal.attempts()) {
      if (each.paysLike(attempt.call) && each.message().isEmpty()) {
        indices.addAll(indicesIn(each.receipt(l1)));
      }
      if (each.paysLike(attempt.call)) {
        each.message().ifPresent(it -> indices.add(it.index()));
      }
    }
    return indices;
  }

  /**
   * Returns whether the account has sent a message by calling the same function with other
   * arguments. Equal deposits can differ only in their ids, so it belongs to another order.
   */
  private boolean isOtherOrder(Found message) throws IOException {
    Call own = deposit.toCall();
    for (Json mined : NonceSearch.sentBy(l1, account, message.block())) {
      Call made = Call.of(mined);
      if (made.to().equals(own.to())
          && selector(made.data()).equals(selector(own.data()))
          && made.data().length() == own.data().length()
          && !made.data().equals(own.data())
          && indicesIn(NonceTransactions.receipt(l1, mined.field("hash").hash()))
              .contains(message.index())) {
        return true;
      }
    }
    return false;
  }

  private static Bytes selector(Bytes data) {
    return data.slice(0, Math.min(SELECTOR, data.length()));
  }

  private List<Long> indicesIn(Optional<Json> receipt) throws IOException {
    return receipt.isEmpty() ? List.of() : deposit.queue().indicesIn(receipt.get());
  }
}
