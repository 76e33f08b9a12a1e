package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.util.OptionalLong;

/**
 * An amount of ether withdrawn from a replicated state machine, which its bridge contract on L1
 * owes to a recipient.
 *
 * @param index its position among the chain's withdrawals, from 0
 * @param to the 20 bytes of the recipient's address
 * @param gwei the amount, at least 1
 * @param refundOf the index of the failed deposit that it refunds; empty if the state machine made
 *     the withdrawal
 */
public record Withdrawal(long index, Bytes to, long gwei, OptionalLong refundOf) {
  private static final int BYTES = Fields.ADDRESS_BYTES + 3 * Long.BYTES;
  private static final long NO_REFUND = -1;

  /**
   * Creates a withdrawal; throws {@link IllegalArgumentException} unless the address has 20 bytes,
   * the amount is positive and no index is negative.
   */
  public Withdrawal {
    to = Fields.address(to);
    if (gwei < 1) {
      throw new IllegalArgumentException("a withdrawal is at least 1 gwei, not " + gwei);
    }
    if (index < 0 || refundOf.orElse(0) < 0) {
      throw new IllegalArgumentException("an index must be 0 to 2^63 - 1");
    }
  }

  /** Returns the canonical encoding. */
  public Bytes encoded() {
    CanonicalWriter writer = new CanonicalWriter(BYTES);
    return writer.i64(index).raw(to).i64(gwei).i64(refundOf.orElse(NO_REFUND)).toBytes();
  }

  /** Reads what {@link #encoded} wrote. */
  public static Withdrawal read(CanonicalReader reader) throws DecodeException {
    long index = reader.i64();
    Bytes to = reader.raw(Fields.ADDRESS_BYTES);
    long gwei = reader.i64();
    long message = reader.i64();
    try {
      return new Withdrawal(
          index, to, gwei, message == NO_REFUND ? OptionalLong.empty() : OptionalLong.of(message));
    } catch (IllegalArgumentException e) {
      throw new DecodeException(String.valueOf(e.getMessage()));
    }
  }

  /** Returns this withdrawal's hash, which is its leaf in the Merkle tree of all withdrawals. */
  public Hash commitment() {
    return CanonicalWriter.tagged("hotshot4j/withdrawal", BYTES).raw(encoded()).sha256();
  }
}
