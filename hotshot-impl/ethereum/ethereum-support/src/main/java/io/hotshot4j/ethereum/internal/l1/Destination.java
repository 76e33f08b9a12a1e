package io.hotshot4j.ethereum.internal.l1;

import java.io.IOException;

/**
 * Adapts a {@link BatchWriter} to one kind of L1 contract, such as a rollup or a light client:
 * builds the calls, and reads how far the contract is written.
 */
public interface Destination extends Batches {
  /**
   * Whether the next L1 call must be sent without waiting for the polling interval or for another
   * {@link BatchWriter}.
   */
  enum Urgency {
    NONE,
    /** No call is urgent yet, but one may become ready at any moment. */
    EXPECTED,
    NOW
  }

  /**
   * Returns how urgent the next call is, given the HotShot height up to which the contract is
   * written. Sends no request.
   */
  default Urgency urgency(long written) {
    return Urgency.NONE;
  }

  /**
   * Returns the HotShot height up to which the contract is written. {@link BatchWriter} calls this
   * before {@link #next}, and again once the resulting transaction is mined.
   */
  long writtenUntil(Contract contract) throws IOException;

  /**
   * Returns whether the {@link BatchWriter} may skip reading L1, because nothing new needs posting
   * since its last poll. Sends no request.
   */
  default boolean isIdle() throws IOException, InterruptedException {
    return false;
  }

  /**
   * Returns the HotShot height of the finalized state that a call posts, or 0 if no other {@link
   * BatchWriter} could send that call.
   */
  default long heightOf(Batch batch) throws IOException {
    return 0;
  }

  /**
   * Returns whether the L1 inbox contract still lacks proof of messages that the chain had
   * delivered by this HotShot height. The {@link BatchWriter} must then post a light client update
   * of its own to prove them.
   */
  default boolean isUnconfirmed(long height) {
    return false;
  }
}
