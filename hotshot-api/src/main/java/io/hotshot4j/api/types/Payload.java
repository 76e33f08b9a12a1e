package io.hotshot4j.api.types;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of a block, encoded as a 4-byte count followed by each transaction with a 4-byte
 * length prefix. A decoded payload refers to its input without copying it.
 */
public final class Payload {
  /** The payload without transactions. Its encoding is empty and is never sent. */
  public static final Payload EMPTY = new Payload(Bytes.EMPTY, List.of());

  private final Bytes encoded;
  private final List<Transaction> transactions;

  /**
   * The cached Merkle root, computed on first use. Threads that race to compute it get the same
   * value.
   */
  private @Nullable Hash merkleRoot;

  private Payload(Bytes encoded, List<Transaction> transactions) {
    this.encoded = encoded;
    this.transactions = transactions;
  }

  /** Returns a payload with these transactions in this order. */
  public static Payload of(List<Transaction> transactions) {
    if (transactions.isEmpty()) {
      return EMPTY;
    }
    int size = 4;
    for (Transaction transaction : transactions) {
      size = Math.addExact(size, 4 + transaction.bytes().length());
    }
    CanonicalWriter writer = new CanonicalWriter(size).i32(transactions.size());
    transactions.forEach(transaction -> writer.bytes(transaction.bytes()));
    return new Payload(writer.toBytes(), List.copyOf(transactions));
  }

  /** Returns the number of bytes that a transaction adds to an encoded payload. */
  public static int encodedLength(Transaction transaction) {
    return 4 + transaction.bytes().length();
  }

  /**
   * Decodes a payload. The transactions are slices of the input.
   *
   * @param encoded the result of {@link #encoded}
   * @param maxTransactions the maximum number of transactions to accept
   */
  public static Payload decode(Bytes encoded, int maxTransactions) throws DecodeException {
    if (encoded.isEmpty()) {
      return EMPTY;
    }
    CanonicalReader reader = new CanonicalReader(encoded);
    int count = reader.count(maxTransactions, "number of transactions");
    if (count == 0) {
      throw new DecodeException("a payload without transactions must be encoded as 0 bytes");
    }
    List<Transaction> transactions = new ArrayList<>(Math.min(count, encoded.length() / 4));
    for (int i = 0; i < count; i++) {
      transactions.add(Transaction.of(reader.bytes(encoded.length(), "length of a transaction")));
    }
    reader.end();
    return new Payload(encoded, List.copyOf(transactions));
  }

  /**
   * Decodes arbitrary bytes, returning {@link #EMPTY} on every node if they are not a valid
   * encoding. Memory use is proportional to the input size.
   */
  public static Payload parse(Bytes bytes) {
    try {
      return decode(bytes, Integer.MAX_VALUE);
    } catch (DecodeException _) {
      return EMPTY;
    }
  }

  /** Returns the canonical encoding. */
  public Bytes encoded() {
    return encoded;
  }

  /** Returns the transactions in order. */
  public List<Transaction> transactions() {
    return transactions;
  }

  /** Returns the RFC 6962 root of the transactions, which is the default payload commitment. */
  public Hash merkleRoot() {
    Hash known = merkleRoot;
    if (known == null) {
      known = computeRoot();
      merkleRoot = known;
    }
    return known;
  }

  private Hash computeRoot() {
    Transaction.hashAll(transactions);
    List<Hash> leaves = new ArrayList<>(transactions.size());
    for (Transaction transaction : transactions) {
      leaves.add(transaction.hash());
    }
    return MerkleTree.root(leaves);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Payload that && encoded.equals(that.encoded);
  }

  @Override
  public int hashCode() {
    return encoded.hashCode();
  }

  @Override
  public String toString() {
    return transactions.size() + " transactions, " + encoded.length() + " bytes";
  }
}
