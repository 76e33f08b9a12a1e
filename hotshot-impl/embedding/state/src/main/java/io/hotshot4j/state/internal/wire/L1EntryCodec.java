package io.hotshot4j.state.internal.wire;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Entry;
import java.util.List;
import java.util.Optional;

/**
 * Encodes and decodes an L1 entry as a block's first transaction. Its first byte is a version that
 * no request has.
 */
public final class L1EntryCodec {
  private static final int VERSION = 2;

  private L1EntryCodec() {}

  /** Returns the transaction with which a block begins. */
  public static Transaction encode(L1Entry entry) {
    Bytes encoded = entry.encoded();
    return Transaction.of(
        new CanonicalWriter(1 + encoded.length()).u8(VERSION).raw(encoded).toBytes());
  }

  /** Returns the length of a payload with only the largest entry of so many members. */
  public static int maxPayloadBytes(int members) {
    // Subtracts the namespace, which this transaction lacks.
    return 2 * Integer.BYTES + 1 + L1Entry.maxBytes(members) - Long.BYTES;
  }

  /** Returns the entry with which a block's transactions begin, if any. */
  public static Optional<L1Entry> entry(List<Transaction> block) throws DecodeException {
    if (!hasEntry(block)) {
      return Optional.empty();
    }
    Bytes bytes = block.get(0).bytes();
    // A copy, so that whatever keeps a message does not keep the whole block.
    return Optional.of(
        L1Entry.decode(Bytes.wrap(bytes.slice(1, bytes.length() - 1).toByteArray())));
  }

  /**
   * Returns a block's requests: its transactions without a leading L1 entry or rules switch. A
   * second entry or switch stays in the result, where it is a malformed request.
   */
  public static List<Transaction> requests(List<Transaction> block) {
    return hasEntry(block) || RulesUpgradeCodec.rules(block).isPresent()
        ? block.subList(1, block.size())
        : block;
  }

  private static boolean hasEntry(List<Transaction> block) {
    return !block.isEmpty()
        && !block.get(0).bytes().isEmpty()
        && block.get(0).bytes().get(0) == VERSION;
  }

  /** Returns whether a block has neither a request nor a message from L1. */
  public static boolean isIdle(Payload payload) throws DecodeException {
    return requests(payload.transactions()).isEmpty()
        && entry(payload.transactions()).stream().allMatch(it -> it.batch().messages().isEmpty());
  }
}
