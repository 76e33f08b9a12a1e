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
 * Encodes and decodes an L1 entry (a batch of L1 data that members have signed) as a block's first
 * transaction. Its first byte is a version that no request has.
 */
public final class L1EntryCodec {
  private static final int VERSION = 2;

  private L1EntryCodec() {}

  /** Encodes a signed batch of L1 data as a transaction, which must be the first in its block. */
  public static Transaction encode(L1Entry entry) {
    Bytes encoded = entry.encoded();
    return Transaction.of(
        new CanonicalWriter(1 + encoded.length()).u8(VERSION).raw(encoded).toBytes());
  }

  /**
   * Returns the maximum length of a payload that holds only an L1 entry (a signed batch of L1
   * data), for a committee of this size.
   */
  public static int maxPayloadBytes(int members) {
    // L1Entry.maxBytes includes an 8-byte namespace prefix. Subtract it, as this encoding has none.
    return 2 * Integer.BYTES + 1 + L1Entry.maxBytes(members) - Long.BYTES;
  }

  /** Decodes the signed batch of L1 data in a block's first transaction, if there is one. */
  public static Optional<L1Entry> entry(List<Transaction> block) throws DecodeException {
    if (!hasEntry(block)) {
      return Optional.empty();
    }
    Bytes bytes = block.getFirst().bytes();
    // A copy, so that whatever keeps a message does not keep the whole block.
    return Optional.of(
        L1Entry.decode(Bytes.wrap(bytes.slice(1, bytes.length() - 1).toByteArray())));
  }

  /**
   * Returns a block's client requests: its transactions without a leading system transaction, which
   * is a signed batch of L1 data or an upgrade of the state rules. A second system transaction
   * stays in the result, where it is a malformed request.
   */
  public static List<Transaction> requests(List<Transaction> block) {
    return hasEntry(block) || RulesUpgradeCodec.rules(block).isPresent()
        ? block.subList(1, block.size())
        : block;
  }

  private static boolean hasEntry(List<Transaction> block) {
    return !block.isEmpty()
        && !block.getFirst().bytes().isEmpty()
        && block.getFirst().bytes().get(0) == VERSION;
  }

  /** Returns whether a block has neither a request nor a message from L1. */
  public static boolean isIdle(Payload payload) throws DecodeException {
    return requests(payload.transactions()).isEmpty()
        && entry(payload.transactions()).stream().allMatch(it -> it.batch().messages().isEmpty());
  }
}
