package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import java.util.ArrayList;
import java.util.List;

/**
 * A message that was sent to the inbox on L1. Anyone can send one, so its data is untrusted.
 *
 * @param index its position in the inbox, from 0
 * @param sender the 20 bytes of the account or contract that called the inbox
 * @param namespace the namespace that the sender named, unsigned
 * @param gwei the ether that was deposited with it; 0 unless the inbox is a bridge
 * @param data 1 to 4,096 bytes; for a deposit to an EVM chain, the recipient's address
 */
public record L1Message(long index, Bytes sender, long namespace, long gwei, Bytes data) {
  /** The maximum length of a message's data. */
  public static final int MAX_DATA_BYTES = 4096;

  static final int MAX_BYTES =
      Fields.ADDRESS_BYTES + 2 * Long.BYTES + Integer.BYTES + MAX_DATA_BYTES;

  /**
   * Creates a message; throws {@link IllegalArgumentException} unless the sender has 20 bytes, the
   * index and amount are not negative, and the data has 1 to 4,096 bytes.
   */
  public L1Message {
    sender = Fields.address(sender);
    if (index < 0 || gwei < 0) {
      throw new IllegalArgumentException("a message's index and amount must be 0 to 2^63 - 1");
    }
    if (data.isEmpty() || data.length() > MAX_DATA_BYTES) {
      throw new IllegalArgumentException(
          "a message has 1 to " + MAX_DATA_BYTES + " bytes of data, not " + data.length());
    }
  }

  static CanonicalWriter writeAll(CanonicalWriter writer, List<L1Message> messages) {
    writer.u8(messages.size());
    for (L1Message message : messages) {
      writer.raw(message.sender).i64(message.namespace).i64(message.gwei).bytes(message.data);
    }
    return writer;
  }

  static List<L1Message> readAll(CanonicalReader reader, long first) throws DecodeException {
    int count = reader.u8();
    if (count > L1Batch.MAX_MESSAGES) {
      throw new DecodeException(L1Batch.tooMany(count));
    }
    List<L1Message> messages = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        messages.add(
            new L1Message(
                first + i,
                reader.raw(Fields.ADDRESS_BYTES),
                reader.i64(),
                reader.i64(),
                reader.bytes(MAX_DATA_BYTES, "length of a message's data")));
      }
    } catch (IllegalArgumentException e) {
      throw new DecodeException(String.valueOf(e.getMessage()));
    }
    return messages;
  }
}
