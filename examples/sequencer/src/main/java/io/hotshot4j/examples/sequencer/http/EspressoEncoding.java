package io.hotshot4j.examples.sequencer.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.program.internal.http.ApiError;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Espresso's binary formats. All numbers in them are little-endian. */
final class EspressoEncoding {
  /** A binary submission has a version, a namespace and a length before the payload. */
  private static final int SUBMISSION_HEAD = Integer.BYTES + 2 * Long.BYTES;

  /** Version 0.1: major and minor number, 16 bits each. */
  private static final int VERSION = 1 << 16;

  /** The names of the type and of its first field, each followed by the bytes C0 7F. */
  private static final byte[] HASH_PREFIX =
      "Transaction\300\177namespace\300\177".getBytes(ISO_8859_1);

  private EspressoEncoding() {}

  /** Returns Espresso's hash of a transaction, which its clients write with the tag {@code TX~}. */
  static Hash hash(Transaction transaction) {
    Bytes payload = payload(transaction);
    ByteBuffer input = buffer(HASH_PREFIX.length + 2 * Long.BYTES + payload.length());
    input.put(HASH_PREFIX).putLong(NamespacedTransaction.namespaceOf(transaction));
    payload.putInto(input.putLong(payload.length()));
    return Keccak.hash(Bytes.wrap(input.array()));
  }

  /** A transaction without its namespace. */
  static Bytes payload(Transaction transaction) {
    Bytes bytes = transaction.bytes();
    int start = Math.min(NamespacedTransaction.PREFIX_LENGTH, bytes.length());
    return bytes.slice(start, bytes.length() - start);
  }

  /**
   * Returns whether a body is a binary submission in Espresso's format. That begins with a major
   * and a minor version of 2 little-endian bytes each, which are small and not both 0. So no
   * transaction with a namespace below 2^40 is mistaken for one.
   */
  static boolean isSubmission(ByteBuffer body) {
    if (body.remaining() < SUBMISSION_HEAD) {
      return false;
    }
    int version = body.getInt(body.position());
    long length = Long.reverseBytes(body.getLong(body.position() + SUBMISSION_HEAD - Long.BYTES));
    return version != 0
        && (version & 0x00ff00ff) == 0
        && length == body.remaining() - SUBMISSION_HEAD;
  }

  /** Reads the body of a binary submission; every fault of it is an {@link ApiError}. */
  static Transaction readSubmission(Bytes body, int maxPayloadBytes) {
    int length = body.length() - SUBMISSION_HEAD;
    if (length > maxPayloadBytes) {
      throw ApiError.tooLarge(
          "the payload has %s bytes; the limit is %s".formatted(length, maxPayloadBytes));
    }
    ByteBuffer head = body.asReadOnlyBuffer().order(ByteOrder.LITTLE_ENDIAN);
    if (length >= 0 && head.getInt() == VERSION) {
      long namespace = head.getLong();
      if (head.getLong() == length) {
        return new NamespacedTransaction(namespace, body.slice(SUBMISSION_HEAD, length))
            .toTransaction();
      }
    }
    throw ApiError.badRequest(
        "malformed_transaction",
        "expected the bytes 00 00 01 00 (version 0.1), the namespace and the payload's length as"
            + " 8-byte little-endian numbers, and exactly that payload; or send JSON");
  }

  /** The binary answer to a submission. */
  static byte[] submissionAnswer(Hash hash) {
    byte[] tagged = TaggedBase64.TX.binary(hash);
    return buffer(Integer.BYTES + Long.BYTES + tagged.length)
        .putInt(VERSION)
        .putLong(tagged.length)
        .put(tagged)
        .array();
  }

  /** Whether a namespace fits the 32 bits that a namespace table has for it. */
  static boolean fitsTable(long namespace) {
    return namespace >>> Integer.SIZE == 0;
  }

  /** Groups a block's transactions by the namespaces that fit a table, in their order. */
  static Map<Long, List<Transaction>> byNamespace(List<Transaction> transactions) {
    return transactions.stream()
        .filter(each -> fitsTable(NamespacedTransaction.namespaceOf(each)))
        .collect(
            Collectors.groupingBy(
                NamespacedTransaction::namespaceOf, LinkedHashMap::new, Collectors.toList()));
  }

  /** Encodes a namespace table: the count, then each namespace with its payload end offset. */
  static byte[] table(Map<Long, List<Transaction>> namespaces) {
    ByteBuffer table = buffer(Integer.BYTES * (1 + 2 * namespaces.size()));
    table.putInt(namespaces.size());
    int end = 0;
    for (Map.Entry<Long, List<Transaction>> namespace : namespaces.entrySet()) {
      end += length(namespace.getValue());
      table.putInt(namespace.getKey().intValue()).putInt(end);
    }
    return table.array();
  }

  /** The table of a block with a single namespace, which follows from the header's numbers. */
  static byte[] table(long namespace, int transactions, int payloadLength) {
    // Both layouts have a count and 4 bytes for each transaction, but ours repeats the namespace.
    int end = payloadLength - transactions * NamespacedTransaction.PREFIX_LENGTH;
    return buffer(3 * Integer.BYTES).putInt(1).putInt((int) namespace).putInt(end).array();
  }

  /**
   * Encodes a payload in Espresso's layout. Each namespace has the number of its transactions,
   * their end offsets, and their bytes.
   */
  static byte[] rawPayload(Map<Long, List<Transaction>> namespaces) {
    ByteBuffer raw = buffer(namespaces.values().stream().mapToInt(EspressoEncoding::length).sum());
    for (List<Transaction> transactions : namespaces.values()) {
      raw.putInt(transactions.size());
      int end = 0;
      for (Transaction transaction : transactions) {
        end += payload(transaction).length();
        raw.putInt(end);
      }
      transactions.forEach(transaction -> payload(transaction).putInto(raw));
    }
    return raw.array();
  }

  private static int length(List<Transaction> namespace) {
    return Integer.BYTES
        + namespace.stream().mapToInt(each -> Integer.BYTES + payload(each).length()).sum();
  }

  /** The commitment of a Merkle tree: its root, its height and the number of its leaves. */
  static byte[] tree(Hash root, int height, long leaves) {
    return buffer(Hash.LENGTH + 2 * Long.BYTES)
        .put(root.toByteArray())
        .putLong(height)
        .putLong(leaves)
        .array();
  }

  private static ByteBuffer buffer(int length) {
    return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
  }
}
