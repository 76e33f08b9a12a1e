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

/**
 * Encodes and decodes the binary formats of the Espresso sequencer's API. All numbers in them are
 * little-endian.
 */
final class EspressoEncoding {
  /** The length of the version, namespace and length fields before a submission's payload. */
  private static final int SUBMISSION_HEAD = Integer.BYTES + 2 * Long.BYTES;

  /** Espresso's format version 0.1, as a little-endian int: 16 bits each for major and minor. */
  private static final int VERSION = 1 << 16;

  /**
   * The bytes that Espresso hashes before a transaction's fields: the names of the type and of its
   * first field, each followed by C0 7F.
   */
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

  /** Returns a transaction's bytes without the namespace prefix. */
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

  /** Parses a transaction submitted in Espresso's binary format, or throws an {@link ApiError}. */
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

  /** Encodes the binary response to a submission: the format version and the transaction hash. */
  static byte[] submissionAnswer(Hash hash) {
    byte[] tagged = TaggedBase64.TX.binary(hash);
    return buffer(Integer.BYTES + Long.BYTES + tagged.length)
        .putInt(VERSION)
        .putLong(tagged.length)
        .put(tagged)
        .array();
  }

  /** Returns whether a namespace ID fits the 32 bits that Espresso's namespace table allows. */
  static boolean fitsTable(long namespace) {
    return namespace >>> Integer.SIZE == 0;
  }

  /** Groups transactions by namespace, keeping their order. Omits namespaces above 32 bits. */
  static Map<Long, List<Transaction>> byNamespace(List<Transaction> transactions) {
    return transactions.stream()
        .filter(each -> fitsTable(NamespacedTransaction.namespaceOf(each)))
        .collect(
            Collectors.groupingBy(
                NamespacedTransaction::namespaceOf, LinkedHashMap::new, Collectors.toList()));
  }

  /**
   * Encodes Espresso's namespace table, the index of a payload: the number of namespaces, then each
   * namespace with the offset at which its data ends.
   */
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

  /**
   * Encodes Espresso's namespace table (the index of a payload) for a block with one namespace. It
   * needs only the header's transaction count and payload length, not the payload.
   */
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

  /**
   * Encodes Espresso's commitment to a Merkle tree: its root, its height and the number of its
   * leaves.
   */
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
