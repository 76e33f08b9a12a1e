package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import java.util.List;

/**
 * A finalized L1 block, and the next messages that the L1 inbox contract had received by that
 * block. Committee members sign a batch so that the chain can deliver its messages. If it has fewer
 * than 16 messages, there are no more up to that block.
 *
 * @param inbox the 20 bytes of the inbox's address
 * @param block the finalized L1 block
 * @param first the index of the first message
 * @param messages up to 16 messages with consecutive indices
 */
public record L1Batch(Bytes inbox, L1Block block, long first, List<L1Message> messages) {
  /** The maximum number of messages in a batch. */
  public static final int MAX_MESSAGES = 16;

  static final int MAX_BYTES = L1Position.BYTES + 1 + MAX_MESSAGES * L1Message.MAX_BYTES;

  /**
   * Creates a batch; throws {@link IllegalArgumentException} unless the address has 20 bytes and
   * there are at most 16 messages, numbered consecutively from {@code first}.
   */
  public L1Batch {
    inbox = Fields.address(inbox);
    messages = List.copyOf(messages);
    if (messages.size() > MAX_MESSAGES) {
      throw new IllegalArgumentException(tooMany(messages.size()));
    }
    if (first < 0 || first + messages.size() < 0) {
      throw new IllegalArgumentException("the indices of messages must be 0 to 2^63 - 2");
    }
    for (int i = 0; i < messages.size(); i++) {
      if (messages.get(i).index() != first + i) {
        throw new IllegalArgumentException("the messages must be numbered from " + first);
      }
    }
  }

  static String tooMany(int count) {
    return "a batch has at most " + MAX_MESSAGES + " messages, not " + count;
  }

  /** Returns how far the chain has read the L1 inbox once it has delivered this batch. */
  public L1Position position() {
    return new L1Position(inbox, block, first + messages.size());
  }

  /** Returns the statement that a member signs to approve this batch, in the genesis's domain. */
  public Statement statement(SigningDomain domain) {
    return statement(domain, hash());
  }

  static Statement statement(SigningDomain domain, Hash batch) {
    return Statement.approval(domain, Epoch.FIRST, batch);
  }

  Hash hash() {
    return write(CanonicalWriter.tagged("hotshot4j/l1-batch", 256)).sha256();
  }

  CanonicalWriter write(CanonicalWriter writer) {
    return L1Message.writeAll(block.write(writer.raw(inbox)).i64(first), messages);
  }

  static L1Batch read(CanonicalReader reader) throws DecodeException {
    L1Position start = L1Position.read(reader);
    try {
      return new L1Batch(
          start.inbox(), start.block(), start.next(), L1Message.readAll(reader, start.next()));
    } catch (IllegalArgumentException e) {
      throw new DecodeException(String.valueOf(e.getMessage()));
    }
  }
}
