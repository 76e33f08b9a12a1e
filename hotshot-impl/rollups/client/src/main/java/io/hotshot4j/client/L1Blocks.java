package io.hotshot4j.client;

import io.hotshot4j.l1.L1Position;
import java.util.List;
import java.util.Optional;

/**
 * All messages from L1 in a range of blocks.
 *
 * @param from the first height, inclusive
 * @param until the end height, exclusive; the cursor from which to resume, even after a restart
 * @param messages the messages in the order of their indices; may be empty
 * @param position how far the chain has followed L1 after these blocks, including the inbox
 *     contract's address; empty until the stream has passed a header that records it
 */
public record L1Blocks(
    long from, long until, List<OrderedL1Message> messages, Optional<L1Position> position) {
  /** Creates a range with a copy of the list. */
  public L1Blocks {
    messages = List.copyOf(messages);
  }
}
