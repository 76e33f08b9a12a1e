package io.hotshot4j.light;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.MerkleTree;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The RFC 6962 tree over a payload's namespace entries. Its root is the payload commitment.
 *
 * <p>Every payload has a distinct commitment. A payload is well-ordered if its namespaces ascend
 * and every transaction is long enough to contain one. Any other payload gets a different form of
 * commitment, against which nothing can be proven. Otherwise, a misplaced namespace could be proven
 * absent.
 */
public final class NamespaceTree {
  private final Payload payload;
  private final String orderError;
  private final NamespaceTable table;
  private final int[] firsts;

  private NamespaceTree(Payload payload, List<NamespaceEntry> entries, int[] firsts) {
    this.payload = payload;
    this.orderError = ascendAboveZero(entries) ? "" : orderError(payload);
    this.table = new NamespaceTable(entries);
    this.firsts = firsts;
  }

  /**
   * Returns a payload's tree. If the payload is not sorted by namespace, each sequence of adjacent
   * transactions with the same namespace gets its own tree entry.
   */
  public static NamespaceTree of(Payload payload) {
    List<Transaction> all = payload.transactions();
    Transaction.hashAll(all);
    List<NamespaceEntry> entries = new ArrayList<>();
    List<Integer> firsts = new ArrayList<>();
    for (int first = 0, end; first < all.size(); first = end) {
      long namespace = NamespacedTransaction.namespaceOf(all.get(first));
      end = endOfRun(all, first, namespace);
      // Reuses the payload's cached root, which is needed again when the block is stored.
      Hash root =
          end - first == all.size()
              ? payload.merkleRoot()
              : MerkleTree.root(hashes(all.subList(first, end)));
      entries.add(new NamespaceEntry(namespace, end - first, root));
      firsts.add(first);
    }
    return new NamespaceTree(payload, entries, firsts.stream().mapToInt(i -> i).toArray());
  }

  /**
   * Returns whether the namespaces are nonzero and strictly ascending. That proves the payload
   * well-ordered (sorted, with a namespace in every transaction), because a transaction that is too
   * short counts as namespace 0.
   */
  private static boolean ascendAboveZero(List<NamespaceEntry> entries) {
    long previous = 0;
    for (NamespaceEntry entry : entries) {
      if (Long.compareUnsigned(entry.namespace(), previous) <= 0) {
        return false;
      }
      previous = entry.namespace();
    }
    return true;
  }

  private static int endOfRun(List<Transaction> all, int first, long namespace) {
    int end = first + 1;
    while (end < all.size() && NamespacedTransaction.namespaceOf(all.get(end)) == namespace) {
      end++;
    }
    return end;
  }

  /** Returns the tree of arbitrary bytes, treating an invalid encoding as the empty payload. */
  public static NamespaceTree parse(Bytes bytes) {
    return of(Payload.parse(bytes));
  }

  /**
   * Returns why a payload is not well-ordered (sorted by namespace, with a namespace in every
   * transaction), or an empty string if it is.
   */
  public static String orderError(Payload payload) {
    long previous = 0;
    for (Transaction transaction : payload.transactions()) {
      if (!NamespacedTransaction.hasNamespace(transaction)) {
        return "transaction " + transaction + " is too short for a namespace of 8 bytes";
      }
      long namespace = NamespacedTransaction.namespaceOf(transaction);
      if (Long.compareUnsigned(namespace, previous) < 0) {
        return "namespace "
            + Long.toUnsignedString(namespace)
            + " comes after namespace "
            + Long.toUnsignedString(previous)
            + ", but namespaces must ascend";
      }
      previous = namespace;
    }
    return "";
  }

  /**
   * Returns why this tree's payload is not well-ordered (sorted by namespace, with a namespace in
   * every transaction), or an empty string if it is.
   */
  public String orderError() {
    return orderError;
  }

  /** Returns the payload. */
  public Payload payload() {
    return payload;
  }

  /**
   * Returns the tree's leaves, each a namespace with the count and root of its transactions, in
   * payload order.
   */
  public List<NamespaceEntry> entries() {
    return table.entries();
  }

  /** Returns the payload commitment. */
  public Hash commitment() {
    Hash root = MerkleTree.root(leaves());
    return orderError.isEmpty()
        ? root
        : new CanonicalWriter(1 + Hash.LENGTH).u8(2).hash(root).sha256();
  }

  /**
   * Returns a namespace's transactions in order; empty if the payload is not well-ordered (sorted
   * by namespace, with a namespace in every transaction).
   */
  public List<Transaction> transactions(long namespace) {
    int index = orderError.isEmpty() ? table.position(namespace) : -1;
    return index >= 0 ? transactionsOf(index) : List.of();
  }

  /**
   * Returns a proof that {@link #transactions}, even if empty, is the namespace's full content.
   *
   * @throws IllegalStateException if the payload is not well-ordered
   */
  public NamespaceProof prove(long namespace) {
    requireOrder();
    return table.prove(namespace);
  }

  /**
   * Returns the namespace entries without their transactions.
   *
   * @throws IllegalStateException if the payload is not well-ordered
   */
  public NamespaceTable table() {
    requireOrder();
    return table;
  }

  /**
   * Returns an inclusion proof for the transaction at this index of the payload.
   *
   * @throws IllegalStateException if the payload is not well-ordered
   * @throws IndexOutOfBoundsException if there is no transaction at this index
   */
  public TransactionProof proveTransaction(int index) {
    requireOrder();
    payload.transactions().get(index);
    int at = Arrays.binarySearch(firsts, index);
    int entry = at >= 0 ? at : -at - 2;
    int position = index - firsts[entry];
    return new TransactionProof(
        position,
        MerklePath.of(hashes(transactionsOf(entry)), position),
        table.entries().size(),
        table.locate(leaves(), entry));
  }

  private List<Transaction> transactionsOf(int index) {
    int first = firsts[index];
    return payload.transactions().subList(first, first + table.entries().get(index).count());
  }

  private void requireOrder() {
    if (!orderError.isEmpty()) {
      throw new IllegalStateException("cannot create a proof: " + orderError);
    }
  }

  private List<Hash> leaves() {
    return table.entries().stream().map(NamespaceEntry::leafHash).toList();
  }

  static List<Hash> hashes(List<Transaction> transactions) {
    List<Hash> hashes = new ArrayList<>(transactions.size());
    for (Transaction transaction : transactions) {
      hashes.add(transaction.hash());
    }
    return hashes;
  }
}
