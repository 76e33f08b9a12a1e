package io.hotshot4j.node.members;

import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.light.NamespacedTransaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The transactions that an L1 entry (a signed batch of L1 messages) adds to a block: the entry
 * itself, and a copy of each message's data at the start of the message's namespace.
 *
 * @param transactions in the order that they have within each namespace
 */
record ExpandedL1Entry(List<Transaction> transactions) {
  static final ExpandedL1Entry NONE = new ExpandedL1Entry(List.of());

  static final int MAX_TRANSACTIONS = 1 + L1Batch.MAX_MESSAGES;

  /**
   * The size in bytes of a payload's transaction count, and of each transaction's length prefix.
   */
  private static final int FRAMING = Integer.BYTES;

  /**
   * Returns the transaction that encodes an entry (a signed batch of L1 messages), and one more for
   * each of its messages. Messages to the namespace reserved for entries get none, because it would
   * be read as a second entry.
   */
  static ExpandedL1Entry of(L1Entry entry) {
    Stream<Transaction> copies =
        entry.batch().messages().stream()
            .filter(message -> message.namespace() != L1Entry.NAMESPACE)
            .map(it -> new NamespacedTransaction(it.namespace(), it.data()).toTransaction());
    return new ExpandedL1Entry(Stream.concat(Stream.of(entry.toTransaction()), copies).toList());
  }

  /**
   * Returns the largest length of a payload that holds only L1 content, for a committee of this
   * size.
   */
  static int maxBytes(int members) {
    int copy = NamespacedTransaction.PREFIX_LENGTH + L1Message.MAX_DATA_BYTES;
    return FRAMING * (1 + MAX_TRANSACTIONS)
        + L1Entry.maxBytes(members)
        + L1Batch.MAX_MESSAGES * copy;
  }

  private int bytes() {
    return transactions.stream().mapToInt(Payload::encodedLength).sum();
  }

  /**
   * Returns the context in which the application builds the rest of a block, with the limits
   * reduced by this content. A pending transaction that equals a copied L1 message is left out,
   * because deciding the copy decides it too.
   */
  BuildContext rest(BuildContext block) {
    return rest(block, block.maxTransactions() - transactions.size());
  }

  /**
   * Returns the context for building the rest of a block, with at most {@code count} transactions.
   */
  BuildContext rest(BuildContext block, int count) {
    int bytes = block.maxPayloadBytes() - bytes();
    List<Transaction> pending = new ArrayList<>();
    int free = bytes - FRAMING;
    for (Transaction each : block.pending()) {
      int length = Payload.encodedLength(each);
      if (pending.size() < count
          && length <= free
          && !L1Entry.isIn(each)
          && !transactions.contains(each)) {
        pending.add(each);
        free -= length;
      }
    }
    return new BuildContext(
        block.view(), block.parent(), block.parentState(), pending, count, bytes, block.timeLeft());
  }

  /**
   * Returns these transactions merged with the rest of the payload, sorted by namespace. The sort
   * is stable, so the copies of L1 messages come first in their namespaces.
   */
  Payload addedTo(Payload rest) {
    if (transactions.isEmpty()) {
      return rest;
    }
    List<Transaction> all = new ArrayList<>(transactions);
    all.addAll(rest.transactions());
    all.sort(Comparator.comparing(NamespacedTransaction::namespaceOf, Long::compareUnsigned));
    return Payload.of(all);
  }

  /** Returns why a payload does not have these transactions in their places, or empty. */
  Optional<String> objectionTo(Payload payload) {
    Map<Long, Deque<Transaction>> due = new HashMap<>();
    for (Transaction each : transactions) {
      due.computeIfAbsent(NamespacedTransaction.namespaceOf(each), _ -> new ArrayDeque<>())
          .add(each);
    }
    for (Transaction each : payload.transactions()) {
      Deque<Transaction> next = due.get(NamespacedTransaction.namespaceOf(each));
      if (next != null && !next.isEmpty() && !next.remove().equals(each)) {
        return misplaced(each);
      }
    }
    return due.values().stream()
        .flatMap(Deque::stream)
        .findFirst()
        .flatMap(ExpandedL1Entry::misplaced);
  }

  private static Optional<String> misplaced(Transaction transaction) {
    return Optional.of(
        "namespace %s must start with the copies of its L1 messages, in index order"
            .formatted(Long.toUnsignedString(NamespacedTransaction.namespaceOf(transaction))));
  }
}
