package io.hotshot4j.client;

import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Message;

/**
 * A message from L1 and the block that delivered it.
 *
 * @param height the height of that block
 * @param finalized the finalized L1 block up to which the message's batch was read; the message was
 *     sent in that block or an earlier one
 * @param message the message, with its index and its sender on L1
 */
public record OrderedL1Message(long height, L1Block finalized, L1Message message) {}
