package io.hotshot4j.engine;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Proposer;

/** Names the account that receives the fees of a block. Every member checks it. */
@FunctionalInterface
public interface FeeRecipients {
  /**
   * Returns the 20 bytes of a proposer's address. The result must be the same on every member. If
   * this method throws, the member neither builds the block nor votes for it.
   */
  Bytes of(Epoch epoch, Proposer proposer);
}
